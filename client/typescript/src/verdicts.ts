import {redeliveryMillis} from './backoff.js';

/** Without this, a handler that is always told to wait no time would be called as fast as the cluster can deliver. */
const MIN_DELAY_MILLIS = 1_000;

/** The cluster takes no longer delay. */
const MAX_DELAY_MILLIS = 12 * 3_600_000;

/** The cluster stores no more of an error. */
const MAX_ERROR_CHARACTERS = 1_024;

/** Names the request for an error of either build of this module, because a program can load both. */
const REQUEST = Symbol.for('penstock-client.request');

/** Throw it in a handler to make the message a dead letter at once. The reason becomes its last error. */
export class Reject extends Error {
    static {
        Object.defineProperty(this.prototype, REQUEST, {value: 'reject'});
    }

    override readonly name: string = 'Reject';

    // eslint-disable-next-line @typescript-eslint/no-useless-constructor -- it makes the reason required
    constructor(reason: string, options?: {cause?: unknown}) {
        super(reason, options);
    }
}

/** Throw it in a handler to get the message again after a time. This delivery does not count. */
export class RetryLater extends Error {
    static {
        Object.defineProperty(this.prototype, REQUEST, {value: 'retry-later'});
    }

    override readonly name: string = 'RetryLater';

    readonly delayMillis: number;

    /** @param delayMillis is rounded up to whole seconds, and kept between a second and 12 hours */
    constructor(delayMillis: number, reason = '', options?: {cause?: unknown}) {
        super(reason, options);
        if (typeof delayMillis !== 'number' || Number.isNaN(delayMillis)) {
            throw new TypeError(`expected a number of milliseconds as the delay, but got ${typeof delayMillis === 'number' ? 'NaN' : typeof delayMillis}`);
        }
        this.delayMillis = Math.min(Math.max(Math.ceil(delayMillis / 1_000) * 1_000, MIN_DELAY_MILLIS), MAX_DELAY_MILLIS);
    }
}

/** How a delivery without success is reported. Receipts with equal failures share a request. */
export interface Failure {
    request: 'nack' | 'reject' | 'retry-later';
    /** That of `reject` is for the `nack` that takes its place if the cluster refuses it. */
    delayMillis: number;
    error?: string | undefined;
}

type Verdict = Error & {[REQUEST]: Failure['request']; delayMillis?: number};

/** The outermost `Reject` or `RetryLater` among the error and its causes decides. */
function verdictIn(error: unknown): Verdict | undefined {
    const seen = new Set<unknown>();
    for (let one = error; one instanceof Error && !seen.has(one); one = one.cause) {
        seen.add(one);
        if (REQUEST in one) {
            return one as Verdict;
        }
    }
    return undefined;
}

export function asksToRetryLater(error: unknown): boolean {
    return verdictIn(error)?.[REQUEST] === 'retry-later';
}

export function failureOf(error: unknown, deliveryCount: number): Failure {
    const delayMillis = redeliveryMillis(deliveryCount);
    const verdict = verdictIn(error);
    return verdict === undefined
        ? {request: 'nack', delayMillis, error: described(error)}
        : {request: verdict[REQUEST], delayMillis: verdict.delayMillis ?? delayMillis, error: described(verdict.message || verdict.name)};
}

/** Returns the body of the request that reports a failure. */
export function bodyOfFailure(receipts: readonly string[], {request, delayMillis, error}: Failure): object {
    return request === 'reject' ? {receipts, error} : {receipts, delay: `${delayMillis}ms`, error};
}

/** A handler can throw any value, also one that cannot be turned into text. */
function described(error: unknown): string | undefined {
    return error instanceof Error || typeof error === 'string' ? String(error).slice(0, MAX_ERROR_CHARACTERS) : undefined;
}
