import type {Attempt} from './attempt.js';
import {completed, ranges, type Abbreviated, type Whole} from './compact.js';
import type {AnyAction, ChangeEvent} from './events.js';
import {COMPACT, type RequestSocket} from './socket.js';
import type {Transform} from './transforms.js';
import type {RequestOptions, Transport} from './transport.js';
import {bodyOfFailure, type Failure} from './verdicts.js';

/** The most receipts that a request takes. */
export const MAX_RECEIPTS = 10_000;

/** This many receipts fit into one message of a socket. */
export const MAX_SOCKET_RECEIPTS = 1_000;

/** A duration such as `30s`, `5m` or `250ms`, or a number of seconds. */
export type Duration = string | number;

export interface Filter {
    /** Such as `public.orders` or `audit.*`. */
    tables?: readonly string[];
    actions?: readonly AnyAction[];
    /** An expression such as `record.amount > 100`. */
    where?: string;
}

/** A way to get a wrong result, which the node refuses unless `accept` names it. */
export type Risk = 'missing_old_values' | 'missing_large_values' | 'unknown_names' | 'missed_events' | 'unordered_tables' | 'hidden_action';

/** Settings of a consumer group; the HTTP API explains them. */
export interface GroupSettings {
    name: string;
    stream?: string;
    start?: 'earliest' | 'latest' | {at: string} | {after: string} | {offset: string} | {time: string} | {lsn: string};
    /** The group gets only the events before this position. */
    until?: 'latest' | {at: string} | {after: string} | {time: string} | {lsn: string};
    filter?: Filter;
    transform?: Transform;
    /** Delivers a delete for a row that leaves the filter or is deleted. */
    remove_unmatched?: boolean;
    /** With false, a row that enters the filter comes with all its old values. */
    hide_unmatched?: boolean;
    /** The limitations to accept. */
    accept?: readonly Risk[];
    visibility_timeout?: Duration;
    delay?: Duration;
    max_deliveries?: number;
    /** Delays a message after a failed delivery; 0 is off. */
    backoff?: Duration;
    max_backoff?: Duration;
    /** Messages per second, which may be a fraction; 0 is no limit. */
    max_rate?: number;
    /** Receives wait while this many messages are leased; 0 is no limit. */
    max_in_flight?: number;
    dead_letter_group?: string;
    /** With `key`, which is the default of a new group, the changes of each row come in order. */
    ordering?: 'none' | 'key';
    key_columns?: Record<string, readonly string[]>;
    mode?: 'changes' | 'rows';
    retention?: 'trim' | 'hold';
    backfill?: boolean;
    /** Gives the existing rows to this group alone, as quickly as it takes them, so that new changes do not wait behind them. */
    paced_backfill?: boolean;
}

export interface Group extends Omit<GroupSettings, 'backfill' | 'paced_backfill' | 'until'> {
    /** The offset before which the group ends. */
    until?: string;
    stream: string;
    visibility_timeout: string;
    created_at: string;
    /** True if its receives say which messages depend on each other, as those of an ordered group do. */
    lanes?: boolean;
    /** Who gets its events: consumers that receive them, the endpoint of a webhook, or a client of Prisma Pulse. */
    delivery?: 'pull' | 'webhook' | 'sink' | 'pulse';
    /** The age in seconds of the oldest event that is not acknowledged. */
    oldest_unsettled_age?: number;
    /** Reasons why its filter may select less than expected, such as a misspelt column. */
    warnings?: string[];
}

/** A message as a receive returns it. */
export interface Leased<E = ChangeEvent> {
    receipt: string;
    delivery_count: number;
    first_delivered_at: string;
    replay?: boolean;
    filter_error?: string;
    event: E;
}

/** What a receive asks for. */
export interface Wanted {
    max: number;
    leaseMillis: number;
    /** The response ends before the first message with a higher delivery count, if a lease of that message has run out. */
    maxDeliveryCount?: number | undefined;
}

export interface Received<E> {
    messages: Leased<E>[];
    /** In an ordered group, a number for each message. Those with the same number must be handled one after the other. */
    lanes?: number[];
    /** How many messages `maxDeliveryCount` has kept out. */
    withheld?: number;
}

/** A receive that was sent over a socket. */
export interface Sent<R> {
    /** Undefined if the node refuses it or does not respond. Never rejects. */
    response: Promise<R | undefined>;
    /** Then gets the response with ordinary requests, on any node. Undefined after an abort or a fault that lasts. Never rejects. */
    repeat(signal: AbortSignal): Promise<R | undefined>;
}

/** What became of one receipt. */
export interface Outcome {
    ok: boolean;
    error?: 'LEASE_LOST' | 'SETTLED' | 'INVALID_RECEIPT';
}

