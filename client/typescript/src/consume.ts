import {wrapped, type Around, type Handler} from './around.js';
import type {ChangeEvent} from './events.js';
import type {GroupRequests} from './groups.js';
import {Health, type Observers} from './health.js';
import {Leases, type Lane, type Lease, type Message} from './leases.js';
import {MAX_BATCH} from './pace.js';
import {traced} from './spans.js';
import {failureOf} from './verdicts.js';
import {endsWithin, isAborted, onAbort, Watchdog} from './watchdog.js';

/** 24 days, which is about the longest time that a timer takes. */
const MAX_TIMEOUT_MILLIS = 24 * 86_400_000;

/** Container runtimes end a process 10 seconds after they asked it to stop, or later. */
const FINISH_MILLIS = 8_000;

/** The time for a handler to end after its signal. */
const GRACE_MILLIS = 1_000;

export interface ReceiveOptions extends Observers {
    /** The most messages that a receive leases: 1 to 1,000, the default. Within that, a consumer asks for what it can begin soon. */
    batch?: number | undefined;
    /** Stops the consumer. */
    signal?: AbortSignal | undefined;
}

export interface ConsumeOptions<E = ChangeEvent> extends ReceiveOptions {
    /** Wraps each call of the handler, for example in a span or in the context of a framework. */
    around?: Around<E> | undefined;
    /** How many messages are handled at once; 1 by default. The last delivery of a message is handled alone if an earlier lease has run out. */
    concurrency?: number | undefined;
    /** After this time the signal of a message is aborted, and its delivery fails. At most 24 days; 0, the default, is no limit. */
    timeoutMillis?: number | undefined;
    /** Learns why a handler failed. By default the error goes to the console. */
    onError?: ((error: unknown, message: Message<E>) => void) | undefined;
}

/** Handles messages until the signal is aborted; then begins no more, and signals the handlers that take too long. */
export async function consume<E>(
    requests: GroupRequests,
    handler: Handler<E>,
    options: ConsumeOptions<E>,
): Promise<void> {
    const {timeoutMillis = 0} = options;
    if (!(timeoutMillis >= 0 && timeoutMillis <= MAX_TIMEOUT_MILLIS)) {
        throw new RangeError(`expected a timeoutMillis of 0 to ${MAX_TIMEOUT_MILLIS}, but got ${timeoutMillis}`);
    }
    const work = traced(requests.name, wrapped(handler, options.around));
    const batch = batchOf(options);
    const health = new Health(requests.name, options);
    try {
        const leases = await Leases.open<E>(requests, batch, options.signal, health.options);
        if (leases !== undefined) {
            await new Work(leases, work, options).run();
        }
    } catch (error) {
        health.ended(error);
        throw error;
    } finally {
        health.ended();
    }
}

/** Yields messages until the signal is aborted. One is acknowledged when the next is asked for; `break` fails it. */
export async function* messages<E>(requests: GroupRequests, options: ReceiveOptions): AsyncGenerator<Message<E>, void, undefined> {
    const batch = batchOf(options);
    const health = new Health(requests.name, options);
    try {
        const leases = await Leases.open<E>(requests, batch, options.signal, health.options);
        if (leases !== undefined) {
            yield* oneByOne(leases, options.signal);
        }
    } catch (error) {
        health.ended(error);
        throw error;
    } finally {
        health.ended();
    }
}

async function* oneByOne<E>(leases: Leases<E>, signal: AbortSignal | undefined): AsyncGenerator<Message<E>, void, undefined> {
    const leave = onAbort(signal, () => { leases.releaseWaiting(); });
    let yielded: Lease<E> | undefined;
    try {
        while (!isAborted(signal)) {
            for (const lane of await leases.receive(1, 1, signal)) {
                for (const lease of lane) {
                    await leases.pause();
                    if (isAborted(signal)) {
                        return;
                    }
                    if (!leases.begin(lease)) {
                        leases.release(lane);
                        break;
                    }
                    yielded = lease;
                    yield lease.message;
                    yielded = undefined;
                    leases.ack(lease);
                }
            }
        }
    } finally {
        leave();
        if (yielded !== undefined) {
            // A generator cannot tell `break` from an exception, and a message that always throws has to reach its limit.
            leases.fail(yielded, {request: 'nack', delayMillis: 0});
        }
        await leases.close();
    }
}

function batchOf({batch = MAX_BATCH}: ReceiveOptions): number {
    const most = batch || MAX_BATCH;     // NaN or 0 may come from an empty variable
    if (!Number.isInteger(most) || most < 1 || most > MAX_BATCH) {
        throw new RangeError(`expected a batch of 1 to ${MAX_BATCH}, but got ${batch}`);
    }
    return most;
}

/** A handler that is occupied, with the message that it has. */
interface Slot<E> {
    lease: Lease<E> | undefined;
}

/** The handlers of a consumer. */
class Work<E> {
    readonly #running = new Set<Slot<E>>();

    /** Woken by each change. With `Promise.race` every message would leave something at a promise that stays open. */
    readonly #waiting: (() => void)[] = [];

    readonly #failures: unknown[] = [];
    readonly #end: Watchdog;
    readonly #cutOff = new AbortController();
    readonly #most: number;
    #timer: ReturnType<typeof setTimeout> | undefined;

