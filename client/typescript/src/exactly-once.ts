import type {Handler} from './around.js';
import type {ChangeEvent} from './events.js';
import type {GroupRequests} from './groups.js';
import type {Message} from './leases.js';
import {rowMarks} from './row-marks.js';
import type {RequestOptions} from './transport.js';

const DEFAULT_KEEP_MILLIS = 7 * 24 * 3_600_000;
const CLEAN_UP_EVERY_MILLIS = 600_000;

/** A deletion takes this many rows at most, so that its transaction stays short. */
const DELETED_AT_ONCE = 10_000;

/** The client for Java uses the same table. */
const TABLE = 'penstock_processed';

/** Looks first, because `if not exists` needs the right to create. Consumers that start together take turns. */
const CREATE = `do $$ begin
    if to_regclass('${TABLE}') is null then
        perform pg_advisory_xact_lock(hashtext('${TABLE}'));
        create table if not exists ${TABLE} (
            group_name text, event_id text, seen_at timestamptz not null default now(), primary key (group_name, event_id));
        create index if not exists ${TABLE}_age on ${TABLE} (group_name, seen_at);
    end if;
end $$`;

/** Waits for the outcome of another transaction that has added the id. */
const ADD = `insert into ${TABLE} (group_name, event_id) values ($1, $2) on conflict do nothing returning 1`;
const FIND = `select 1 from ${TABLE} where group_name = $1 and event_id = $2`;

/** Finds a mark that has a later time than the work of the event. */
const IS_UNDONE = `select 1 from ${TABLE} done join ${TABLE} mark using (group_name)
    where group_name = $1 and done.event_id = $2 and mark.seen_at > done.seen_at
        and mark.event_id = any(array(select $3 || md5(name) from unnest($4::text[]) name))`;

/** Stores the time at which the work has ended, because work that began meanwhile may have been overwritten. */
const FINISH = `update ${TABLE} set seen_at = clock_timestamp() where group_name = $1 and event_id = $2`;

/** Raises marks to the time of the event's work. It locks them in one order, so that handlers cannot deadlock. */
const MARK = `insert into ${TABLE} as mark (group_name, event_id, seen_at)
    select distinct group_name, $3 || md5(name), seen_at from ${TABLE}, unnest($4::text[]) name
    where group_name = $1 and event_id = $2 order by 2
    on conflict (group_name, event_id) do update set seen_at = greatest(mark.seen_at, excluded.seen_at)`;

/** Renews only the ids that are about to be deleted, because the times of the others tell in which order the work was done. */
const RENEW = `update ${TABLE} set seen_at = now()
    where group_name = $1 and event_id = any($2) and seen_at < now() - make_interval(secs => $3)`;
const DELETE_OLDER = `delete from ${TABLE} where ctid = any(array(
    select ctid from ${TABLE} where group_name = $1 and seen_at < $2::timestamptz - make_interval(secs => $3)
    limit ${DELETED_AT_ONCE} for update skip locked)) returning 1`;

/** What is needed of a connection. The `PoolClient` of the package `pg` has it. */
export interface SqlConnection {
    query(text: string, values?: unknown[]): Promise<{rows: unknown[]}>;
    release(destroy?: boolean): void;
    on?(event: 'error', listener: () => void): unknown;
    off?(event: 'error', listener: () => void): unknown;
}

/** What is needed of a pool. The `Pool` of the package `pg` has it. */
export interface SqlPool<C extends SqlConnection> {
    connect(): Promise<C>;
    /** Is never called. `pg` has this overload last, so the compiler needs it to infer the type of the connection. */
    connect(callback: never): unknown;
}

export interface ExactlyOnceOptions {
    /** How long an id is kept at least; seven days by default. It must cover a seek, a restore, and the longest stall of a consumer. */
    keepMillis?: number | undefined;
}

/** The work. It must not commit, roll back or release the connection. If it throws, it is undone and the message comes again. */
export type TransactionHandler<E, C> = (event: E, transaction: C, message: Message<E>) => unknown;

/**
 * Stores the id of each event in the same transaction as the work, and skips an event whose id is there. Only a replay to the present has
 * work done again, and only if an earlier event of the same row was handled after it.
 */
export class ExactlyOnce<E, C extends SqlConnection> {
    readonly #group: GroupRequests;
    readonly #retry: RequestOptions;
    readonly #pool: SqlPool<C>;
    readonly #keepMillis: number;
    #cleanUpDue = 0;

    private constructor(group: GroupRequests, retry: RequestOptions, pool: SqlPool<C>, keepMillis: number) {
        this.#group = group;
        this.#retry = retry;
        this.#pool = pool;
        this.#keepMillis = keepMillis;
    }