/** The requests of a consumer. */
export class GroupRequests {
    readonly name: string;
    readonly #transport: Transport;
    readonly #path: string;

    constructor(transport: Transport, group: string) {
        this.name = group;
        this.#transport = transport;
        this.#path = `/v1/groups/${encodeURIComponent(group)}`;
    }

    describe(options: RequestOptions): Promise<Group> {
        return this.#transport.json({method: 'GET', path: this.#path}, options);
    }

    /** Resolves to the id of the running replay if its request has said that the consumer keeps rows. */
    async replayToPresent(options: RequestOptions): Promise<number | undefined> {
        const {replays}: {replays: {id: number; state: string; to_present: boolean}[]} =
            await this.#transport.json({method: 'GET', path: `${this.#path}/replays`}, options);
        return replays.find((replay) => replay.state === 'running' && replay.to_present)?.id;
    }

    /** Yields the ids of the events of these messages, a page at a time. It leaves out the unacknowledged messages of a replay. */
    async *eventIds(state: 'dead' | 'unacknowledged', options: RequestOptions): AsyncGenerator<string[], void, undefined> {
        const path = `${this.#path}/messages?limit=1000${state === 'dead' ? '&state=dead' : ''}`;
        let next: string | null = null;
        do {
            const page: {messages: {id: string; replay?: boolean}[]; next: string | null} =
                await this.#transport.json({method: 'GET', path: next === null ? path : `${path}&offset=${next}`}, options);
            yield page.messages.filter(({replay}) => state === 'dead' || !replay).map(({id}) => id);
            next = page.next;
        } while (next !== null);
    }

    receive<E>(wanted: Wanted, attempt: Attempt, options: RequestOptions): Promise<Received<E>> {
        const body = {...receiveBody(wanted), wait: millis(options.holdMillis ?? 0)};
        // After a fault a receive does not wait for messages, so that the recovery shows at once.
        const repeatedBody = {...body, wait: millis(0)};
        return this.#transport.json({method: 'POST', path: `${this.#path}/receive`, body, repeatedBody, attempt}, options);
    }

    /** Begins to connect a socket for `receiveOver`. */
    connect(): RequestSocket {
        return this.#transport.connect(`${this.#path}/receive`);
    }

    /** Acknowledges and receives. The options are those of a repetition. */
    receiveOver<E>(socket: RequestSocket, wanted: Wanted, acks: readonly string[], waitMillis: number, options: RequestOptions): Sent<Received<E>> {
        const body = {...receiveBody(wanted), acks: ranges(acks), wait: millis(0)};
        const {response, attempt} = socket.request({...body, wait: millis(waitMillis)});
        const call = {method: 'POST', path: `${this.#path}/receive`, headers: COMPACT, body, attempt} as const;
        return {
            response: response.then(expanded<E>),
            repeat: (signal) => this.#transport.json(call, {...options, signal}).then(expanded<E>, () => undefined),
        };
    }

    ack(receipts: readonly string[], options: RequestOptions): Promise<Outcome[]> {
        return this.#settle('ack', {receipts}, options);
    }

    fail(receipts: readonly string[], failure: Failure, options: RequestOptions): Promise<Outcome[]> {
        return this.#settle(failure.request, bodyOfFailure(receipts, failure), options);
    }

    /** Releases messages uncounted. */
    release(receipts: readonly string[], options: RequestOptions): Promise<Outcome[]> {
        return this.#settle('release', {receipts}, options);
    }

    extend(receipts: readonly string[], leaseMillis: number, options: RequestOptions): Promise<Outcome[]> {
        return this.#settle('extend', {receipts, visibility_timeout: millis(leaseMillis)}, options);
    }

    async #settle(request: string, body: object, options: RequestOptions): Promise<Outcome[]> {
        const {results} = await this.#post<{results: Outcome[]}>(request, body, options);
        return results;
    }

    #post<T>(request: string, body: object, options: RequestOptions): Promise<T> {
        return this.#transport.json({method: 'POST', path: `${this.#path}/${request}`, body}, options);
    }
}

/** Undefined for a problem, and for no response. */
function expanded<E>(body: unknown): Received<E> | undefined {
    const response = body as Omit<Received<E>, 'messages'> & {messages?: ((Leased<E> & Whole) | Abbreviated)[]} | undefined;
    return response?.messages && {...response, messages: completed(response.messages)};
}

function receiveBody({max, leaseMillis, maxDeliveryCount}: Wanted): object {
    const body = {max, visibility_timeout: millis(leaseMillis)};
    return maxDeliveryCount === undefined ? body : {...body, max_delivery_count: maxDeliveryCount, withhold_only_expired: true};
}

function millis(duration: number): string {
    return `${Math.round(duration)}ms`;
}
