import type {Leased} from './groups.js';
import type {Message} from './leases.js';

/** The messages of a response mostly have the same time, and parsing it is costly. */
export class Times {
    #text: string | undefined;
    #millis = NaN;

    /** Each call returns a date of its own, because a handler can change it. */
    parse(text: string): Date {
        if (text !== this.#text) {
            this.#text = text;
            this.#millis = Date.parse(text);
        }
        return new Date(this.#millis);
    }
}

const CONTROLLER = Symbol('controller');

/**
 * Node.js makes a signal when it is first read, which is costly, and few handlers read it. All messages share this getter, because V8
 * would keep an object with a getter of its own in a hash table. It is enumerable, so that a copy by `...` has the signal too.
 */
const SIGNAL = {
    enumerable: true,
    configurable: true,
    get(this: {[CONTROLLER]: AbortController}): AbortSignal { return this[CONTROLLER].signal; },
};

export function messageOf<E>(leased: Leased<E>, times: Times, controller: AbortController): Message<E> {
    const message: Omit<Message<E>, 'signal'> = {
        event: leased.event,
        receipt: leased.receipt,
        deliveryCount: leased.delivery_count,
        firstDeliveredAt: times.parse(leased.first_delivered_at),
        replay: leased.replay ?? false,
    };
    Object.defineProperty(message, CONTROLLER, {value: controller});
    return Object.defineProperty(message, 'signal', SIGNAL) as Message<E>;
}
