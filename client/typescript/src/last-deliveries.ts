import type {Received, Wanted} from './groups.js';
import {isAborted, onAbort, sleep} from './watchdog.js';

/** More than one, because the receive of another consumer can be holding the withheld message for a moment. */
const ATTEMPTS = 3;

/** The other handlers are idle while a last delivery waits, so it is put off while one has run for this long. */
const LONG_JOB_MILLIS = 5_000;

/** A long job that has not been reported for this time is over. */
const REPORT_MILLIS = 1_000;

/** In the last tenth of this time the consumer waits for long jobs too, because it may never be without one. */
const PUT_OFF_MILLIS = 300_000;

/** A receive that finds only withheld messages returns at once, so the next one follows after this time. */
const POLL_MILLIS = 250;

/** Further last deliveries are taken alone for this long. Then an ordinary receive finds out whether they need that. */
const SERIES_MILLIS = 1_000;

/**
 * Has a consumer take the last delivery of a message alone if an earlier lease has run out, so that a message that crashes the consumer
 * takes no others with it. Ordinary receives ask the leader to withhold these. When it does, the consumer finishes its work,
 * and then receives and handles one message at a time. While it has a long job it puts that off.
 */
export class LastDeliveries {
    /** Receives in flight, and messages that are not finished. */
    #busy = 0;
    /** Receives that are yet to be made alone. */
    #attempts = 0;
    /** Whether the last receive was made alone, and got a last delivery. */
    #tookLast = false;
    #longJobUntil = 0;
    #withheldAt = 0;
    #foundOnlyWithheld = false;
    readonly #waiting: (() => void)[] = [];

    /** @param maxDeliveries of the group; 0 if it has no limit */
    constructor(private readonly maxDeliveries: number) {}

    isLast(deliveryCount: number): boolean {
        return this.maxDeliveries > 0 && deliveryCount >= this.maxDeliveries;
    }

    /** Reports a handler that has run for this time. */
    running(millis: number): void {
        if (millis >= LONG_JOB_MILLIS && !this.#tookLast) {
            this.#longJobUntil = performance.now() + REPORT_MILLIS;
            this.#wake();
        }
    }

    /** Whether the next receive has to be made alone. */
    get isAlone(): boolean {
        const now = performance.now();
        const isPutOff = now < this.#longJobUntil && (now - this.#withheldAt) % PUT_OFF_MILLIS < PUT_OFF_MILLIS * 0.9;
        const staysAlone = this.#tookLast && (this.#busy > 0 || now - this.#withheldAt < SERIES_MILLIS);
        return (this.#attempts > 0 && !isPutOff) || staysAlone || this.maxDeliveries === 1;
    }

    /** Returns the options for a receive that is not made alone. */
    withholding(wanted: Wanted): Wanted {
        return this.maxDeliveries <= 1 ? wanted : {...wanted, maxDeliveryCount: this.maxDeliveries - 1};
    }

    /** Waits until a receive may begin or the signal is aborted, and returns whether it is made alone. The caller reports its `end`. */
    async beginReceive(signal: AbortSignal | undefined): Promise<boolean> {
        if (this.#foundOnlyWithheld && !this.isAlone) {
            await sleep(POLL_MILLIS, signal);
        }
        const leave = onAbort(signal, () => { this.#wake(); });
        let alone = this.isAlone;
        while (alone && this.#busy > 0 && !isAborted(signal)) {
            await new Promise<void>((resolve) => { this.#waiting.push(resolve); });
            alone = this.isAlone;
        }
        leave();
        this.#tookLast &&= alone;
        this.#busy++;
        this.#longJobUntil = alone ? 0 : this.#longJobUntil;
        return alone;
    }

    received({messages, withheld = 0}: Received<unknown>, alone: boolean): void {
        this.#busy += messages.length;
        this.#foundOnlyWithheld = withheld > 0 && messages.length === 0;
        this.#tookLast = alone && messages.some((message) => this.isLast(message.delivery_count));
        if (withheld > 0) {
            this.#withheldAt = this.#attempts === 0 ? performance.now() : this.#withheldAt;
            this.#attempts = ATTEMPTS;
        } else if (alone) {
            this.#attempts = this.#tookLast ? 0 : Math.max(0, this.#attempts - 1);
        }
    }

    /** Notes the end of a receive or a message. */
    end(): void {
        this.#busy--;
        this.#wake();
    }

    #wake(): void {
        while (this.#waiting.length > 0) {
            this.#waiting.shift()?.();
        }
    }
}
