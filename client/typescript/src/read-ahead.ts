import {RequestSocket} from './socket.js';
import {onAbort} from './watchdog.js';

/** Receives that are in flight or wait for the handlers. */
const CREDIT = 2;

/** A consumer that takes longer for a batch gains little, and would keep messages from other consumers. */
const QUICK_MILLIS = 100;

/** The wait of a receive without a backlog. It is short, because a consumer that stops awaits the response. */
const WAIT_MILLIS = 50;

/** The pause after a socket that never worked, as with an older node or with a proxy that has no WebSockets. */
const RECONNECT_MILLIS = 10_000;

/** How long a consumer that stops waits for the receives in flight. */
const FINISH_MILLIS = 3_000;

/**
 * Streams the receives of a busy consumer with quick handlers, together with its acknowledgements. With a backlog, the next batch
 * is asked for before this one is handled. When messages stop coming, the consumer makes an ordinary request, which waits for long,
 * finds the leader and reports faults.
 */
export class ReadAhead<M> {
    readonly #pending: Promise<M[] | undefined>[] = [];
    #socket: RequestSocket | undefined;
    #hasFailed = false;
    #nextConnect = -Infinity;
    #quickUntil = -Infinity;
    #hasBacklog = false;
    /** Whether the last messages have filled a batch, or have come soon after those before. */
    #isBusy = false;
    #finished: Promise<void> | undefined;

    /** @param receive resolves to undefined if it fails */
    constructor(
        private readonly batch: number,
        private readonly connect: () => RequestSocket,
        private readonly receive: (socket: RequestSocket, waitMillis: number) => Promise<M[] | undefined>,
    ) {}

    /** Reports the batch that the handlers get next, wherever it came from. */
    received(messages: number, now: number): void {
        this.#hasBacklog = messages === this.batch;
        // Whoever asks for single messages wants none to wait.
        if (messages > 0 && this.batch > 1) {
            this.#isBusy = this.#hasBacklog || now < this.#quickUntil;
            this.#quickUntil = now + QUICK_MILLIS;
        }
    }

    /**
     * After a full batch, sends as many receives as the credit allows. One that waits goes alone, because a follower lets others pass it.
     * Returns whether the socket is in use.
     */
    ask(now: number): boolean {
        const socket = this.#isBusy && now < this.#quickUntil ? this.#openSocket(now) : undefined;
        while (socket !== undefined && this.#pending.length < (this.#hasBacklog ? CREDIT : 1)) {
            this.#pending.push(this.receive(socket, this.#hasBacklog ? 0 : WAIT_MILLIS));
        }
        return socket !== undefined;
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

    /** Waits for the oldest receive, after an abort only briefly. Returns no messages if it has failed. */
    async next(signal: AbortSignal | undefined): Promise<M[]> {
        const leave = onAbort(signal, () => void this.finish());
        const messages = await this.#pending[0];
        void this.#pending.shift();
        leave();
        if (messages === undefined) {
            this.#hasFailed = true;
        } else {
            this.#nextConnect = -Infinity;
        }
        return messages ?? [];
    }

    /** Closes the socket after the responses that are under way, because only who has their receipts can release the messages. */
    finish(): Promise<void> {
        return (this.#finished ??= this.#drain());
    }

    async #drain(): Promise<void> {
        const timer = setTimeout(() => { this.#socket?.close(); }, FINISH_MILLIS);
        await Promise.all(this.#pending);
        clearTimeout(timer);
        this.#socket?.close();
    }
}
