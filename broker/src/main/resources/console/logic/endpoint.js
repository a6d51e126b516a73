// What the settings of a webhook need beyond those of other sinks: secret headers, a plain path, and their options.
import {quoted} from './conditions.js';
import {changesOf, sinkOptions} from './sinks.js';

/** @typedef {{sink: import('./sinks.js').SinkFields, headers: {name: string, value: string}[]}} EndpointFields */

/** @param {Api.Webhook} [stored] @returns {EndpointFields} */
export const endpointFieldsOf = (stored) => ({sink: {}, headers: (stored?.headers ?? []).map((name) => ({name, value: ''}))});

/** A webhook has its settings among its other members. @param {Api.Webhook} [stored] @returns {Api.SinkSettings} */
export const settingsOf = (stored) => (stored ? {...Object.fromEntries(Object.entries(stored)), secret: true} : {});

/** Why a header cannot be saved under its name. @param {EndpointFields['headers']} headers @param {number} index */
export function headerRefusal(headers, index) {
    const names = headers.map(({name}) => name.trim().toLowerCase());
    if (!names[index]) {
        return 'Name this header, or delete it.';
    }
    return names.indexOf(names[index]) < index ? 'Another header has this name already.' : undefined;
}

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
 * The settings that change. An emptied field means the default, and a path that begins with a slash is no expression.
 * @param {Api.SinkSetting[]} definitions @param {EndpointFields} fields @param {Api.Webhook} [stored] @returns {Api.SinkSettings}
 */
export function endpointOf(definitions, {sink, headers}, stored) {
    const path = sink.path?.trim();
    const changes = changesOf(definitions, path?.startsWith('/') ? {...sink, path: quoted(path)} : sink, settingsOf(stored));
    const defaults = definitions.filter(({name}) => changes[name] === null).map((setting) => [setting.name, setting.default ?? '']);
    const changedHeaders = headersOf(headers, stored?.headers);
    return {...changes, ...Object.fromEntries(defaults), ...(changedHeaders && {headers: changedHeaders})};
}

/** The options of `penstock webhooks`. @param {Api.SinkSetting[]} definitions @param {Api.SinkSettings} settings */
export const endpointOptions = (definitions, {url, headers, proxy, client_certificate: certificate, ...others}) => ({
    'endpoint': url ? String(url) : undefined,
    'path=': others.path === '',
    ...sinkOptions(definitions, others),
    'header': Object.entries(headers ?? {}).map(([name, value]) => (value === null ? `${name}:` : `${name}: VALUE`)),
    'proxy': proxy ? '@proxy.txt' : undefined,
    'client-certificate': certificate ? 'client.pem' : undefined,
});
