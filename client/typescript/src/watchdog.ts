/** What follows the end of each signal. Its one listener calls them: Node.js takes more than ten listeners for a leak, and warns. */
const followers = new WeakMap<AbortSignal, Set<() => void>>();

/** Calls back when the signal is aborted, at once if it is. Returns a function that prevents the call. */
export function onAbort(signal: AbortSignal | undefined, callback: () => void): () => void {
    if (signal === undefined || signal.aborted) {
        if (signal?.aborted === true) {
            callback();
        }
        return () => undefined;
    }
    const all = followers.get(signal) ?? new Set();
    if (!followers.has(signal)) {
        followers.set(signal, all);
        signal.addEventListener('abort', () => { [...all].forEach((one) => { one(); }); }, {once: true});
    }
    all.add(callback);
    return () => all.delete(callback);
}

/** Knows whether a node is there. */
export interface Witness {
    /** Learns that something has come from the node. */
    heard(): void;
    /** Calls back if the node falls silent. Returns a function that ends the wait. */
    watch(abandon: () => void): () => void;
}

/** Ends a request when its caller does, when a step of it takes too long, or when the witness finds its node silent. */
export class Watchdog {
    readonly #controller = new AbortController();
    readonly #leaveParent: () => void;

    constructor(parent: AbortSignal | undefined, private readonly witness?: Witness) {
        this.#leaveParent = onAbort(parent, () => { this.#controller.abort(parent?.reason); });
    }

    /** For the request. */
    get signal(): AbortSignal {
        return this.#controller.signal;
    }

    /** Waits for a step. Time between two steps does not count. */
    async within<T>(millis: number, step: Promise<T>): Promise<T> {
        const timer = setTimeout(() => {
            this.#controller.abort(new Error(`silent for ${millis / 1_000} s`));
        }, millis);
        const leave = this.witness?.watch(() => { this.#controller.abort(new Error('it has fallen silent')); });
        try {
            const result = await step;
            this.witness?.heard();
            return result;
        } finally {
            leave?.();
            clearTimeout(timer);
        }
    }

    /** Ends the request if it has not ended. */
    close(): void {
        this.#leaveParent();
        this.#controller.abort();
    }
}

/** Whether the signal is aborted. The compiler takes a property that it has seen for unchanged, but not a function's result. */
export function isAborted(signal: AbortSignal | undefined): boolean {
    return signal?.aborted === true;
}

/** Waits; a signal ends it early. */
export function sleep(millis: number, signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
        const timer = setTimeout(() => {
            leave();
            resolve();
        }, millis);
        const leave = onAbort(signal, () => {
            clearTimeout(timer);
            resolve();
        });
    });
}

/** Waits for a promise that never rejects. Returns false if the time is over or the signal is aborted first. */
export function endsWithin(millis: number, promise: Promise<unknown>, signal?: AbortSignal): Promise<boolean> {
    return new Promise((resolve) => {
        let leave = (): void => undefined;
        const end = (hasEnded: boolean): void => {
            clearTimeout(timer);
            leave();
            resolve(hasEnded);
        };
        const timer = setTimeout(() => { end(false); }, millis);
        leave = onAbort(signal, () => { end(false); });
        void promise.then(() => { end(true); });
    });
}
