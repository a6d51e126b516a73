import type {PenstockError} from './errors.js';
import type {GroupRequests, Received, Wanted} from './groups.js';
import type {RequestOptions} from './transport.js';
import {onAbort} from './watchdog.js';

/** How long a receive waits for a message. */
const WAIT_MILLIS = 20_000;

/** The wait while messages are held. A stop awaits the response, because what it releases or acknowledges can go to that very receive. */
const BUSY_WAIT_MILLIS = 1_000;

/** A stop leaves this time to a receive that is likely to get messages, because a response that nobody reads uses up their delivery. */
const GRACE_MILLIS = 1_000;

/** A stop leaves this time to the repetition of a receive whose response may be lost, so that its messages can be released. */
const REPEAT_MILLIS = 2_000;

export interface Situation {
    /** Whether the consumer holds messages. */
    isBusy: boolean;
    expectsMessages: boolean;
}

/** Makes an ordinary receive. The signal ends it at once, unless that may leave messages leased. */
export async function poll<E>(requests: GroupRequests, wanted: Wanted, {isBusy, expectsMessages}: Situation, options: RequestOptions): Promise<Received<E>> {
    const cancel = new AbortController();
    let hasFailed = false;
    const onRetry = (fault: PenstockError): void => {
        hasFailed = true;
        options.onRetry?.(fault);
    };
    const stop = (): void => {
        if (hasFailed || requests.isNodeInDoubt) {
            timer = setTimeout(() => { cancel.abort(); }, REPEAT_MILLIS);
        } else {
            cancel.abort();
        }
    };
    let leave = (): void => undefined;
    const graceMillis = isBusy ? BUSY_WAIT_MILLIS + GRACE_MILLIS : expectsMessages ? GRACE_MILLIS : 0;
    let timer = setTimeout(() => { leave = onAbort(options.signal, stop); }, graceMillis);
    try {
        return await requests.receive<E>(wanted, {...options, signal: cancel.signal, onRetry, holdMillis: isBusy ? BUSY_WAIT_MILLIS : WAIT_MILLIS});
    } finally {
        clearTimeout(timer);
        leave();
    }
}
