import {Connection} from './connection.js';
import type {Risk} from './groups.js';
import {isAfter, startOf, type Position, type Start} from './position.js';
import type {ServerSentEvent} from './sse.js';
import type {Transform} from './transforms.js';
import {Retries, type OnRetry, type Transport} from './transport.js';
import {isAborted} from './watchdog.js';

export interface FollowOptions extends Start {
    /** Like `after` for an offset, and like `at` for a word. Without any of them the loop begins at `earliest`. */
    from?: string | number | bigint | undefined;
    /** Such as `public.orders` or `audit.*`. */
    tables?: readonly string[] | undefined;
    actions?: readonly string[] | undefined;
    /** An expression such as `record.amount > 100`. Where it fails, an item comes for which `isTransformError` is true. */
    where?: string | undefined;
    /** What to get of each event. Where it fails, an item comes for which `isTransformError` is true. */
    transform?: Transform | undefined;
    /** The limitations to accept. */
    accept?: readonly Risk[] | undefined;
    /** Ends the loop. */
    signal?: AbortSignal | undefined;
    onRetry?: OnRetry | undefined;
    /**
     * Gets each later position that the loop reaches, also while the filter selects nothing. Save it, and pass it as `after`.
     * It is called when the loop has handled all events before the position, and the loop waits for a promise that it returns.
     */
    onPosition?: ((position: string) => unknown) | undefined;
}

/** Yields the events of a stream one by one and in order, over any number of connections. */
export async function* follow<E>(
    transport: Transport,
    stream: string,
    options: FollowOptions,
): AsyncGenerator<E, void, undefined> {
    const {signal, onRetry, onPosition} = options;
    const retries = new Retries(transport.nodes, {onRetry, retryMillis: Infinity});
    let position = startOf(options);
    let node = '';
    let connection: Connection | undefined;
    try {
        while (!isAborted(signal)) {
            let received: Received<E>[];
            try {
                if (connection === undefined) {
                    node = transport.nodes.current;
                    connection = await Connection.open(transport, node, pathOf(stream, position, options), signal);
                }
                received = (await connection.read()).map((sent) => decoded<E>(sent));
            } catch (error) {
                connection?.close();
                connection = undefined;
                await retries.afterFailure(node, error, signal);
                continue;
            }
            // Only the id of a server-sent event gives the position, because a transform can give its items any form.
            for (const {events, next} of received) {
                for (const event of isAfter(next, position) ? events : []) {
                    yield event;
                    if (isAborted(signal)) {
                        return;
                    }
                }
                if (isAfter(next, position)) {
                    if (next !== position) {
                        await onPosition?.(next);
                    }
                    position = next;
                    retries.reset();
                }
            }
        }
    } finally {
        connection?.close();
    }
}

interface Received<E> {
    events: E[];
    /** The position behind them, and behind what the filter rejected. */
    next: Position;
}

function decoded<E>(sent: ServerSentEvent): Received<E> {
    return {events: sent.type === 'data' ? (JSON.parse(sent.data) as E[]) : [], next: sent.id};
}

function pathOf(stream: string, position: Position, {tables, actions, where, transform, accept}: FollowOptions): string {
    const query = new URLSearchParams({live: 'sse', offset: position});
    const asked = {
        tables: tables?.join(','),
        actions: actions?.join(','),
        where,
        transform: transform && JSON.stringify(transform),
        accept: accept?.join(','),
    };
    for (const [name, value] of Object.entries(asked)) {
        if (value !== undefined && value !== '') {
            query.set(name, value);
        }
    }
    return `/v1/streams/${encodeURIComponent(stream)}?${query.toString()}`;
}
