// What an event says, for display.
import {counted} from './format.js';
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

/** A key without the spaces of psql and the quotes of SQL. @param {string} typed */
export const bareKey = (typed) =>
    typed.trim().replace(/^(['"])(.+)\1$/s, (_, quote, inner) => inner.replaceAll(quote + quote, quote));

/** The changed columns of an update, as far as the event has their old values. @param {Api.Event} event @returns {Api.Difference[]} */
export const differencesOf = (event) =>
    Object.entries(event.changes).map(([column, old]) => ({column, old, new: event.record?.[column] ?? null}));

/**
 * What is known of an update. Its own old values can be those of the key alone, and one that changes nothing has none.
 * @param {Api.Event} event @param {Pick<Api.Version, 'differences' | 'compared_with'>} [version] the event in the history of its row
 */
export function comparison(event, version) {
    const own = differencesOf(event);
    /** @type {Api.Difference[]} */
    const omitted = [...event.metadata.changes_omitted ?? [], ...event.metadata.changes_withheld ?? []]
        .map((column) => ({column, new: event.record?.[column] ?? null}));
    // The event of a page is cut later than that of the history, so its values win.
    const differences = [...new Map([...version?.differences ?? [], ...omitted, ...own].map((one) => [one.column, one])).values()];
    const isWhole = (version?.compared_with ?? 'nothing') !== 'nothing' || (event.metadata.key === null && own.length > 0);
    const changed = `${counted(differences.length, 'column')} changed.`;
    if (isWhole) {
        return {differences, text: differences.length > 0 ? changed : 'No value changed.'};
    }
    return {differences, text: differences.length > 0
        ? `At least ${changed} No earlier version was found to compare the others with.`
        : 'It is not known whether a value changed, because the event names none and no earlier version was found.'};
}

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
