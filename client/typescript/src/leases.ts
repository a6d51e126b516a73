import {Acks} from './acks.js';
import type {ChangeEvent} from './events.js';
import {MAX_RECEIPTS, MAX_SOCKET_RECEIPTS, type Group, type GroupRequests, type Leased, type Received, type Sent, type Wanted} from './groups.js';
import {LastDeliveries} from './last-deliveries.js';
import {messageOf, Times} from './leased-message.js';
import {Nacks} from './nacks.js';
import {Pace} from './pace.js';
import {poll} from './poll.js';
import {ReadAhead} from './read-ahead.js';
import type {RequestSocket} from './socket.js';
import type {RequestOptions} from './transport.js';
import {Turns} from './turns.js';
import type {Failure} from './verdicts.js';
import {isAborted, sleep} from './watchdog.js';

const DEFAULT_LEASE_MILLIS = 30_000;

/** How long a consumer that stops tries to reach the cluster. What it could not release comes again after its lease. */
const CLOSE_MILLIS = 5_000;

/** A message that no handler has begun by then goes to other consumers. It is twice the work of two receives. */
const BEGIN_MILLIS = 1_000;

/** A handler that has run for this long is not expected to be free soon. */
const STALLED_MILLIS = 1_000;

/** The precision of these limits. */
const WATCH_MILLIS = 100;

/** The longest wait of an acknowledgement for a receive that takes it along. */
const LINGER_MILLIS = 100;

/** The longest wait of a lane's acknowledgement for the rest of its batch. It is short, because other consumers may be waiting for the row. */
const GATHER_MILLIS = 10;

/** An event under a lease. */
export interface Message<E = ChangeEvent> {
    readonly event: E;
    readonly receipt: string;
    /** 1 at the first delivery. */
    readonly deliveryCount: number;
    readonly firstDeliveredAt: Date;
    /** Whether a replay has sent it. Its event is the same as the first time. */
    readonly replay: boolean;
    /** Aborted if the lease is lost, so that another consumer can have the message, and if the handler outlasts its timeout or a stop. */
    readonly signal: AbortSignal;
}

/** Messages that one handler takes one after the other: the changes of a row in an ordered group, and else a single message. */
export type Lane<E> = Lease<E>[];

export interface Lease<E> {
    readonly message: Message<E>;
    /** Aborts the signal of the message. */
    readonly controller: AbortController;
    readonly receivedAt: number;
    /** Whether later changes may be waiting for its acknowledgement. */
    readonly isAwaited: boolean;
    /** The lease does not run out before this time. */
    certainUntil: number;
    /** Whether it is neither begun nor released. */
    isWaiting: boolean;
    /** Whether a last delivery has to wait for it. */
    isBusy: boolean;
}

/** The response to a receive that has asked for `asked` messages. */
interface Batch<E> {
    lanes: Lane<E>[];
    asked: number;
}

/** Receives as many messages as the handlers can begin soon, and extends their leases until they are acknowledged or released. */
export class Leases<E> {
    readonly #requests: GroupRequests;
    readonly #leaseMillis: number;
    readonly #batch: number;

    readonly #isOrdered: boolean;

    /** Whether each handler of an ordered group makes receives of its own, for one message. */
    readonly receivesSingly: boolean;

    readonly #held = new Set<Lease<E>>();
    /** When the handlers that run have begun. */
    readonly #begun = new Map<Lease<E>, number>();
    readonly #pace = new Pace();
    readonly #times = new Times();
    readonly #turns = new Turns(() => Promise.all([this.#flush(), this.#extending]));
    readonly #watch: ReturnType<typeof setInterval>;
    readonly #nacks = new Nacks((receipts, failure) => this.#report(receipts, failure));
    readonly #closed = new AbortController();
    readonly #options: RequestOptions;
    readonly #settling = new Set<Promise<unknown>>();
    readonly #acks = new Acks<Lease<E>>(LINGER_MILLIS, (leases) => this.#acknowledge(leases));
    /** No receive carries these, so they keep their order. An earlier change that stayed unacknowledged would come again, and be the last. */
    readonly #acksInOrder = new Acks<Lease<E>>(GATHER_MILLIS, (leases) => this.#acknowledge(leases));
    readonly #ahead: ReadAhead<Batch<E>>;
    readonly #last: LastDeliveries;
    #extending = Promise.resolve();
    #wasFull = false;