    static async open<E, C extends SqlConnection>(
        group: GroupRequests,
        retry: RequestOptions,
        pool: SqlPool<C>,
        {keepMillis = DEFAULT_KEEP_MILLIS}: ExactlyOnceOptions,
    ): Promise<ExactlyOnce<E, C>> {
        if (!Number.isFinite(keepMillis) || keepMillis <= 0) {
            throw new RangeError(`expected a positive number for keepMillis, but got ${keepMillis}`);
        }
        const {transform} = await group.describe(retry);
        if (transform?.format !== undefined || transform?.body !== undefined) {
            throw notNative(group.name);
        }
        const once = new ExactlyOnce<E, C>(group, retry, pool, keepMillis);
        await once.#query(CREATE);
        return once;
    }

    /** Returns the handler for a consumer of the group. It also calls `cleanUp` every ten minutes. */
    handler(work: TransactionHandler<E, C>): Handler<E> {
        return async (event, message) => {
            const {id, offset, metadata} = event as Partial<ChangeEvent>;
            if (typeof id !== 'string' || typeof offset !== 'string' || typeof metadata?.commit_lsn !== 'string') {
                throw notNative(this.#group.name);
            }
            // If the table is published, each stored id would otherwise cause the next event.
            if (metadata.table === TABLE) {
                return;
            }
            const group = this.#group.name;
            const replay = message.replay ? await this.#group.replayToPresent(this.#retry) : undefined;
            const prefix = replay === undefined ? '' : `replay ${replay} `;
            await inTransaction(this.#pool, async (transaction) => {
                const finds = async (text: string, ...values: unknown[]): Promise<boolean> =>
                    (await transaction.query(text, [group, ...values])).rows.length > 0;
                const run = async (): Promise<void> => {
                    await work(event, transaction, message);
                    // Work that was told to end may have returned half done.
                    message.signal.throwIfAborted();
                    // This also throws if the work has swallowed an error, after which a commit would roll back without one.
                    if (!(await finds(FIND, prefix + id))) {
                        throw new Error('the handler has rolled the transaction back; it must throw instead');
                    }
                };
                if (!(await finds(ADD, prefix + id))) {
                    return;
                }
                if (replay === undefined) {
                    await run();
                    return;
                }
                // The events of a row come in their order, so its marks have the last time at which work was done for an earlier one.
                const {written, undoneBy} = rowMarks(event as ChangeEvent);
                if ((await finds(ADD, id)) || (await finds(IS_UNDONE, id, prefix, undoneBy))) {
                    await run();
                    await transaction.query(FINISH, [group, id]);
                }
                await transaction.query(MARK, [group, id, prefix, written]);
            });
            await this.#cleanUpIfDue();
        };
    }

    /** Deletes the old ids of events that the group cannot deliver again by itself, and resolves to their number. */
    async cleanUp(): Promise<number> {
        const [{now}] = await this.#query('select now()::text') as [{now: string}];
        // The work of these messages may be committed. One can become a dead letter while the others are listed.
        for (const state of ['dead', 'unacknowledged', 'dead'] as const) {
            for await (const ids of this.#group.eventIds(state, this.#retry)) {
                await this.#query(RENEW, [this.#group.name, ids, this.#keepMillis / 1000]);
            }
        }
        // After a seek, the group has old events ahead that no list has yet.
        const ageSeconds = this.#keepMillis / 1000 + ((await this.#group.describe(this.#retry)).oldest_unsettled_age ?? 0);
        let all = 0;
        let deleted;
        do {
            deleted = (await this.#query(DELETE_OLDER, [this.#group.name, now, ageSeconds])).length;
            all += deleted;
        } while (deleted === DELETED_AT_ONCE);
        return all;
    }

    async #cleanUpIfDue(): Promise<void> {
        if (performance.now() >= this.#cleanUpDue) {
            this.#cleanUpDue = performance.now() + CLEAN_UP_EVERY_MILLIS;
            await this.cleanUp().catch((error: unknown) => {
                console.warn(`cannot delete old ids from ${TABLE}; trying again later`, error);
            });
        }
    }

    async #query(text: string, values?: unknown[]): Promise<unknown[]> {
        return (await inTransaction(this.#pool, (transaction) => transaction.query(text, values))).rows;
    }
}

async function inTransaction<C extends SqlConnection, R>(pool: SqlPool<C>, work: (transaction: C) => Promise<R>): Promise<R> {
    const connection = await pool.connect();
    let isBroken = false;
    const broke = (): void => {
        isBroken = true;
    };
    // Without a listener, `pg` ends the process when a connection that is in use breaks.
    connection.on?.('error', broke);
    try {
        await connection.query('begin');
        const result = await work(connection);
        await connection.query('commit');
        return result;
    } catch (error) {
        await connection.query('rollback').catch(broke);
        throw error;
    } finally {
        connection.release(isBroken);
        connection.off?.('error', broke);
    }
}

function notNative(group: string): Error {
    return new Error(
        `exactly-once processing needs the ids of native events, but the group ${group} has a format or a body; take it out of the group's transform`,
    );
}
