import {MAX_RECEIPTS} from './groups.js';

/** Receipts that are to be acknowledged. Those that come while a request is under way share the next one. */
export class Acks {
    readonly #send: (receipts: string[]) => Promise<void>;
    readonly #receipts: string[] = [];
    #expectsReceive = false;
    #isDue = false;
    #linger: ReturnType<typeof setTimeout> | undefined;
    #sending: Promise<void> | undefined;

    /**
     * @param lingerMillis the longest wait for a receive that is expected
     * @param send makes a request of their own, and never rejects
     */
    constructor(private readonly lingerMillis: number, send: (receipts: string[]) => Promise<void>) {
        this.#send = send;
    }

    add(receipt: string): void {
        this.#receipts.push(receipt);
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

    /** Removes the oldest receipts. A caller that fails to acknowledge them adds them again. */
    take(max: number): string[] {
        const taken = this.#receipts.splice(0, max);
        if (this.#receipts.length === 0) {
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
        if (this.#receipts.length > 0) {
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
