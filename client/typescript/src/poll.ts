import {Attempt} from './attempt.js';
import type {GroupRequests, Received, Wanted} from './groups.js';
import type {RequestOptions} from './transport.js';
import {onAbort} from './watchdog.js';

/** How long a receive waits for a message. */
const WAIT_MILLIS = 20_000;

/** The wait while messages are held. A stop awaits the response, because what it releases or acknowledges can go to that very receive. */
const BUSY_WAIT_MILLIS = 1_000;

/** A stop leaves this time to a receive that is likely to get messages, because its response is probably in flight. */
const GRACE_MILLIS = 1_000;

/** A stop leaves this time to the repetition of a receive that it has cut off, so that its messages can be released. */
const REPEAT_MILLIS = 2_000;

export interface Situation {
    /** Whether the consumer holds messages. */
    isBusy: boolean;
    expectsMessages: boolean;
}

/** Makes an ordinary receive. If the signal cuts it off, it is repeated, because the node may have sent a response already. */
export async function poll<E>(requests: GroupRequests, wanted: Wanted, {isBusy, expectsMessages}: Situation, options: RequestOptions): Promise<Received<E>> {
    const attempt = new Attempt();
    const cancel = new AbortController();
    let leave = (): void => undefined;
    const graceMillis = isBusy ? BUSY_WAIT_MILLIS + GRACE_MILLIS : expectsMessages ? GRACE_MILLIS : 0;
    let timer = setTimeout(() => { leave = onAbort(options.signal, () => { cancel.abort(); }); }, graceMillis);
    try {
        return await requests.receive<E>(wanted, attempt, {...options, signal: cancel.signal, holdMillis: isBusy ? BUSY_WAIT_MILLIS : WAIT_MILLIS});
    } catch (error) {
        if (!cancel.signal.aborted) {
            throw error;
        }
        const giveUp = new AbortController();
        timer = setTimeout(() => { giveUp.abort(); }, REPEAT_MILLIS);
        return await requests.receive<E>(wanted, attempt, {...options, signal: giveUp.signal, holdMillis: 0});
    } finally {
        clearTimeout(timer);
        leave();
    }
}
