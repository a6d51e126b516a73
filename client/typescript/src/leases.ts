import {Acks} from './acks.js';
import {PenstockError} from './errors.js';
import type {ChangeEvent} from './events.js';
import {MAX_RECEIPTS, MAX_SOCKET_RECEIPTS, type Group, type GroupRequests, type Leased, type Received, type Wanted} from './groups.js';
import {LastDeliveries} from './last-deliveries.js';
import {ReadAhead} from './read-ahead.js';
import type {RequestSocket} from './socket.js';
import type {OnRetry, RequestOptions} from './transport.js';
import {isAborted, onAbort, sleep} from './watchdog.js';

const DEFAULT_LEASE_MILLIS = 30_000;

/** How long a receive waits for a message. */
const WAIT_MILLIS = 20_000;

/** How long a consumer that stops tries to reach the cluster. What it could not release comes again after its lease. */
const CLOSE_MILLIS = 5_000;

/** A stop leaves a receive of a last delivery this time, because a response that nobody reads makes a dead letter. */
const GRACE_MILLIS = 1_000;

/** An event under a lease. */
export interface Message<E = ChangeEvent> {
    readonly event: E;
    readonly receipt: string;
    /** 1 at the first delivery. */
    readonly deliveryCount: number;
    readonly firstDeliveredAt: Date;
    /** Aborted if the lease is lost, so that another consumer can have the message. */
    readonly signal: AbortSignal;
}

/** Messages that one handler takes one after the other: the changes of a row in an ordered group, and else a single message. */
export type Lane<E> = Message<E>[];

interface Lease {
    readonly lost: AbortController;
    /** The lease does not run out before this time. */
    certainUntil: number;
    /** Whether later changes may be waiting for its acknowledgement. */
    readonly isAwaited: boolean;
}

/** Receives messages, and extends their leases until they are acknowledged or released. */
export class Leases<E> {
    readonly #requests: GroupRequests;
    readonly #leaseMillis: number;
    readonly #batch: number;

    readonly #isOrdered: boolean;

    /** Whether each handler of an ordered group makes receives of its own, for one message. */
    readonly receivesSingly: boolean;

    readonly #held = new Map<string, Lease>();
    readonly #closed = new AbortController();
    readonly #options: RequestOptions;
    readonly #settling = new Set<Promise<unknown>>();
    readonly #acks = new Acks((receipts) => this.#acknowledge(receipts));
    /** No receive carries these, so they keep their order. An earlier change that stayed unacknowledged would come again, and be the last. */
    readonly #acksInOrder = new Acks((receipts) => this.#acknowledge(receipts));
    readonly #ahead: ReadAhead<Lane<E>>;
    readonly #last: LastDeliveries;

    private constructor(requests: GroupRequests, group: Group, batch: number, onRetry: OnRetry | undefined) {
        this.#requests = requests;
        this.#leaseMillis = leaseMillis(group.visibility_timeout);
        this.#isOrdered = group.ordering === 'key';
        // An older node does not say which messages of a response depend on each other.
        this.receivesSingly = this.#isOrdered && (batch === 1 || group.lanes !== true);
        this.#batch = this.receivesSingly ? 1 : batch;
        this.#last = new LastDeliveries(group.max_deliveries ?? 0);
        this.#ahead = new ReadAhead(this.#batch, () => requests.connect(), (socket, waitMillis) => this.#receiveOver(socket, waitMillis));
        this.#options = {signal: this.#closed.signal, onRetry, retryMillis: Infinity};
        void this.#extend();
    }

    /** Takes the visibility timeout of the group. Undefined if the signal is aborted first. */
    static async open<E>(requests: GroupRequests, batch: number, signal?: AbortSignal, onRetry?: OnRetry): Promise<Leases<E> | undefined> {
        const group = await untilAborted(signal, requests.describe({signal, onRetry, retryMillis: Infinity}));
        return group && new Leases<E>(requests, group, batch, onRetry);
    }