    private constructor(requests: GroupRequests, group: Group, batch: number, options: RequestOptions) {
        this.#requests = requests;
        this.#leaseMillis = leaseMillis(group.visibility_timeout);
        this.#isOrdered = group.ordering === 'key';
        this.receivesSingly = this.#isOrdered && batch === 1;
        this.#batch = batch;
        this.#last = new LastDeliveries(group.max_deliveries ?? 0);
        this.#ahead = new ReadAhead(() => requests.connect(), (socket, max, waitMillis) => this.#receiveOver(socket, max, waitMillis));
        this.#options = {...options, signal: this.#closed.signal};
        this.#watch = setInterval(() => { this.#applyLimits(); }, WATCH_MILLIS);
        void this.#extend();
    }

    /** Takes the visibility timeout of the group. Undefined if the signal is aborted first. */
    static async open<E>(requests: GroupRequests, batch: number, signal: AbortSignal | undefined, options: RequestOptions): Promise<Leases<E> | undefined> {
        const group = await untilAborted(signal, requests.describe({...options, signal}));
        return group && new Leases<E>(requests, group, batch, options);
    }

    /** Waits for messages for these handlers, of which `free` have none. Returns none if none came. */
    async receive(handlers: number, free: number, signal: AbortSignal | undefined): Promise<Lane<E>[]> {
        const now = performance.now();
        const stalled = [...this.#begun.values()].filter((begunAt) => now - begunAt >= STALLED_MILLIS).length;
        const max = this.#pace.size(free, handlers - stalled, this.#batch);
        const credit = this.#pace.credit(handlers - stalled, this.#batch);
        const isQuick = this.#pace.isQuick && !this.#last.isAlone;
        this.#acksInOrder.expectReceive(false);
        this.#acks.expectReceive(isQuick && this.#ahead.ask(max, credit, this.#acksInOrder.isSending, now));
        const {lanes, asked} = await (this.#ahead.hasNext ? this.#ahead.next(signal) : this.#poll(max, signal)) ?? {lanes: [], asked: max};
        const messages = lanes.reduce((count, lane) => count + lane.length, 0);
        this.#wasFull = messages === asked;
        this.#ahead.received(messages, asked, performance.now());
        // If the first acknowledgement left alone, the others would wait a round trip for it, and so would the next changes of their rows.
        this.#acksInOrder.expectReceive(isQuick && messages > 1);
        return lanes;
    }

    async #poll(max: number, signal: AbortSignal | undefined): Promise<Batch<E> | undefined> {
        const alone = await this.#last.beginReceive(signal);
        try {
            if (isAborted(signal)) {
                return undefined;
            }
            const wanted = alone ? {max: 1, leaseMillis: this.#leaseMillis} : this.#wanted(max);
            const situation = {isBusy: this.#held.size > 0, expectsMessages: alone || this.#wasFull};
            const received = await untilAborted(signal, poll<E>(this.#requests, wanted, situation, {...this.#options, signal}));
            return received && this.#holdAll(received, max, alone);
        } finally {
            this.#last.end();
        }
    }

    #wanted(max: number): Wanted {
        return this.#last.withholding({max, leaseMillis: this.#leaseMillis});
    }

    #receiveOver(socket: RequestSocket, max: number, waitMillis: number): Sent<Batch<E>> {
        const acks = this.#acks.take(MAX_SOCKET_RECEIPTS);
        const sent = this.#requests.receiveOver<E>(socket, this.#wanted(max), receiptsOf(acks), waitMillis, this.#options);
        return {
            response: sent.response.then((received) => received && this.#holdAhead(received, max, acks)),
            repeat: async (signal) => {
                const received = await sent.repeat(signal);
                if (received === undefined) {
                    acks.forEach((lease) => { this.#acks.add(lease); });
                }
                return received && this.#holdAhead(received, max, acks);
            },
        };
    }

    #holdAhead(received: Received<E>, max: number, acks: readonly Lease<E>[]): Batch<E> {
        acks.forEach((lease) => this.#held.delete(lease));
        if (received.messages.length === 0 && (received.withheld ?? 0) > 0) {
            this.#ahead.rest();
        }
        return this.#holdAll(received, max, false);
    }

    #holdAll(received: Received<E>, asked: number, alone: boolean): Batch<E> {
        this.#last.received(received, alone);
        const lanes: Leased<E>[][] = [];
        // A response has no lanes if it begins with a dead letter of an unordered group. Any message may then depend on any other.
        received.messages.forEach((leased, i) => (lanes[this.#isOrdered ? received.lanes?.[i] ?? 0 : i] ??= []).push(leased));
        const hasNoBacklog = this.#isOrdered && received.messages.length < asked;
        const now = performance.now();
        return {asked, lanes: Object.values(lanes).map((lane) => lane.map((leased) => this.#hold(leased, now, hasNoBacklog || lane.length > 1)))};
    }

    #hold(leased: Leased<E>, receivedAt: number, isAwaited: boolean): Lease<E> {
        const controller = new AbortController();
        const message = messageOf(leased, this.#times, controller);
        // A node sends no message that has less than half of its lease left.
        const certainUntil = receivedAt + this.#leaseMillis / 2;
        const lease = {message, controller, receivedAt, isAwaited, certainUntil, isWaiting: true, isBusy: true};
        this.#held.add(lease);
        return lease;
    }

    /** What has to be awaited before a handler begins. Ask again afterwards, because another handler may have come first. */
    pause(): Promise<unknown> | undefined {
        return this.#turns.due(performance.now()) ?? this.#nacks.backlog;
    }

    /**
     * Takes a message for a handler. Returns false if it was released or its lease is lost. In an ordered group it does so too if no
     * node has confirmed the extension in time.
     */
    begin(lease: Lease<E>): boolean {
        const now = performance.now();
        if (!lease.isWaiting || !this.#held.has(lease) || (this.#isOrdered && now >= lease.certainUntil)) {
            return false;
        }
        lease.isWaiting = false;
        this.#begun.set(lease, now);
        return true;
    }

    #end(lease: Lease<E>): void {
        const now = performance.now();
        this.#pace.handled(now - (this.#begun.get(lease) ?? now));
        this.#begun.delete(lease);
    }

    #applyLimits(): void {
        const now = performance.now();
        this.#turns.ticked(now);
        this.releaseWaiting(now - BEGIN_MILLIS);
        this.#begun.forEach((begunAt) => { this.#last.running(now - begunAt); });
    }

    /** Releases the messages that have been waiting for a handler since this time. */
    releaseWaiting(since = Infinity): void {
        this.release([...this.#held].filter(({receivedAt}) => receivedAt <= since));
    }

    /** Releases those of the messages that no handler has begun, uncounted. */
    release(leases: readonly Lease<E>[]): void {
        const waiting = leases.filter(({isWaiting}) => isWaiting);
        if (waiting.length > 0) {
            waiting.forEach((lease) => { lease.isWaiting = false; });
            const receipts = receiptsOf(waiting.filter((lease) => this.#held.delete(lease)));
            this.#finishAfter(receipts.length > 0 ? this.#requests.release(receipts, this.#options) : Promise.resolve(), waiting);
        }
    }

    /** Lets a lease run out, because its handler may still be working. */
    forget(lease: Lease<E>): void {
        this.#held.delete(lease);
    }

    ack(lease: Lease<E>): void {
        this.#end(lease);
        if (this.#last.isLast(lease.message.deliveryCount)) {
            // The next handler may crash the process, so it has to wait for the response.
            this.#acksInOrder.add(lease);
            this.#finishAfter(this.#acksInOrder.finish(), [lease]);
        } else {
            (lease.isAwaited ? this.#acksInOrder : this.#acks).add(lease);
            this.#finish(lease);
        }
    }

    async #acknowledge(leases: readonly Lease<E>[]): Promise<void> {
        await this.#attempt(this.#requests.ack(receiptsOf(leases), this.#options));
        leases.forEach((lease) => this.#held.delete(lease));
    }

    /** Reports a delivery that has not succeeded. */
    fail(lease: Lease<E>, failure: Failure): void {
        this.#end(lease);
        this.forget(lease);
        this.#finishAfter(this.#nacks.add(lease.message.receipt, failure), [lease]);
    }

    /** A group without dead letters refuses a rejection. The message must still keep its reason. */
    async #report(receipts: readonly string[], failure: Failure): Promise<void> {
        const outcomes = await this.#attempt(this.#requests.fail(receipts, failure, this.#options));
        if (outcomes === undefined && failure.request !== 'nack') {
            await this.#report(receipts, {...failure, request: 'nack'});
        }
    }

    #finishAfter(request: Promise<unknown>, leases: readonly Lease<E>[]): void {
        const settling = this.#attempt(request).finally(() => {
            this.#settling.delete(settling);
            leases.forEach((lease) => { this.#finish(lease); });
        });
        this.#settling.add(settling);
    }

    #finish(lease: Lease<E>): void {
        if (lease.isBusy) {
            lease.isBusy = false;
            this.#last.end();
        }
    }

    /** Resolves when all that is to be reported has its response. */
    #flush(): Promise<unknown> {
        return Promise.all([this.#acks.finish(), this.#acksInOrder.finish(), ...this.#settling]);
    }

    /** Three times within a lease, so that one attempt may fail. */
    async #extend(): Promise<void> {
        for (;;) {
            await sleep(this.#leaseMillis / 3, this.#closed.signal);
            if (this.#closed.signal.aborted) {
                return;
            }
            const leases = [...this.#held].slice(0, MAX_RECEIPTS);
            if (leases.length > 0) {
                const until = performance.now() + this.#leaseMillis;
                this.#extending = this.#attempt(this.#requests.extend(receiptsOf(leases), this.#leaseMillis, this.#options)).then((outcomes) => {
                    outcomes?.forEach(({ok}, i) => { this.#extended(leases[i], ok, until); });
                });
                await this.#extending;
            }
        }
    }

    #extended(lease: Lease<E> | undefined, ok: boolean, until: number): void {
        if (lease === undefined || !this.#held.has(lease)) {
            return;
        }
        if (ok) {
            lease.certainUntil = until;
        } else {
            lease.controller.abort(new Error('the lease of this message has ended'));
            this.#held.delete(lease);
            this.release([lease]);
        }
    }

    /** What does not pass, such as a deleted group, also fails the next receive, which reports it. */
    async #attempt<T>(request: Promise<T>): Promise<T | undefined> {
        return request.catch(() => undefined);
    }

    /** Sends what is acknowledged, and releases the rest uncounted. */
    async close(): Promise<void> {
        clearInterval(this.#watch);
        const timer = setTimeout(() => {
            this.#closed.abort();
        }, CLOSE_MILLIS);
        await this.#ahead.finish();
        await this.#flush();
        const left = receiptsOf([...this.#held]);
        if (left.length > 0) {
            await this.#attempt(this.#requests.release(left, this.#options));
        }
        clearTimeout(timer);
        this.#closed.abort();
    }
}

function receiptsOf(leases: readonly Lease<unknown>[]): string[] {
    return leases.map(({message}) => message.receipt);
}

function leaseMillis(text: string): number {
    const [, number, unit] = /^(\d+)(ms|s)$/.exec(text) ?? [];
    const millis = Number(number) * (unit === 's' ? 1_000 : 1);
    return millis > 0 ? millis : DEFAULT_LEASE_MILLIS;
}

/** Undefined instead of the error that an abort causes. */
async function untilAborted<T>(signal: AbortSignal | undefined, request: Promise<T>): Promise<T | undefined> {
    try {
        return await request;
    } catch (error) {
        if (signal?.aborted === true) {
            return undefined;
        }
        throw error;
    }
}
