import {effectOf, savepointOf} from './statements.js';

/** A statement that never reaches Postgres. Its argument replaces the context that the transaction will write. */
export const HANDOVER = '/* the context for Penstock */ SELECT $1::text';

/** On a standby the function would fail, also before a procedure that only reads. */
const EMIT = "SELECT pg_logical_emit_message(true, 'penstock:context', $1::text)::text WHERE current_setting('transaction_read_only') = 'off'";

interface Query {
    sql: string;
    args: unknown[];
    argTypes: object[];
}

type Method = 'queryRaw' | 'executeRaw';
type Queryable = Record<Method, (query: Query) => Promise<unknown>>;
type SavepointMethod = 'createSavepoint' | 'releaseSavepoint' | 'rollbackToSavepoint';

interface Transaction extends Queryable, Partial<Record<SavepointMethod, (name: string) => Promise<void>>> {
    /** Unless this is true, `commit` and `rollback` only release the connection, and their caller sends the statement. */
    options: {usePhantomQuery: boolean};
    commit(): Promise<void>;
    rollback(): Promise<void>;
}

interface Adapter extends Queryable {
    startTransaction(isolationLevel?: string): Promise<Transaction>;
}

/** What is needed of a driver adapter of Prisma, such as `PrismaPg`. */
export interface AdapterFactory {
    provider: string;
    connect(): Promise<Adapter>;
}

/** Returns an adapter that writes a context before the first change of each transaction. An empty context is not written. */
export function writing(factory: AdapterFactory, currentContext: () => string): AdapterFactory {
    return overriding(factory, {
        async connect() {
            const adapter = await factory.connect();
            const run = async (method: Method, query: Query): Promise<unknown> => {
                const context = effectOf(query.sql, query.args) === 'write' ? currentContext() : '';
                return context === '' ? adapter[method](query) : inTransaction(await adapter.startTransaction(), context, method, query);
            };
            return overriding(adapter, {
                queryRaw: (query) => run('queryRaw', query),
                executeRaw: (query) => run('executeRaw', query),
                async startTransaction(isolationLevel) {
                    // Prisma sends the later statements of all transactions from one callback, which has the async context of any of them.
                    const context = currentContext();
                    return new Followed(await adapter.startTransaction(isolationLevel), context).transaction();
                },
            });
        },
    });
}

/** In autocommit a context would be a transaction of its own, so it needs one together with its statement. */
async function inTransaction(transaction: Transaction, context: string, method: Method, query: Query): Promise<unknown> {
    const send = async (sql: string): Promise<void> => {
        if (!transaction.options.usePhantomQuery) {
            await transaction.executeRaw({sql, args: [], argTypes: []});
        }
    };
    let result;
    try {
        await emit(transaction, context);
        result = await transaction[method](query);
        await send('COMMIT');
    } catch (error) {
        await Promise.allSettled([send('ROLLBACK').finally(() => transaction.rollback())]);
        throw error;
    }
    await transaction.commit();
    return result;
}

function emit(transaction: Transaction, context: string): Promise<unknown> {
    return transaction.executeRaw({sql: EMIT, args: [context], argTypes: [{scalarType: 'string', arity: 'scalar'}]});
}

/** Follows the statements of one transaction, and knows whether a context is in force. */
class Followed {
    readonly #savepoints: {name: string | undefined; hasContext: boolean}[] = [];
    #hasContext = false;
    #last: Promise<unknown> = Promise.resolve();

    constructor(private readonly inner: Transaction, private context: string) {}

    transaction(): Transaction {
        const overrides: Partial<Transaction> = {
            queryRaw: (query) => this.#inTurn(() => this.#run('queryRaw', query)),
            executeRaw: (query) => this.#inTurn(() => this.#run('executeRaw', query)),
        };
        for (const [method, effect] of [['createSavepoint', 'savepoint'], ['releaseSavepoint', 'release'], ['rollbackToSavepoint', 'rollback']] as const) {
            if (this.inner[method] !== undefined) {
                overrides[method] = (name) => this.#inTurn(async () => {
                    this.#followSavepoint(effect, name.toLowerCase());
                    await this.inner[method]?.(name);
                });
            }
        }
        return overriding(this.inner, overrides);
    }

    /** A statement must not overtake one that waits for its context to be written. */
    #inTurn<R>(work: () => Promise<R>): Promise<R> {
        const result = this.#last.then(work, work);
        this.#last = result;
        return result;
    }

    async #run(method: Method, query: Query): Promise<unknown> {
        if (query.sql.startsWith(HANDOVER)) {
            this.context = String(query.args[0]);
            return 0;
        }
        const effect = effectOf(query.sql, query.args);
        if (effect === 'write' || effect === 'call') {
            if (!this.#hasContext && this.context !== '') {
                await emit(this.inner, this.context);
                this.#hasContext = true;
            }
        } else if (effect === 'own context') {
            this.#hasContext = true;
        } else if (effect !== 'none') {
            this.#followSavepoint(effect, savepointOf(query.sql));
        }
        return this.inner[method](query);
    }

    #followSavepoint(effect: 'savepoint' | 'release' | 'rollback', name: string | undefined): void {
        if (effect === 'savepoint') {
            this.#savepoints.push({name, hasContext: this.#hasContext});
            return;
        }
        const index = this.#savepoints.findLastIndex((savepoint) => savepoint.name === name);
        if (effect === 'rollback') {
            this.#hasContext = this.#savepoints[index]?.hasContext ?? false;
        }
        if (index >= 0) {
            this.#savepoints.length = effect === 'rollback' ? index + 1 : index;
        }
    }
}

/** The other methods keep their own `this`, so they reach private fields and none of the overrides. */
function overriding<T extends object>(target: T, overrides: Partial<T>): T {
    return new Proxy(target, {
        get(_, name): unknown {
            const member: unknown = Reflect.get(Object.hasOwn(overrides, name) ? overrides : target, name);
            return typeof member === 'function' ? member.bind(target) : member;
        },
    });
}
