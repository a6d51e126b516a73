import {setImmediate} from 'node:timers/promises';
import type {World} from '../src/liveness.js';

/** A clock that moves only when the test says so, and the real network unless the test replaces `fetch`. */
export class SteppedWorld implements World {
    fetch: World['fetch'] = (url, init) => fetch(url, init);
    #now = 0;
    readonly #timers: {at: number; end: () => void}[] = [];

    now(): number {
        return this.#now;
    }

    wait(millis: number): Promise<void> {
        return new Promise((end) => {
            this.#timers.push({at: this.#now + millis, end});
            this.#timers.sort((one, other) => one.at - other.at);
        });
    }

    /** Ends each wait at its time, and lets what follows it run. */
    async pass(millis: number): Promise<void> {
        const until = this.#now + millis;
        await setImmediate();
        for (let next = this.#timers[0]; next !== undefined && next.at <= until; next = this.#timers[0]) {
            this.#timers.shift();
            this.#now = Math.max(this.#now, next.at);
            next.end();
            await setImmediate();
        }
        this.#now = until;
    }

    /** Ends the waits late, as a blocked event loop does. */
    async block(millis: number): Promise<void> {
        this.#now += millis;
        await this.pass(0);
    }
}
