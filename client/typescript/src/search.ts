import {PenstockError} from './errors.js';
import type {Action, AnyAction, AnyEvent, ChangeEvent, Row} from './events.js';

/** Sends a GET request, and resolves to its JSON. */
export type Get = <R>(path: string) => Promise<R>;

export interface SearchOptions<P extends string = string, A extends AnyAction = Action> {
    /** `desc`, the default, begins with the newest event. */
    order?: 'asc' | 'desc' | undefined;
    /** The first event. Default: the newest or the oldest one. */
    from?: {at: string} | {after: string} | {offset: string} | {time: string} | {lsn: string} | undefined;
    /** Only events before this offset, LSN, or time with its zone. */
    until?: string | undefined;
    tables?: readonly P[] | undefined;
    actions?: readonly A[] | undefined;
    /** An expression such as `record.amount > 100`. An event on which it fails is listed too, with `filter_error`. */
    where?: string | undefined;
}

/** An event in the history of a row. */
export interface Version<E extends AnyEvent = ChangeEvent> {
    event: E;
    /** Only if this update has changed the key. */
    previous_key?: Row;
    /** The columns that an update has changed. `old` is missing if it is unknown. */
    differences?: {column: string; old?: unknown; new: unknown}[];
    /** With `nothing`, the previous version of the row is not stored, so differences may be missing. */
    compared_with?: 'event' | 'previous_version' | 'nothing';
}

/** What became of an event in one group. The HTTP API explains the members. */
export interface GroupTrace {
    group: string;
    state: 'in_flight' | 'delayed' | 'ready' | 'dying' | 'dead' | 'parked' | 'ahead' | 'not_matched' | 'before_start' | 'settled' | 'unknown';
    /** Why it is not known whether a consumer has acknowledged the event. */
    doubt?: string;
    delivery_count?: number;
    last_error?: string;
    filter_error?: string;
    dead_letter?: string;
    blocked_by?: {offset: string; state: string; last_error?: string};
    mismatch?: {kind: 'table' | 'action' | 'where' | 'mode' | 'queue' | 'duplicate' | 'backfill' | 'end'; detail: string; condition?: string};
}

interface EventPage<E> {
    events: E[];
    next: string | null;
    scan: {complete: boolean};
    transaction?: {whole: boolean};
}

interface HistoryPage<E extends AnyEvent> {
    versions: Version<E>[];
    revised: (Omit<Version<E>, 'event'> & {offset: string})[];
    next: string | null;
}

type Query = Record<string, string | undefined>;

/** Yields the stored events that the options select. */
export async function* search<E extends AnyEvent>(get: Get, stream: string, options: SearchOptions<string, AnyAction>): AsyncGenerator<E, void, undefined> {
    const {order = 'desc', from = {}, tables = [], actions = [], where, until} = options;
    yield* pages<E>(get, `${streamPath(stream)}/events`, {order, tables: list(tables), actions: list(actions), where, until}, from);
}

/** Yields the events that were committed together with this one, oldest first. */
export async function* transaction<E extends AnyEvent>(get: Get, stream: string, event: string): AsyncGenerator<E, void, undefined> {
    const last = yield* pages<E>(get, `${eventPath(stream, event)}/transaction`, {}, {});
    if (last.transaction?.whole !== true) {
        const detail = `the stream has only a part of the transaction of event ${event}, as after retention or a gap; read the rows from the database`;
        throw new PenstockError(410, {code: 'TRANSACTION_INCOMPLETE', detail});
    }
}

/** Returns the last page. */
async function* pages<E>(get: Get, path: string, query: Query, first: Query): AsyncGenerator<E, EventPage<E>, undefined> {
    for (let start = first; ;) {
        const page = await get<EventPage<E>>(withQuery(path, {...query, ...start}));
        const {events, next, scan} = page;
        yield* events;
        if (next === null || scan.complete) {
            return page;
        }
        start = {offset: next};
    }
}

/** Yields the events of a row, newest first. An update is held back until the search has found its previous version. */
export async function* history<E extends AnyEvent>(
    get: Get,
    stream: string,
    table: string,
    key: string,
): AsyncGenerator<Version<E>, void, undefined> {
    let held: Version<E>[] = [];
    let cursor: string | undefined;
    do {
        const page = await get<HistoryPage<E>>(withQuery(`${streamPath(stream)}/rows`, {table, key, cursor}));
        for (const {offset, ...revision} of page.revised) {
            held = held.map((version) => (version.event.offset === offset ? {...version, ...revision} : version));
        }
        held.push(...page.versions);
        cursor = page.next ?? undefined;
        const open = cursor === undefined ? -1 : held.findIndex((version) => version.compared_with === 'nothing');
        yield* held.splice(0, open < 0 ? held.length : open);
    } while (cursor !== undefined);
}

export function eventPath(stream: string, event: string): string {
    return `${streamPath(stream)}/events/${encodeURIComponent(event)}`;
}

function streamPath(stream: string): string {
    return `/v1/streams/${encodeURIComponent(stream)}`;
}

function list(items: readonly string[]): string | undefined {
    return items.length > 0 ? items.join(',') : undefined;
}

function withQuery(path: string, query: Query): string {
    const given = Object.entries(query).flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encodeURIComponent(value)}`]));
    return given.length > 0 ? `${path}?${given.join('&')}` : path;
}
