/** A receive asks for the work of this time, which is ten round trips to a distant cluster. */
const WORK_MILLIS = 250;

const SAMPLES = 32;

/** The slowest of this many samples is left out, so that a rare slow message does not shrink the receives. */
const SAMPLES_PER_OUTLIER = 16;

/** Each handled message vouches for this many, because the first few say little about the rest. */
const GROWTH = 10;

/** Sizes a consumer's receives by the time that its handlers have taken of late. */
export class Pace {
    readonly #samples = new Float64Array(SAMPLES);
    #count = 0;

    handled(millis: number): void {
        this.#samples[this.#count++ % SAMPLES] = millis;
    }

    /**
     * @param free handlers without a message
     * @param working handlers that are free or will be soon
     */
    size(free: number, working: number, batch: number): number {
        // Infinity times 0 is NaN.
        return Math.min(batch, Math.max(1, free, Math.min(working * this.#rounds() || 0, GROWTH * this.#count)));
    }

    /** Whether messages may wait for a handler. */
    get isQuick(): boolean {
        return this.#rounds() > 1;
    }

    /** The number of messages that one handler finishes in the time of a receive. */
    #rounds(): number {
        const sorted = this.#samples.slice(0, this.#count).sort();
        const kept = sorted.length === 1 ? 1 : sorted.length - Math.ceil(sorted.length / SAMPLES_PER_OUTLIER);
        return kept === 0 ? 0 : Math.floor(WORK_MILLIS * kept / sorted.reduce((sum, millis, i) => (i < kept ? sum + millis : sum), 0));
    }
}
