// Everything that the console reads.
import {path} from '../logic/address.js';
import {zoneOf} from '../logic/position.js';

/** Lists show this many bytes of an event, and its own page the larger number. An event can have 16 MiB. */
const LIST_PREVIEW = 2048;
export const PAGE_PREVIEW = 65_536;

/** @param {string[]} segments @param {QueryValues} [query] */
const get = (segments, query) => ({path: path(['v1', ...segments], query)});

/** @param {string[]} segments @param {QueryValues} query */
const getRows = (segments, query) => ({...get(segments, {preview: LIST_PREVIEW, ...query}), rows: true});

/** @type {() => Api.Query<Api.Me>} */
export const me = () => get(['me']);

/** @type {() => Api.Query<Api.Cluster>} */
export const cluster = () => get(['cluster']);

/** @type {() => Api.Query<{alerts: Api.Alert[]}>} */
export const alerts = () => get(['alerts']);

/** @type {() => Api.Query<Api.Backups>} */
export const backups = () => get(['backup']);

/** @type {(range: string, group?: string) => Api.Query<Api.Stats>} */
export const stats = (range, group) => get(['stats'], {range, group});

/** @type {() => Api.Query<{sources: Api.Source[]}>} */
export const sources = () => get(['sources']);

/** @type {(name: string) => Api.Query<Api.Source>} */
export const source = (name) => get(['sources', name]);

/** @type {(source: string) => Api.Query<Api.Tables>} */
export const tables = (source) => get(['sources', source, 'tables']);

/** @type {(source: string) => Api.Query<{backfills: Api.Backfill[]}>} */
export const backfills = (source) => get(['sources', source, 'backfills']);

/** @type {(stream: string, text: string, utc: boolean) => Api.Query<{position: Api.Start}>} */
export const position = (stream, text, utc) => get(['streams', stream, 'position'], {text, zone: zoneOf(utc)});

/** @type {(stream: string, text: string) => Api.Query<{tables: string[]}>} */
export const tableNames = (stream, text) => get(['streams', stream, 'table-names'], {text});

/** @type {() => Api.Query<{streams: Api.Stream[]}>} */
export const streams = () => get(['streams']);

/** @type {(name: string) => Api.Query<Api.Stream>} */
export const stream = (name) => get(['streams', name]);

/** @type {(stream: string, filter: Api.Filter, query: QueryValues) => Api.Query<Api.EventPage>} */
export const events = (stream, {tables, actions, where}, query) =>
    getRows(['streams', stream, 'events'], {...query, tables: tables?.join(','), actions: actions?.join(','), where});

/** @type {(stream: string, event: string, preview?: number) => Api.Query<Api.Event>} */
export const event = (stream, event, preview) => getRows(['streams', stream, 'events', event], {preview});

/** @type {(stream: string, event: string, offset?: string) => Api.Query<Api.Transaction>} */
export const transaction = (stream, event, at) => getRows(['streams', stream, 'events', event, 'transaction'], {at, limit: 25});

/** @type {(stream: string, event: string, query: QueryValues) => Api.Query<Api.Trace>} */
export const trace = (stream, event, query) => get(['streams', stream, 'events', event, 'trace'], query);

/** @type {(stream: string, table: string, key: string, cursor?: string) => Api.Query<Api.History>} */
export const history = (stream, table, key, cursor) => getRows(['streams', stream, 'rows'], {table, key, cursor, limit: 25});

/** @type {(stream: string, search?: string, cursor?: string) => Api.Query<Api.TablePage>} */
export const streamTables = (stream, search, cursor) => get(['streams', stream, 'tables'], {search, cursor, limit: 50});

/** @type {(stream: string, table: string, cursor?: string) => Api.Query<Api.TableHistory>} */
export const tableHistory = (stream, table, cursor) => get(['streams', stream, 'tables', table], {cursor, limit: 25});

/** @type {(query: QueryValues & {limit: number}) => Api.Query<Api.GroupPage>} */
export const groups = (query) => get(['groups'], query);

/** @type {(name: string) => Api.Query<Api.Group>} */
export const group = (name) => get(['groups', name]);

/** @type {(group: string, query: QueryValues) => Api.Query<{messages?: Api.Message[], parked?: Api.Message[], next: string | null}>} */
export const messages = (group, query) => getRows(['groups', group, 'messages'], {...query, events: true, limit: 25});

/** @type {(group: string, query: QueryValues) => Api.Query<{dead_letters: Api.DeadLetter[], next: string | null}>} */
export const deadLetters = (group, query) => getRows(['groups', group, 'dead-letters'], {order: 'desc', events: true, limit: 25, ...query});

/** @type {(group: string) => Api.Query<Api.Schema<'DeadLetterPage'>>} */
export const deadLetterTotal = (group) => get(['groups', group, 'dead-letters'], {limit: 1, total: true});

/** @type {(group: string, number: string, preview?: number) => Api.Query<Api.DeadLetter>} */
export const deadLetter = (group, number, preview) => getRows(['groups', group, 'dead-letters', number], {preview});

/** @type {(group: string) => Api.Query<{replays: Api.Replay[]}>} */
export const replays = (group) => get(['groups', group, 'replays']);

/** @type {(name: string) => Api.Query<Api.Webhook>} */
export const webhook = (name) => get(['webhooks', name]);

/** @type {(group: Api.Group) => Api.Query<{attempts: Api.Attempt[]}>} */
export const attempts = ({delivery, name}) => get([`${delivery}s`, name, 'attempts']);

/** @type {() => Api.Query<Api.SinkTypes>} */
export const sinkTypes = () => get(['sink-types']);

/** @type {() => Api.Query<{sinks: Api.Sink[]}>} */
export const destinations = () => get(['sinks'], {all: true});

/** @type {(name: string) => Api.Query<Api.Sink>} */
export const sink = (name) => get(['sinks', name]);

/** @type {(name: string) => Api.Query<Api.ArchiveTables>} */
export const archiveTables = (name) => get(['sinks', name, 'tables']);

/** @type {() => Api.Query<{fills: Api.Fill[]}>} */
export const fills = () => get(['fills']);

/** @type {(name: string) => Api.Query<Api.SinkVerification>} */
export const sinkVerification = (name) => get(['sinks', name, 'verification']);

/** @type {() => Api.Query<{keys: Api.Key[]}>} */
export const keys = () => get(['keys']);

/** @type {(query: QueryValues) => Api.Query<{entries: Api.AuditEntry[], unanswered: string[], next?: string | null}>} */
export const audit = (query) => get(['audit'], {...query, limit: 50});

/** @type {() => Api.Query<{documents: Api.Documents[]}>} */
export const allDocuments = () => get(['documents']);

/** @type {(name: string) => Api.Query<Api.Documents>} */
export const documents = (name) => get(['documents', name]);

/** @type {() => Api.Query<{timers: Api.Timer[]}>} */
export const timers = () => get(['timers']);

/** @type {(name: string) => Api.Query<Api.Timer>} */
export const timer = (name) => get(['timers', name]);

/** @type {(name: string) => Api.Query<Api.TimerCheck>} */
export const timerCheck = (name) => get(['timers', name, 'check']);
