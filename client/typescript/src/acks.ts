import {MAX_RECEIPTS} from './groups.js';

/** Leases that are to be acknowledged. Those that come while a request is under way share the next one. */
export class Acks<L> {
    readonly #send: (leases: L[]) => Promise<void>;
    readonly #leases: L[] = [];
    #expectsReceive = false;
    #isDue = false;
    #linger: ReturnType<typeof setTimeout> | undefined;
    #sending: Promise<void> | undefined;

    /**
     * @param lingerMillis the longest wait for a receive that is expected
     * @param send makes a request of their own, and never rejects
     */
    constructor(private readonly lingerMillis: number, send: (leases: L[]) => Promise<void>) {
        this.#send = send;
    }

    add(lease: L): void {
        this.#leases.push(lease);
        if (this.#expectsReceive) {
            this.#linger ??= setTimeout(() => { this.#flush(); }, this.lingerMillis);
        } else {
            this.#flush();
        }
    }

    /** Says whether a receive will follow soon, which calls `take` or ends the wait. */
    expectReceive(soon: boolean): void {
        this.#expectsReceive = soon;
        if (!soon) {
            this.#flush();
        }
    }

    /** Whether a request of their own is in flight. */
    get isSending(): boolean {
        return this.#sending !== undefined;
    }

    /** Removes the oldest leases. A caller that fails to acknowledge them adds them again. */
    take(max: number): L[] {
        const taken = this.#leases.splice(0, max);
        if (this.#leases.length === 0) {
            clearTimeout(this.#linger);
            this.#linger = undefined;
            this.#isDue = false;
        }
        return taken;
    }

    /** Resolves when all are sent. */
    async finish(): Promise<void> {
        this.expectReceive(false);
        await this.#sending;
    }

    #flush(): void {
        if (this.#leases.length > 0) {
            this.#isDue = true;
            this.#sending ??= this.#sendDue();
        }
    }

    async #sendDue(): Promise<void> {
        while (this.#isDue) {
            await this.#send(this.take(MAX_RECEIPTS));
        }
        this.#sending = undefined;
    }
}
