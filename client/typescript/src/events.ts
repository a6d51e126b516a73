/** A row without a type of its own. */
export type Row = Record<string, unknown>;

/** What happened. `read` is an existing row of a backfill, `gap` marks changes that Postgres could not supply. */
export type Action = 'insert' | 'update' | 'delete' | 'read' | 'truncate' | 'message' | 'gap';

/** `schema` is a change of a table, which comes only if `actions` names it. */
export type AnyAction = Action | 'schema';

/** One difference between a table and its previous version. */
export interface TableChange {
    /** Such as `column_added` or `table_renamed`. */
    kind: string;
    column: string | null;
    from: string | null;
    to: string | null;
}

/** The content of `record` for each action. */
export interface Records<R> {
    insert: R;
    /** It lacks a large value of `unchanged` if the source has not read it from the table. */
    update: R;
    read: R;
    /** The columns of the replica identity. */
    delete: Partial<R>;
    truncate: null;
    message: {prefix: string; content: string; transactional: boolean; malformed_envelope?: string; ignored_delay?: string};
    /** `incomplete` has the offsets of a transaction that the gap cuts off. */
    gap: {from_lsn: string; to_lsn: string; reason: string; incomplete?: {first_offset: string; last_offset: string}};
    schema: {
        version: number;
        columns: {name: string; type: string; nullable: boolean}[];
        key: string[];
        replica_identity: 'default' | 'nothing' | 'full' | 'index';
        changes: TableChange[];
    };
}

export interface Metadata {
    stream: string;
    database: string;
    schema: string | null;
    table: string | null;
    /** The primary key. */
    key: Row | null;
    commit_lsn: string;
    commit_ordinal: number;
    commit_timestamp: string;
    xid: number | null;
    unparsed?: string[];
    changes_omitted?: string[];
    /** The changed columns whose old values are not in `changes`, because the filter did not select the old row. */
    changes_withheld?: string[];
    /** The values that are not in `record` or `changes` because the event would exceed 16 MiB, with their sizes in bytes. */
    omitted?: {record: Record<string, number>; changes: Record<string, number>};
    /** The columns of `unchanged` whose values the source could not read. */
    unread?: string[];
    /** The later change of the row because of which the event lacks these values. */
    superseded_by?: {action: 'update' | 'delete' | 'truncate'; commit_lsn: string};
    /** What Postgres has sent of the old row, if its partition is published under the name of its root. */
    old_row?: 'full' | 'key';
    /** What the application wrote as the context of the transaction, such as who made the change. */
    context?: Row;
    /** Why the application's context was refused. */
    context_error?: 'not_json' | 'not_an_object' | 'too_large' | 'unsupported_value';
}

/** A change, as the HTTP API describes it. Test `action` to know what `record` is. */
export type ChangeEvent<R = Row, A extends AnyAction = Action> = {
    [X in A]: {
        /** Never changes, also when the event is delivered again. */
        id: string;
        /** The position in the stream: 16 digits, ordered as text. */
        offset: string;
        action: X;
        record: Records<R>[X];
        /** Old values of changed columns, as far as Postgres sends them. */
        changes: Partial<R>;
        /** Columns with a large value that did not change. `record` has the exact value, or lacks it. */
        unchanged: string[];
        metadata: Metadata;
    };
}[A];

/** What each event has, of whatever table. */
export type AnyEvent = Pick<ChangeEvent, 'id' | 'offset'>;

/** Names of tables, and patterns such as `audit.*` or `tenant_*.orders`. */
export type TablePattern<T extends object> = (keyof T & string) | `${string}*${string}`;

/** The names that a pattern selects. */
export type Matching<P extends string> = P extends `${infer A}*${infer B}` ? `${A}${string}${Matching<B>}` : P;

/** The tables that a pattern selects. */
type Selected<T extends object, P extends string> = keyof T & (string extends keyof T ? string : Matching<P>);

/** Tells the compiler which table an event is of. No event has this member when the program runs. */
export interface OfTable<K> {
    metadata: {readonly '~table'?: K};
}

/** Actions of events that belong to no table. */
type Tableless = 'message' | 'gap';

/** An event of one of the tables, which `isOfTable` tells apart. A gap comes whatever is selected. */
export type EventOf<T extends object, P extends string = keyof T & string, A extends AnyAction = Action> = {
    [K in Selected<T, P>]:
        | (ChangeEvent<T[K], Exclude<A, Tableless>> & OfTable<K>)
        | (ChangeEvent<T[K], Extract<A, Tableless> | 'gap'> & OfTable<null>);
}[Selected<T, P>];
