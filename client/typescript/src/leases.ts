import type {ChangeEvent} from './events.js';
import type {Group, GroupRequests, Leased} from './groups.js';
import type {OnRetry, RequestOptions} from './transport.js';
import {sleep} from './watchdog.js';

const DEFAULT_LEASE_MILLIS = 30_000;

/** How long a receive waits for a message. */
const WAIT_MILLIS = 20_000;

/** How long a consumer that stops tries to reach the cluster. What it could not release comes again after its lease. */
const CLOSE_MILLIS = 5_000;

const MAX_RECEIPTS = 10_000;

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

/** Receives messages, and extends their leases until they are acknowledged or released. */
export class Leases {
    readonly #requests: GroupRequests;
    readonly #leaseMillis: number;

    /** Whether a later change of a row has to wait for the earlier ones. */
    readonly isOrdered: boolean;

    readonly #held = new Map<string, AbortController>();
    readonly #closed = new AbortController();
    readonly #options: RequestOptions;
    readonly #releases = new Set<Promise<unknown>>();
    #toAck: string[] = [];
    #acking: Promise<void> | undefined;

    private constructor(requests: GroupRequests, group: Group, onRetry: OnRetry | undefined) {
        this.#requests = requests;
        this.#leaseMillis = leaseMillis(group.visibility_timeout);
        this.isOrdered = group.ordering === 'key';
        this.#options = {signal: this.#closed.signal, onRetry, retryMillis: Infinity};
        void this.#extend();
    }

    /** Takes the visibility timeout of the group. Undefined if the signal is aborted first. */
    static async open(requests: GroupRequests, signal?: AbortSignal, onRetry?: OnRetry): Promise<Leases | undefined> {
        const group = await untilAborted(signal, requests.describe({signal, onRetry, retryMillis: Infinity}));
        return group && new Leases(requests, group, onRetry);
    }

    /**
     * Waits for messages; returns none if none came, or if the signal is aborted. In an ordered group it returns one at most: a
     * response can have several changes of a row, of which the later ones must wait if the first fails.
     */
    async receive<E>(max: number, signal?: AbortSignal): Promise<Message<E>[]> {
        const options = {...this.#options, signal, holdMillis: WAIT_MILLIS};
        const received = await untilAborted(signal, this.#requests.receive<E>(this.isOrdered ? 1 : max, this.#leaseMillis, options));
        return (received ?? []).map((leased) => this.#hold(leased));
    }

    #hold<E>(leased: Leased<E>): Message<E> {
        const lost = new AbortController();
        this.#held.set(leased.receipt, lost);
        return {
            event: leased.event,
            receipt: leased.receipt,
            deliveryCount: leased.delivery_count,
            firstDeliveredAt: new Date(leased.first_delivered_at),
            signal: lost.signal,
        };
    }

    /** Acknowledges a message, together with others that are finished while a request is under way. */
    ack(receipt: string): void {
        this.#toAck.push(receipt);
        this.#acking ??= this.#acknowledge();
    }

    async #acknowledge(): Promise<void> {
        while (this.#toAck.length > 0) {
            const receipts = this.#toAck.splice(0, MAX_RECEIPTS);
            await this.#attempt(this.#requests.ack(receipts, this.#options));
            receipts.forEach((receipt) => this.#held.delete(receipt));
        }
        this.#acking = undefined;
    }

    /** Releases messages, to be delivered again after the delay. */
    release(receipts: readonly string[], delayMillis: number, error?: string): void {
        receipts.forEach((receipt) => this.#held.delete(receipt));
        const release = this.#attempt(this.#requests.nack(receipts, delayMillis, this.#options, error)).finally(() => {
            this.#releases.delete(release);
        });
        this.#releases.add(release);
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
                const outcomes = await this.#attempt(this.#requests.extend(receipts, this.#leaseMillis, this.#options));
                receipts.filter((_, i) => outcomes?.[i]?.ok === false).forEach((receipt) => { this.#lose(receipt); });
            }
        }
    }

    #lose(receipt: string): void {
        this.#held.get(receipt)?.abort(new Error('the lease of this message has ended'));
        this.#held.delete(receipt);
    }

    /** What does not pass, such as a deleted group, also fails the next receive, which reports it. */
    async #attempt<T>(request: Promise<T>): Promise<T | undefined> {
        return request.catch(() => undefined);
    }

    /** Sends what is acknowledged, and releases the rest. */
    async close(): Promise<void> {
        const timer = setTimeout(() => {
            this.#closed.abort();
        }, CLOSE_MILLIS);
        await this.#acking;
        const left = [...this.#held.keys()];
        if (left.length > 0) {
            this.release(left, 0);
        }
        await Promise.all(this.#releases);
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