    constructor(private readonly leases: Leases<E>, private readonly handler: Handler<E>, private readonly options: ConsumeOptions<E>) {
        const {concurrency = 1, signal} = options;
        this.#most = Math.max(1, Math.ceil(concurrency) || 1);     // NaN or 0 may come from an empty variable
        this.#end = new Watchdog(signal);
    }

    async run(): Promise<void> {
        onAbort(this.#end.signal, () => {
            this.leases.releaseWaiting();
            this.#timer = setTimeout(() => { this.#signalAll(); }, FINISH_MILLIS);
        });
        try {
            await Promise.all(Array.from({length: this.leases.receivesSingly ? this.#most : 1}, () => this.#receive()));
        } finally {
            this.#end.close();
            await this.#until(() => this.#running.size === 0);
            clearTimeout(this.#timer);
            await this.leases.close();
        }
        if (this.#failures.length > 0) {
            throw this.#failures[0];
        }
    }

    async #receive(): Promise<void> {
        const {signal} = this.#end;
        while (!isAborted(signal)) {
            const lanes = (await this.leases.receive(this.#most, this.#most - this.#running.size, signal)).values();
            for (const lane of lanes) {
                if (isAborted(signal)) {
                    return;
                }
                const slot: Slot<E> = {lease: undefined};
                void this.#handle(slot, lane, lanes);
                await this.#until(() => (this.leases.receivesSingly ? !this.#running.has(slot) : this.#running.size < this.#most));
            }
        }
    }

    /** Handles a lane, and then those of its batch that no other handler takes. A lane ends at a message that fails or cannot be begun. Never rejects. */
    async #handle(slot: Slot<E>, first: Lane<E>, rest: Iterator<Lane<E>, undefined>): Promise<void> {
        const {signal} = this.#end;
        this.#running.add(slot);
        for (let lane: Lane<E> | undefined = first; lane !== undefined; lane = isAborted(signal) ? undefined : rest.next().value) {
            for (const lease of lane) {
                for (let pause = this.leases.pause(); pause !== undefined; pause = this.leases.pause()) {
                    await pause;
                }
                if (isAborted(signal) || !this.leases.begin(lease)) {
                    break;
                }
                slot.lease = lease;
                try {
                    await this.#call(lease);
                    // A handler that was told to end may return without having done its work.
                    this.#cutOff.signal.throwIfAborted();
                    this.leases.ack(lease);
                } catch (error) {
                    this.#fail(lease, error);
                    break;
                }
            }
            this.leases.release(lane);
            slot.lease = undefined;
        }
        this.#running.delete(slot);
        this.#wake();
    }

    #call(lease: Lease<E>): unknown {
        const {handler, options: {timeoutMillis = 0}} = this;
        const result = handler(lease.message.event, lease.message);
        return timeoutMillis > 0 ? this.#limited(result, lease, timeoutMillis) : result;
    }

    /** After the timeout it rejects, as soon as the handler has ended or has had its time for that. */
    async #limited(result: unknown, {controller}: Lease<E>, millis: number): Promise<void> {
        const ended = Promise.allSettled([result]);
        if (await endsWithin(millis, ended, this.#cutOff.signal) || this.#cutOff.signal.aborted) {
            await result;
            return;
        }
        const error = Object.assign(new Error(`the handler took longer than its timeout of ${millis} ms`), {name: 'TimeoutError'});
        controller.abort(error);
        await endsWithin(GRACE_MILLIS, ended);
        if (isAborted(this.#cutOff.signal)) {
            await ended;
        }
        throw error;
    }

    /** The message of a handler that a stop has cut off is released uncounted instead, when the leases are closed. */
    #fail(lease: Lease<E>, error: unknown): void {
        if (this.#cutOff.signal.aborted) {
            return;
        }
        try {
            const failure = failureOf(error, lease.message.deliveryCount);
            this.leases.fail(lease, failure);
            if (failure.request !== 'retry-later') {
                (this.options.onError ?? printed)(error, lease.message);
            }
        } catch (fault) {
            this.#failures.push(fault);
            this.#end.close();
        }
    }

    /** Signals the handlers that still run, and gives up those that do not end then. */
    #signalAll(): void {
        this.#cutOff.abort();
        this.#running.forEach(({lease}) => { lease?.controller.abort(new Error('the consumer has stopped')); });
        this.#timer = setTimeout(() => {
            for (const {lease} of this.#running) {
                if (lease !== undefined) {
                    this.leases.forget(lease);
                }
            }
            this.#running.clear();
            this.#wake();
        }, GRACE_MILLIS);
    }

    async #until(isSo: () => boolean): Promise<void> {
        while (!isSo()) {
            await new Promise<void>((resolve) => { this.#waiting.push(resolve); });
        }
    }

    #wake(): void {
        this.#waiting.splice(0).forEach((resolve) => { resolve(); });
    }
}

/** The message of a transform need not have an id, and the `id` of a bare row is one of its values. */
function printed(error: unknown, {event, deliveryCount}: Message<unknown>): void {
    const {id, offset} = event as Partial<ChangeEvent>;
    const what = typeof id === 'string' && typeof offset === 'string' ? `event ${id}` : 'a message';
    console.error(`${what} failed (delivery ${deliveryCount})`, error);
}
