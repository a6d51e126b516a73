// The settings of a sink, whose definitions come from the node: as the fields of a form, as a request and as options of a command.
import {replacing} from './changes.js';

/** @typedef {Record<string, string>} SinkFields only those that somebody has touched */

/** @param {string} name */
export const titleOf = (name) =>
    name.replaceAll('_', ' ').replace(/\b(?:api|arn|ca|id|jwt|nats|sasl|sns|sqs|tls|ttl|url)\b|mq$|^./g, (part) => part.toUpperCase());

/** A stored value as its field shows it. A secret is stored as `true`. @param {Api.SinkSetting} setting @param {Api.SinkValue} [value] */
export const textOf = ({secret, kind}, value) =>
    (secret || value == null ? '' : kind === 'json' ? JSON.stringify(value) : Array.isArray(value) ? value.join(', ') : String(value));

/** @param {string} text */
function parsed(text) {
    try {
        return JSON.parse(text);
    } catch {
        return text;
    }
}

/** Malformed text is sent as it is, so that the node says what is wrong. @param {Api.SinkSetting} setting @param {string} text */
function valueOf({kind, secret}, text) {
    switch (kind) {
        case 'flag': return text === 'true';
        case 'integer': return /^\s*\d{1,15}\s*$/.test(text) ? Number(text) : text;
        case 'json': return parsed(text);
        case 'list': return text.split(',').map((item) => item.trim()).filter(Boolean);
        default: return secret || kind === 'pem' ? text : text.trim();
    }
}

/**
 * The settings that differ from the stored ones. An emptied field restores the default, but an empty secret stays as it is.
 * @param {Api.SinkSetting[]} definitions @param {SinkFields} fields @param {Api.SinkSettings} [stored] @returns {Api.SinkSettings}
 */
export const changesOf = (definitions, fields, stored = {}) => Object.fromEntries(definitions.flatMap((setting) => {
    const text = fields[setting.name];
    const isSame = text === undefined || text === textOf(setting, stored[setting.name]);
    return isSame ? [] : [[setting.name, text === '' ? null : replacing(stored[setting.name], valueOf(setting, text))]];
}));

/** A connection string can contain a password. @param {string} text */
const withoutPasswords = (text) => text.replace(/(:\/\/[^:/]*):.*@/s, '$1@').replace(/(password\s*=\s*)('[^']*'|[^&\s]*)/gi, '$1PASSWORD');

/**
 * The settings as others may see them.
 * @param {Api.SinkSetting[]} definitions @param {Api.SinkSettings} settings @returns {Api.SinkSettings}
 */
export const withoutSecrets = (definitions, settings) => Object.fromEntries(Object.entries(settings).map(([name, value]) => {
    const isSecret = value !== null && definitions.find((setting) => setting.name === name)?.secret;
    if (isSecret && typeof value === 'object') {
        return [name, Object.fromEntries(Object.entries(value).map(([part, text]) => [part, text && 'VALUE']))];
    }
    return [name, isSecret ? name.toUpperCase() : typeof value === 'string' ? withoutPasswords(value) : value];
}));

/** @param {Api.SinkSetting | undefined} setting @param {string} option @param {Api.SinkValue} value */
function optionOf(setting, option, value) {
    if (setting?.kind === 'pem') {
        return [`${option}-file`, `${option}.pem`];
    }
    if (setting?.kind === 'json') {
        return setting.secret ? [`${option}-file`, `${option}.json`] : [option, JSON.stringify(value)];
    }
    return typeof value === 'boolean' ? [`${option}=${value}`, true] : [setting?.secret ? `${option}-env` : option, String(value)];
}

/**
 * @param {Api.SinkSetting[]} definitions @param {Api.SinkSettings} settings
 * @returns {Record<string, string | boolean | string[]>}
 */
export const sinkOptions = (definitions, settings) => ({
    ...Object.fromEntries(Object.entries(withoutSecrets(definitions, settings)).filter(([, value]) => value !== null)
        .map(([name, value]) => optionOf(definitions.find((setting) => setting.name === name), name.replaceAll('_', '-'), value))),
    unset: Object.keys(settings).filter((name) => settings[name] === null),
});
