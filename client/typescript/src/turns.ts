import {endsWithin, sleep} from './watchdog.js';

/** Handlers that never yield keep the event loop for about this long. */
const TURN_MILLIS = 20;

/** A pause this long between two ticks shows that a handler has blocked the event loop. */
const BLOCKED_MILLIS = 300;

/** Handlers go on after this time, even if the cluster does not respond. */
const FLUSH_MILLIS = 5_000;

/** Lets the event loop turn between handlers. Synchronous ones would otherwise keep back all requests, timers and signals. */
export class Turns {
    #turnedAt = performance.now();
    #tickedAt = performance.now();
    #wasBlocked = false;
    #turning: Promise<void> | undefined;

    /** @param flush resolves when all requests have their responses, and never rejects */
    constructor(private readonly flush: () => Promise<unknown>) {}

    /** Is called by a timer, several times within `BLOCKED_MILLIS`. */
    ticked(now: number): void {
        this.#wasBlocked ||= now - this.#tickedAt >= BLOCKED_MILLIS;
        this.#tickedAt = now;
    }

    /** What the next handler has to wait for, if anything. */
    due(now: number): Promise<void> | undefined {
        return now - this.#turnedAt < TURN_MILLIS ? undefined : (this.#turning ??= this.#turn(now));
    }

    async #turn(now: number): Promise<void> {
        this.ticked(now);
        // The first can come before the loop has looked at its timers and sockets.
        await nextTurn();
        await nextTurn();
        if (this.#wasBlocked) {
            // A request needs many turns to leave, and the next handler may block for as long.
            this.#wasBlocked = false;
            await endsWithin(FLUSH_MILLIS, this.flush());
        }
        this.#turnedAt = performance.now();
        this.#turning = undefined;
    }
}

/** A timer takes a millisecond or more, but browsers have no `setImmediate`. */
function nextTurn(): Promise<void> {
    const {setImmediate} = globalThis as {setImmediate?: (callback: () => void) => unknown};
    return setImmediate === undefined ? sleep(0, undefined) : new Promise((resolve) => { setImmediate(resolve); });
}
