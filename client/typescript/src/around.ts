import type {ChangeEvent} from './events.js';
import type {Message} from './leases.js';

/** The work. The message is acknowledged when it succeeds, and delivered again if it throws. `Reject` and `RetryLater` say "never again" and "later". */
export type Handler<E = ChangeEvent> = (event: E, message: Message<E>) => unknown;

/** Wraps one call of a handler, which `next` makes. The message is acknowledged only if both succeed. */
export type Around<E = ChangeEvent> = (message: Message<E>, next: () => Promise<void>) => unknown;

/** A wrapper that forgets to call or to await the handler must not get a message acknowledged without its work. */
export function wrapped<E>(handler: Handler<E>, around: Around<E> | undefined): Handler<E> {
    if (around === undefined) {
        return handler;
    }
    if (typeof around !== 'function') {
        throw new TypeError(`expected a function as around, but got ${typeof around}`);
    }
    return async (event, message) => {
        const calls: Promise<void>[] = [];
        const next = (): Promise<void> => {
            const call = (async () => { await handler(event, message); })();
            // Its failure is thrown below, and must not end the process as an unhandled rejection before that.
            call.catch(() => undefined);
            calls.push(call);
            return call;
        };
        try {
            await around(message, next);
        } finally {
            await Promise.allSettled(calls);
        }
        await (calls.at(-1) ?? Promise.reject(new Error('around has returned without calling next()')));
    };
}
