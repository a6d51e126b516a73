import type {Metadata, Row} from './events.js';

/** Names what the work of an event overwrites. The client for Java uses the same names. */
export interface RowMarks {
    /** The marks that get the time of this event's work. */
    written: string[];
    /** The marks of the earlier events that undo this one if their work is done later. */
    undoneBy: string[];
}

interface Change {
    action: string;
    record?: Row | null;
    changes?: Partial<Row> | null;
    metadata: Metadata;
}

/** With these marks a replay finds the events whose work an earlier one has undone. */
export function rowMarks(event: Change): RowMarks {
    const {action, record, changes, metadata} = event;
    const table = JSON.stringify([metadata.schema, metadata.table]);
    const truncate = `${table} truncate`;
    if (action === 'truncate') {
        return {written: [table, truncate], undoneBy: [table]};
    }
    if (!['insert', 'read', 'update', 'delete'].includes(action)) {
        return {written: [], undoneBy: []};
    }
    const identity = metadata.key ?? record ?? {};
    const changed = Object.entries(changes ?? {}).filter(([column]) => Object.hasOwn(identity, column));
    const rows = [identity, {...identity, ...Object.fromEntries(changed)}].map((row) => `${table} ${JSON.stringify(row, bigintAsText)}`);
    // A table without a key can have equal rows, so a repeated insert would add another one.
    const appends = !metadata.key && (action === 'insert' || action === 'read');
    return {written: [table, ...rows], undoneBy: appends ? [truncate] : [truncate, ...rows]};
}

function bigintAsText(_column: string, value: unknown): unknown {
    return typeof value === 'bigint' ? value.toString() : value;
}
