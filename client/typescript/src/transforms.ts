import type {Metadata} from './events.js';

/** Names of columns by table, or by a pattern such as `tenant_*.users`. */
export type Columns = Readonly<Record<string, readonly string[]>>;

/** What a group, a reader or a token gets of each event. The rules name columns as Postgres does. */
export interface Transform {
    /** Show only these columns of the tables. */
    include?: Columns;
    exclude?: Columns;
    /** Show `***` in place of the values. */
    mask?: Columns;
    /** The new name of each column, by table. */
    rename?: Readonly<Record<string, Readonly<Record<string, string>>>>;
    format?: 'native' | 'row' | 'cloudevents' | 'debezium' | 'debezium-schema' | 'debezium-legacy' | 'sequin';
    /** An expression that builds the whole message. */
    body?: string;
    /** Show the context of transactions, hide it, or show only these members. A token hides it by default. */
    context?: boolean | readonly string[];
    /** Allow tables and columns that do not exist yet. */
    allow_unknown?: boolean;
}

/** What a reader of a stream gets in place of an event on which its filter or its transform fails. */
export interface TransformError {
    id: string;
    offset: string;
    action: 'error';
    metadata: Metadata;
    error: {code: 'TRANSFORM_FAILED' | 'FILTER_FAILED'; detail: string};
}

export function isTransformError(item: unknown): item is TransformError {
    const {action, error} = (item ?? {}) as {action?: unknown; error?: {code?: unknown} | null};
    return action === 'error' && (error?.code === 'TRANSFORM_FAILED' || error?.code === 'FILTER_FAILED');
}
