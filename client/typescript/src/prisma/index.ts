import {currentTrace} from '../spans.js';
import {HANDOVER, writing, type AdapterFactory} from './adapter.js';

export interface ContextOptions {
    /** Returns the name or the id of the current user, for example from an `AsyncLocalStorage`. */
    user?: (() => string | number | bigint | null | undefined) | undefined;
}

interface Client {
    $transaction: (this: unknown, input: unknown, options: unknown) => Promise<unknown>;
    $executeRawUnsafe(sql: string, ...values: unknown[]): unknown;
}

/**
 * Takes the class `PrismaClient`, and returns a subclass that writes the trace and the user into the context of each transaction
 * that changes rows.
 */
export function withContext<C extends new (...options: never[]) => object>(prismaClient: C, {user}: ContextOptions = {}): C {
    if (typeof prismaClient !== 'function') {
        throw new TypeError('expected the class PrismaClient, but got an object: write new (withContext(PrismaClient))({adapter})');
    }
    const currentContext = (): string => {
        const name: unknown = user?.() ?? '';
        if (typeof name !== 'string' && typeof name !== 'number' && typeof name !== 'bigint') {
            throw new TypeError(`expected that user() returns a name or an id at once, but got a value of the type ${typeof name}`);
        }
        const members = {...currentTrace(), ...(name === '' ? {} : {user: String(name)})};
        return Object.keys(members).length === 0 ? '' : JSON.stringify(members);
    };
    return class extends (prismaClient as unknown as new (options: object) => Client) {
        constructor(options: {adapter?: AdapterFactory} = {}) {
            if (options.adapter?.provider !== 'postgres') {
                throw new TypeError('expected a driver adapter for Postgres, such as PrismaPg, as the option adapter of PrismaClient');
            }
            super({...options, adapter: writing(options.adapter, currentContext)});
            handOverInBatches(this, currentContext);
        }
    } as unknown as C;
}

/**
 * Prisma starts all the batches of one tick in the async context of the first, so the adapter would see another request's user.
 * Therefore each batch brings its own context.
 */
function handOverInBatches(client: Client, currentContext: () => string): void {
    const {$transaction} = client;
    client.$transaction = async function (input, options) {
        if (!Array.isArray(input) || input.length === 0) {
            return $transaction.call(this, input, options);
        }
        // Extensions do not see this statement, because it comes from the client that has none.
        const batch = [client.$executeRawUnsafe(HANDOVER, currentContext()), ...input as unknown[]];
        return (await $transaction.call(this, batch, options) as unknown[]).slice(1);
    };
}
