// The endpoint of a webhook, as the fields of a form and as a request.
import {quoted} from './conditions.js';

/** @typedef {ReturnType<typeof endpointFieldsOf>} EndpointFields */

const DEFAULTS = {path: '', method: 'POST', timeout: '15s', batch_size: 1, concurrency: 16};

/** The text of a path that is the same for all events, whether it is typed plainly or as a literal. @param {string} path */
const fixedPath = (path) => (path.startsWith('/') ? path : /^(['"])(\/[^'"\\]*)\1$/.exec(path)?.[2]);

/** @param {Api.Webhook} [stored] */
export const endpointFieldsOf = (stored) => ({
    url: stored?.url ?? '', path: fixedPath(stored?.path ?? '') ?? stored?.path ?? '', method: stored?.method ?? DEFAULTS.method,
    timeout: stored?.timeout ?? '', batchSize: String(stored?.batch_size ?? ''), concurrency: String(stored?.concurrency ?? ''),
    headers: (stored?.headers ?? []).map((name) => ({name, value: ''})),
});

/**
 * A stored header whose value is left empty keeps it, and one that is deleted from the fields becomes null.
 * @param {EndpointFields['headers']} headers @param {string[]} stored
 */
function headersOf(headers, stored = []) {
    const deleted = stored.filter((name) => !headers.some((header) => header.name === name)).map((name) => [name, null]);
    const given = headers.filter(({name, value}) => name.trim() && (value || !stored.includes(name)));
    const all = [...deleted, ...given.map(({name, value}) => [name.trim(), value])];
    return all.length > 0 ? Object.fromEntries(all) : undefined;
}

/**
 * The URL, and the settings that change. An empty field means the default.
 * @param {EndpointFields} fields @param {Api.Webhook} [stored] @returns {Api.Endpoint}
 */
export function endpointOf(fields, stored) {
    const path = fields.path.trim();
    const wanted = {
        path: path.startsWith('/') ? quoted(path) : path, method: fields.method, timeout: fields.timeout.trim() || DEFAULTS.timeout,
        batch_size: Number(fields.batchSize || DEFAULTS.batch_size), concurrency: Number(fields.concurrency || DEFAULTS.concurrency),
    };
    const before = new Map(Object.entries({...DEFAULTS, ...stored}));
    const changed = Object.entries(wanted).filter(([name, value]) => value !== before.get(name));
    return {url: fields.url.trim(), ...Object.fromEntries(changed), headers: headersOf(fields.headers, stored?.headers)};
}

/** A test has no row to compute a path from, but a fixed path belongs to its URL. @param {EndpointFields} fields @returns {Api.Endpoint} */
export function testedEndpointOf(fields) {
    const [place = '', query] = fields.url.trim().split(/\?(.*)/);
    const [path, more] = fixedPath(fields.path.trim())?.split(/\?(.*)/) ?? [];
    const queries = [query, more].filter(Boolean).join('&');
    return endpointOf({...fields, path: '', url: (path ? place.replace(/\/$/, '') + path : place) + (queries && `?${queries}`)});
}
