import type {Sent} from './groups.js';
import {RequestSocket} from './socket.js';
import {onAbort} from './watchdog.js';

/** Without a backlog, the socket is used while messages come less than this time apart. */
const RECENT_MILLIS = 1_000;

/** The wait of a receive without a backlog. It is short, because a consumer that stops awaits the response. */
const WAIT_MILLIS = 250;

/** The pause after a socket that never worked, as with a proxy that has no WebSockets. */
const RECONNECT_MILLIS = 10_000;

/** How long a consumer that stops waits for the receives in flight, and for their repetitions. */
const FINISH_MILLIS = 3_000;

/**
 * Streams the receives of a busy consumer with quick handlers, together with its acknowledgements. With a backlog, the next batch
 * is asked for before this one is handled. When messages stop coming, the consumer makes an ordinary request, which waits for long,
 * finds the leader and reports faults.
 */
export class ReadAhead<B> {
    readonly #pending: Promise<B | undefined>[] = [];
    readonly #givenUp = new AbortController();
    /** The last repetition. They leave one after the other, so that batches keep their order. */
    #repeated: Promise<B | undefined> = Promise.resolve(undefined);
    #socket: RequestSocket | undefined;
    #hasFailed = false;
    #nextConnect = -Infinity;
    #recentUntil = -Infinity;
    #hasBacklog = false;
    /** Whether the last messages have filled a batch, or have come soon after those before. */
    #isBusy = false;
    #finished: Promise<void> | undefined;

    constructor(
        private readonly connect: () => RequestSocket,
        private readonly receive: (socket: RequestSocket, size: number, waitMillis: number) => Sent<B>,
    ) {}

    /** Reports the batch that the handlers get next, wherever it came from. */
    received(messages: number, asked: number, now: number): void {
        this.#hasBacklog = messages === asked && asked > 1;
        if (messages > 0) {
            this.#isBusy = this.#hasBacklog || now < this.#recentUntil;
            this.#recentUntil = now + RECENT_MILLIS;
        }
    }

    /** Leaves the next receive to an ordinary request, which pauses while only withheld messages come. */
    rest(): void {
        this.#recentUntil = -Infinity;
    }

    /**
     * After a full batch, sends as many receives as the credit allows. They do not wait, because a follower lets others pass one that
     * does. The exception is a receive that leaves beside acknowledgements of lanes, because these may free its messages.
     * Returns whether the socket is in use.
     */
    ask(size: number, credit: number, isBesideAcks: boolean, now: number): boolean {
        // Whoever asks for single messages wants none to wait.
        const socket = size > 1 && this.#isBusy && (this.#hasBacklog || now < this.#recentUntil) ? this.#openSocket(now) : undefined;
        let waits = isBesideAcks || !this.#hasBacklog;
        while (socket !== undefined && this.#pending.length < (this.#hasBacklog ? credit : 1)) {
            this.#pending.push(this.#responseTo(this.receive(socket, size, waits ? WAIT_MILLIS : 0)));
            waits = false;
        }
        return socket !== undefined;
    }

    async #responseTo(sent: Sent<B>): Promise<B | undefined> {
        const batch = await sent.response;
        if (batch !== undefined) {
            this.#nextConnect = -Infinity;
            return batch;
        }
        this.#hasFailed = true;
        return (this.#repeated = this.#repeated.then(() => sent.repeat(this.#givenUp.signal)));
    }

    /** Undefined while there is none; connects in the background. */
    #openSocket(now: number): RequestSocket | undefined {
        if (this.#socket?.isOver === false && !this.#hasFailed) {
            return this.#socket.isOpen ? this.#socket : undefined;
        }
        if (!this.hasNext && now >= this.#nextConnect && RequestSocket.isSupported) {
            this.#socket?.close();
            this.#socket = this.connect();
            this.#hasFailed = false;
            this.#nextConnect = now + RECONNECT_MILLIS;
        }
        return undefined;
    }

    get hasNext(): boolean {
        return this.#pending.length > 0;
    }

    /** Waits for the oldest receive, after an abort only briefly. Undefined if it has failed. */
    async next(signal: AbortSignal | undefined): Promise<B | undefined> {
        const leave = onAbort(signal, () => void this.finish());
        const messages = await this.#pending[0];
        void this.#pending.shift();
        leave();
        return messages;
    }

    /** Closes the socket after the responses that are under way, because only who has their receipts can release the messages. */
    finish(): Promise<void> {
        return (this.#finished ??= this.#drain());
    }

    async #drain(): Promise<void> {
        const timer = setTimeout(() => {
            this.#givenUp.abort();
            this.#socket?.close();
        }, FINISH_MILLIS);
        await Promise.all(this.#pending);
        clearTimeout(timer);
        this.#socket?.close();
    }
}
