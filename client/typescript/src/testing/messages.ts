import {randomBytes} from 'node:crypto';
import type {ChangeEvent, Row} from '../events.js';
import type {Message} from '../leases.js';

export interface MessageOptions {
    /** Default: `insert`. */
    action?: 'insert' | 'update' | 'delete' | 'read';
    /** The old values of an update. */
    changes?: Row;
    /** Default: the column `id`, if the row has one. */
    key?: Row;
    context?: Row;
    deliveryCount?: number;
    replay?: boolean;
}

/**
 * Makes a message without a server. Values become what an event has, so a `Date` or Prisma's `Decimal` is a string.
 *
 * @param table such as `public.orders` or `timers.unpaid`
 * @typeParam E the type of the handler's events. Nothing checks the row against it.
 */
export function messageFor<E = ChangeEvent>(table: string, row: object, options: MessageOptions = {}): Message<E> {
    const {action = 'insert', changes = {}, key = 'id' in row ? {id: row.id} : null, context, deliveryCount = 1, replay = false} = options;
    const [, schema, name] = /^([^.]+)\.(.+)$/.exec(table.replaceAll('"', '')) ?? [];
    if (name === undefined) {
        throw new TypeError(`expected a table as schema.table, such as public.orders, but got '${table}'`);
    }
    const now = new Date();
    const commit = {commit_lsn: '0/0', commit_ordinal: 0, commit_timestamp: now.toISOString(), xid: 0};
    const metadata = {stream: 'main', database: 'test', schema, table: name, key, ...commit, context};
    const id = randomBytes(13).toString('hex').toUpperCase();
    const json = JSON.stringify({id, offset: '0'.repeat(16), action, record: row, changes, unchanged: [], metadata}, asInEvent);
    const {signal} = new AbortController();
    return {event: JSON.parse(json) as E, receipt: 'test', deliveryCount, firstDeliveredAt: now, replay, signal};
}

function asInEvent(this: Row, name: string, json: unknown): unknown {
    const value = this[name];
    if (typeof value === 'bigint') {
        return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
    }
    if (value instanceof Date) {
        return value.toISOString().replace(/\.?0*Z$/, '+00:00');
    }
    return value instanceof Uint8Array ? `\\x${Buffer.from(value).toString('hex')}` : json;
}