    /** Waits for messages; returns none if none came, and after an abort only those that were read ahead. */
    async receive(signal?: AbortSignal): Promise<Lane<E>[]> {
        this.#acks.expectReceive(!isAborted(signal) && !this.#last.isAlone && this.#ahead.ask(performance.now()));
        const lanes = await (this.#ahead.hasNext ? this.#ahead.next(signal) : this.#poll(signal));
        this.#ahead.received(lanes.reduce((count, lane) => count + lane.length, 0), performance.now());
        return lanes;
    }

    /** Whether the next batch has been asked for already. */
    get hasReadAhead(): boolean {
        return this.#ahead.hasNext;
    }

    async #poll(signal: AbortSignal | undefined): Promise<Lane<E>[]> {
        const alone = await this.#last.beginReceive(signal);
        try {
            if (isAborted(signal)) {
                return [];
            }
            const received = await untilAborted(signal, alone ? this.#receiveOne(signal) : this.#receiveBatch(signal));
            return received === undefined ? [] : this.#holdAll(received, alone);
        } finally {
            this.#last.end();
        }
    }

    async #receiveOne(signal: AbortSignal | undefined): Promise<Received<E>> {
        const cancel = new AbortController();
        let leave = (): void => undefined;
        const grace = setTimeout(() => { leave = onAbort(signal, () => { cancel.abort(); }); }, GRACE_MILLIS);
        try {
            const options = {...this.#options, signal: cancel.signal, holdMillis: WAIT_MILLIS};
            return await this.#requests.receive<E>({max: 1, leaseMillis: this.#leaseMillis}, options);
        } finally {
            clearTimeout(grace);
            leave();
        }
    }

    async #receiveBatch(signal: AbortSignal | undefined): Promise<Received<E>> {
        const wanted = this.#wanted();
        try {
            return await this.#requests.receive<E>(wanted, {...this.#options, signal, holdMillis: WAIT_MILLIS});
        } catch (failure) {
            if (wanted.maxDeliveryCount !== undefined && failure instanceof PenstockError && failure.code === 'INVALID_REQUEST') {
                this.#last.refused();
                return this.#receiveBatch(signal);
            }
            throw failure;
        }
    }

    #wanted(): Wanted {
        return {max: this.#batch, leaseMillis: this.#leaseMillis, maxDeliveryCount: this.#last.maxDeliveryCount};
    }

