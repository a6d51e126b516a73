// What an event says, for display.
import {stringify} from './json.js';

/** What can happen to the rows of a table. */
export const ACTIONS = ['insert', 'update', 'delete', 'truncate', 'read'];

/** @param {string} name */
const quoted = (name) => (/[.*,]|^"/.test(name) ? `"${name.replaceAll('"', '""')}"` : name);

/** The table as the API writes it; empty for an event without one. @param {Api.Event} event */
export const tableOf = ({metadata: {schema, table}}) => (schema === null || table === null ? '' : `${quoted(schema)}.${quoted(table)}`);

/** @param {Api.Json | undefined} value */
export const plain = (value) => (typeof value === 'string' ? value : stringify(value ?? null));

/** As `42`, or `tenant=7, id=42` for several columns. @param {Api.Row | null} key */
export function keyText(key) {
    const columns = Object.entries(key ?? {});
    return columns.map(([name, value]) => (columns.length === 1 ? '' : `${name}=`) + plain(value)).join(', ');
}

/** The changed columns of an update, as far as the event has their old values. @param {Api.Event} event @returns {Api.Difference[]} */
export const differencesOf = (event) =>
    Object.entries(event.changes).map(([column, old]) => ({column, old, new: event.record?.[column] ?? null}));

/** The columns that say most about a row in one line: those beside the key that have a value. @param {Api.Event} event */
export const valuesOf = (event) =>
    Object.entries(event.record ?? {}).filter(([column, value]) => value !== null && !Object.hasOwn(event.metadata.key ?? {}, column));

/** Adds a page of a row's history, which may know the old values of versions that are shown already. */
export function withPage(/** @type {Api.Version[]} */ versions, /** @type {Api.History} */ page) {
    const revised = new Map(page.revised?.map((revision) => [revision.offset, revision]));
    return [...versions.map((version) => ({...version, ...revised.get(version.event.offset)})), ...page.versions];
}

/** Undefined if a transform has given the message another format. @param {Api.Message['event']} message */
export function nativeEvent(message) {
    const event = /** @type {Api.Event | undefined} */ (message);
    return typeof event?.metadata?.stream === 'string' && event.changes && Array.isArray(event.unchanged) ? event : undefined;
}
