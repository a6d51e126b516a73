import {PenstockError} from './errors.js';
import type {OnRetry, RequestOptions} from './transport.js';

const QUIET_MILLIS = 60_000;

/** What a consumer is doing. A handler that fails does not change it. */
export interface ConsumerState {
    /** `starting` until the first response, `running` or `failing` as its last request was, and finally `ended`. */
    phase: 'starting' | 'running' | 'failing' | 'ended';
    /** When this phase began. */
    since: Date;
    /** The last fault of a consumer that is failing, or what has ended it. Undefined after a stop. */
    cause: unknown;
}

export interface Observers {
    /** By default faults go to the console. */
    onRetry?: OnRetry | undefined;
    /** Learns each new state of the consumer, for example for a health check. */
    onState?: ((state: ConsumerState) => void) | undefined;
}

/** Keeps the state of a consumer. Logs a fault at most once a minute, the recovery from a logged fault, and an end by a fault. */
export class Health {
    /** For the requests of the consumer. */
    readonly options: RequestOptions = {
        onRetry: (fault) => { this.failed(fault); },
        onAnswer: () => { this.answered(); },
        leavesSilentNode: true,
        retryMillis: Infinity,
    };

    readonly #subject: string;
    #state: ConsumerState;
    #quietUntil = -Infinity;
    #hasWarned = false;

    constructor(group: string, private readonly observers: Observers, private readonly now: () => number = Date.now) {
        this.#subject = `the consumer of group '${group}'`;
        this.#state = {phase: 'starting', since: new Date(now()), cause: undefined};
        observers.onState?.(this.#state);
    }

    answered(): void {
        if (this.#state.phase === 'running' || this.#state.phase === 'ended') {
            return;
        }
        if (this.#hasWarned) {
            console.warn(`${this.#subject} works again after ${this.#secondsInPhase} s`);
        }
        this.#hasWarned = false;
        this.#enter('running', undefined);
    }

    failed(fault: PenstockError): void {
        this.#enter('failing', fault);
        if (this.observers.onRetry !== undefined) {
            this.observers.onRetry(fault);
        } else if (this.now() >= this.#quietUntil) {
            const duration = this.#secondsInPhase === 0 ? '' : ` for ${this.#secondsInPhase} s`;
            console.warn(`${this.#subject} has failed${duration} and tries again: ${fault.code}: ${fault.message}`);
            this.#quietUntil = this.now() + QUIET_MILLIS;
            this.#hasWarned = true;
        }
    }

    /** Only the first call counts. */
    ended(cause?: unknown): void {
        if (cause !== undefined && this.#state.phase !== 'ended') {
            // The text of what an observer throws may have the values of a row.
            const text = cause instanceof PenstockError ? `${cause.code}: ${cause.message}` : cause instanceof Error ? cause.name : typeof cause;
            console.error(`${this.#subject} has ended: ${text}`);
        }
        this.#enter('ended', cause);
    }

    get #secondsInPhase(): number {
        return Math.floor((this.now() - this.#state.since.getTime()) / 1_000);
    }

    #enter(phase: ConsumerState['phase'], cause: unknown): void {
        if (this.#state.phase !== 'ended') {
            this.#state = {phase, since: phase === this.#state.phase ? this.#state.since : new Date(this.now()), cause};
            this.observers.onState?.(this.#state);
        }
    }
}
