import {redeliveryMillis} from './backoff.js';
import type {ChangeEvent} from './events.js';
import type {GroupRequests} from './groups.js';
import {Leases, type Lane, type Message} from './leases.js';
import type {OnRetry} from './transport.js';
import {isAborted, Watchdog} from './watchdog.js';

const DEFAULT_BATCH = 10;

/** The cluster stores no more of an error. */
const MAX_ERROR_CHARACTERS = 1_024;

/** Container runtimes end a process 10 seconds after they asked it to stop, or later. */
const FINISH_MILLIS = 8_000;

export interface ReceiveOptions {
    /** How many messages a receive leases at most; 10 by default. A consumer that handles a full batch within 100 ms may lease one ahead. */
    batch?: number | undefined;
    /** Stops the consumer. */
    signal?: AbortSignal | undefined;
    onRetry?: OnRetry | undefined;
}

export interface ConsumeOptions<E = ChangeEvent> extends ReceiveOptions {
    /** How many messages are handled at once; 1 by default. The last delivery that the group allows a message is handled alone. */
    concurrency?: number | undefined;
    /** Learns why a handler failed. By default the error goes to the console. */
    onError?: ((error: unknown, message: Message<E>) => void) | undefined;
}

/** The work. The message is acknowledged when it succeeds, and delivered again if it throws. */
export type Handler<E = ChangeEvent> = (event: E, message: Message<E>) => unknown;

/** Handles messages until the signal is aborted; then finishes those at hand, and releases what takes too long. */
export async function consume<E>(
    requests: GroupRequests,
    handler: Handler<E>,
    options: ConsumeOptions<E>,
): Promise<void> {
    const {signal, batch = DEFAULT_BATCH, concurrency = 1, onRetry, onError = printed} = options;
    const leases = await Leases.open<E>(requests, batch, signal, onRetry);
    if (leases === undefined) {
        return;
    }
    const most = Math.max(1, concurrency || 1);     // NaN or 0 may come from an empty variable
    const end = new Watchdog(signal);
    const work = new Work<E>(end.signal);
    const failures: unknown[] = [];

    // A lane ends at a message that fails or whose lease is lost.
    const handle = async (lane: Lane<E>): Promise<void> => {
        for (const [i, message] of lane.entries()) {
            if (work.isLate || failures.length > 0 || !leases.holds(message)) {
                leases.release(lane.slice(i));
                return;
            }
            try {
                await handler(message.event, message);
                leases.ack(message);
            } catch (error) {
                leases.fail(message, redeliveryMillis(message.deliveryCount), described(error));
                leases.release(lane.slice(i + 1));
                onError(error, message);
                return;
            }
        }
    };

    const receive = async (): Promise<void> => {
        // What was read ahead is handled too, because an older node counts a release as a failed delivery.
        while (!end.signal.aborted || leases.hasReadAhead) {
            for (const lane of await leases.receive(end.signal)) {
                if (work.isLate || failures.length > 0) {
                    return;
                }
                work.begin(lane, handle(lane).catch((error: unknown) => {
                    failures.push(error);
                    end.close();
                }));
                await work.until((running) => (leases.receivesSingly ? !running.has(lane) : running.size < most));
            }
        }
    };

    try {
        await Promise.all(Array.from({length: leases.receivesSingly ? most : 1}, receive));
    } finally {
        end.close();
        await work.until((running) => running.size === 0);
        work.close();
        await leases.close();
    }
    if (failures.length > 0) {
        throw failures[0];
    }
}

/** Yields messages until the signal is aborted. One is acknowledged when the next is asked for; `break` fails it. */
export async function* messages<E>(
    requests: GroupRequests,
    {batch = DEFAULT_BATCH, signal, onRetry}: ReceiveOptions,
): AsyncGenerator<Message<E>, void, undefined> {
    const leases = await Leases.open<E>(requests, batch, signal, onRetry);
    let yielded: Message<E> | undefined;
    try {
        while (leases !== undefined && !isAborted(signal)) {
            for (const message of held(leases, await leases.receive(signal))) {
                yielded = message;
                yield message;
                yielded = undefined;
                leases.ack(message);
                if (isAborted(signal)) {
                    return;
                }
            }
        }
    } finally {
        if (yielded !== undefined) {
            // A generator cannot tell `break` from an exception, and a message that always throws has to reach its limit.
            leases?.fail(yielded, 0);
        }
        await leases?.close();
    }
}

/** Yields the messages lane by lane, each lane up to a lost lease. */
function* held<E>(leases: Leases<E>, lanes: Lane<E>[]): Generator<Message<E>, void, undefined> {
    for (const lane of lanes) {
        for (const [i, message] of lane.entries()) {
            if (!leases.holds(message)) {
                leases.release(lane.slice(i));
                break;
            }
            yield message;
        }
    }
}

/** The lanes whose handlers run, and the time that these have after the end. */
class Work<E> {
    readonly #running = new Set<Lane<E>>();

    /** Woken by each change. With `Promise.race` every message would leave something at a promise that stays open. */
    readonly #waiting: (() => void)[] = [];

    #timer: ReturnType<typeof setTimeout> | undefined;
    isLate = false;

    constructor(end: AbortSignal) {
        end.addEventListener('abort', () => {
            this.#timer = setTimeout(() => {
                this.isLate = true;
                this.#wake();
            }, FINISH_MILLIS);
        });
    }

    begin(lane: Lane<E>, handled: Promise<void>): void {
        this.#running.add(lane);
        void handled.then(() => {
            this.#running.delete(lane);
            this.#wake();
        });
    }

    /** Returns when it is so, or the time is over. */
    async until(isSo: (running: ReadonlySet<Lane<E>>) => boolean): Promise<void> {
        while (!this.isLate && !isSo(this.#running)) {
            await new Promise<void>((resolve) => { this.#waiting.push(resolve); });
        }
    }

    close(): void {
        clearTimeout(this.#timer);
    }

    #wake(): void {
        this.#waiting.splice(0).forEach((resolve) => { resolve(); });
    }
}

/** A handler can throw any value, also one that cannot be turned into text. */
function described(error: unknown): string | undefined {
    return error instanceof Error || typeof error === 'string' ? String(error).slice(0, MAX_ERROR_CHARACTERS) : undefined;
}

/** The message of a transform need not have an id, and the `id` of a bare row is one of its values. */
function printed(error: unknown, {event, deliveryCount}: Message<unknown>): void {
    const {id, offset} = event as Partial<ChangeEvent>;
    const what = typeof id === 'string' && typeof offset === 'string' ? `event ${id}` : 'a message';
    console.error(`${what} failed (delivery ${deliveryCount})`, error);
}