    async #receiveOver(socket: RequestSocket, waitMillis: number): Promise<Lane<E>[] | undefined> {
        const acks = this.#acks.take(MAX_SOCKET_RECEIPTS);
        const received = await this.#requests.receiveOver<E>(socket, this.#wanted(), acks, waitMillis);
        if (received === undefined) {
            acks.forEach((receipt) => { this.#acks.add(receipt); });
            return undefined;
        }
        acks.forEach((receipt) => this.#held.delete(receipt));
        return this.#holdAll(received, false);
    }

    #holdAll(received: Received<E>, alone: boolean): Lane<E>[] {
        this.#last.received(received, alone);
        const lanes: Leased<E>[][] = [];
        // An older leader names no lanes, so any message may depend on any other.
        received.messages.forEach((leased, i) => (lanes[this.#isOrdered ? received.lanes?.[i] ?? 0 : i] ??= []).push(leased));
        const hasNoBacklog = this.#isOrdered && received.messages.length < this.#batch;
        // A node sends no message that has less than half of its lease left.
        const certainUntil = performance.now() + this.#leaseMillis / 2;
        return Object.values(lanes).map((lane) => lane.map((leased) => this.#hold(leased, certainUntil, hasNoBacklog || lane.length > 1)));
    }

    #hold(leased: Leased<E>, certainUntil: number, isAwaited: boolean): Message<E> {
        const lost = new AbortController();
        this.#held.set(leased.receipt, {lost, certainUntil, isAwaited});
        return {
            event: leased.event,
            receipt: leased.receipt,
            deliveryCount: leased.delivery_count,
            firstDeliveredAt: new Date(leased.first_delivered_at),
            // Node.js makes a signal when it is first read, which is costly, and few handlers read it.
            get signal() { return lost.signal; },
        };
    }

    /** Returns false if the lease is lost. In an ordered group it does so too if no node has confirmed the extension in time. */
    holds({receipt}: Message<E>): boolean {
        const lease = this.#held.get(receipt);
        return lease !== undefined && (!this.#isOrdered || performance.now() < lease.certainUntil);
    }

    /** Releases messages that no handler has seen, uncounted. */
    release(messages: readonly Message<E>[]): void {
        const receipts = messages.map(({receipt}) => receipt).filter((receipt) => this.#held.delete(receipt));
        this.#finishAfter(receipts.length > 0 ? this.#requests.release(receipts, this.#options) : Promise.resolve(), messages.length);
    }

    ack({receipt, deliveryCount}: Message<E>): void {
        if (this.#last.isLast(deliveryCount)) {
            // The next handler may crash the process, so it has to wait for the response.
            this.#acksInOrder.add(receipt);
            this.#finishAfter(this.#acksInOrder.finish());
        } else {
            (this.#held.get(receipt)?.isAwaited === true ? this.#acksInOrder : this.#acks).add(receipt);
            this.#last.end();
        }
    }

    async #acknowledge(receipts: readonly string[]): Promise<void> {
        await this.#attempt(this.#requests.ack(receipts, this.#options));
        receipts.forEach((receipt) => this.#held.delete(receipt));
    }

    /** Counts the delivery as failed. The message is delivered again after the delay. */
    fail({receipt}: Message<E>, delayMillis: number, error?: string): void {
        this.#held.delete(receipt);
        this.#finishAfter(this.#requests.nack([receipt], delayMillis, this.#options, error));
    }

    #finishAfter(request: Promise<unknown>, messages = 1): void {
        const settling = this.#attempt(request).finally(() => {
            this.#settling.delete(settling);
            this.#last.end(messages);
        });
        this.#settling.add(settling);
    }

    /** Three times within a lease, so that one attempt may fail. */
    async #extend(): Promise<void> {
        for (;;) {
            await sleep(this.#leaseMillis / 3, this.#closed.signal);
            if (this.#closed.signal.aborted) {
                return;
            }
            const receipts = [...this.#held.keys()].slice(0, MAX_RECEIPTS);
            if (receipts.length > 0) {
                const until = performance.now() + this.#leaseMillis;
                const outcomes = await this.#attempt(this.#requests.extend(receipts, this.#leaseMillis, this.#options));
                outcomes?.forEach(({ok}, i) => { this.#extended(receipts[i] ?? '', ok, until); });
            }
        }
    }

    #extended(receipt: string, ok: boolean, until: number): void {
        const lease = this.#held.get(receipt);
        if (lease !== undefined && ok) {
            lease.certainUntil = until;
        } else {
            lease?.lost.abort(new Error('the lease of this message has ended'));
            this.#held.delete(receipt);
        }
    }

    /** What does not pass, such as a deleted group, also fails the next receive, which reports it. */
    async #attempt<T>(request: Promise<T>): Promise<T | undefined> {
        return request.catch(() => undefined);
    }

    /** Sends what is acknowledged, and releases the rest uncounted. */
    async close(): Promise<void> {
        const timer = setTimeout(() => {
            this.#closed.abort();
        }, CLOSE_MILLIS);
        await this.#ahead.finish();
        await Promise.all([this.#acks.finish(), this.#acksInOrder.finish(), ...this.#settling]);
        const left = [...this.#held.keys()];
        if (left.length > 0) {
            await this.#attempt(this.#requests.release(left, this.#options));
        }
        clearTimeout(timer);
        this.#closed.abort();
    }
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
