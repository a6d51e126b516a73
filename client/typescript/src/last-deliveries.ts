import type {Received} from './groups.js';
import {isAborted, onAbort} from './watchdog.js';

/** More than one, because the receive of another consumer can be holding the withheld message for a moment. */
const ATTEMPTS = 3;

/** The time after which a leader that could not withhold may have been upgraded. */
const REFUSED_MILLIS = 60_000;

/** The other handlers are idle while a last delivery waits, so it does not wait for one that has run for this long. */
const LONG_JOB_MILLIS = 5_000;

/**
 * Has a consumer take the last delivery of a message alone, so that a crash makes a dead letter only of the message that caused it.
 * Ordinary receives ask the leader to withhold last deliveries. When it does, the consumer finishes its work except for long jobs,
 * and then receives and handles one message at a time.
 */
export class LastDeliveries {
    /** Receives in flight, and messages that are not finished. */
    #busy = 0;
    /** Receives that are yet to be made alone. */
    #attempts = 0;
    #refusedUntil = -Infinity;
    readonly #waiting: (() => void)[] = [];

    /** @param maxDeliveries of the group; 0 if it has no limit */
    constructor(private readonly maxDeliveries: number) {}

    isLast(deliveryCount: number): boolean {
        return this.maxDeliveries > 0 && deliveryCount >= this.maxDeliveries;
    }

    /** Whether a last delivery has to wait for a handler that has had such a message for this time. */
    waitsFor(deliveryCount: number, millis: number): boolean {
        return millis < LONG_JOB_MILLIS || this.isLast(deliveryCount);
    }

    /** Whether the next receive has to be made alone. */
    get isAlone(): boolean {
        return this.#attempts > 0 || this.maxDeliveries === 1;
    }

    /** The limit for a receive that is not made alone. */
    get maxDeliveryCount(): number | undefined {
        return this.maxDeliveries > 1 && performance.now() >= this.#refusedUntil ? this.maxDeliveries - 1 : undefined;
    }

    /** Notes that the leader is too old to withhold messages. */
    refused(): void {
        this.#refusedUntil = performance.now() + REFUSED_MILLIS;
    }

    /** Waits until a receive may begin or the signal is aborted, and returns whether it is made alone. The caller reports its `end`. */
    async beginReceive(signal: AbortSignal | undefined): Promise<boolean> {
        const leave = onAbort(signal, () => { this.#wake(); });
        while (this.isAlone && this.#busy > 0 && !isAborted(signal)) {
            await new Promise<void>((resolve) => { this.#waiting.push(resolve); });
        }
        leave();
        this.#busy++;
        return this.isAlone;
    }

    received({messages, withheld = 0}: Received<unknown>, alone: boolean): void {
        this.#busy += messages.length;
        if (withheld > 0) {
            this.#attempts = ATTEMPTS;
        } else if (alone) {
            this.#attempts = messages.some((message) => this.isLast(message.delivery_count)) ? 1 : Math.max(0, this.#attempts - 1);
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
