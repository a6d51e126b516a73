// Figures as people read them. A figure that is unknown is a dash, never 0.

export const UNKNOWN = '–';

const WHOLE = new Intl.NumberFormat('en-US', {maximumFractionDigits: 0});
const COMPACT = new Intl.NumberFormat('en-US', {notation: 'compact', maximumSignificantDigits: 3});

/** @param {(value: number) => string} format @returns {(value: number | null | undefined) => string} */
const ifKnown = (format) => (value) => (value == null || Number.isNaN(value) ? UNKNOWN : format(value));

/** @param {number} value */
const rounded = (value) => String(value < 10 ? Number(value.toPrecision(2)) : Math.round(value));

export const count = ifKnown((value) => WHOLE.format(value));

export const compact = ifKnown((value) => (value < 1000 ? rounded(value) : COMPACT.format(value)));

export const rate = ifKnown((value) => `${compact(value)}/s`);

export const bytes = ifKnown((value) => {
    const power = Math.min(4, Math.floor(Math.log2(Math.max(value, 1)) / 10));
    return `${rounded(value / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
});

/** @type {[number, string][]} */
const UNITS = [[86_400, 'd'], [3600, 'h'], [60, 'min'], [1, 's']];

export const seconds = ifKnown((value) => {
    const [size, unit] = UNITS.find(([least]) => value >= least) ?? (value === 0 ? [1, 's'] : [0.001, 'ms']);
    return `${rounded(value / size)} ${unit}`;
});

/** A duration of the API, as `1500ms` or `30s`. @param {string} text */
export const duration = (text) => seconds(Number.parseFloat(text) / (text.endsWith('ms') ? 1000 : 1));

/** @param {number} number @param {string} noun whose plural ends with an s */
export const counted = (number, noun) => `${count(number)} ${noun}${number === 1 ? '' : 's'}`;

/** Without its leading zeros. It stays text, because it can be beyond 2^53. @param {string} digits */
export const offset = (digits) => digits.replace(/^0+(?=\d)/, '');

/** @param {string} time @param {number} nowMillis */
export function relative(time, nowMillis) {
    const age = Math.round((nowMillis - Date.parse(time)) / 1000);
    return Math.abs(age) < 2 ? 'just now' : age > 0 ? `${seconds(age)} ago` : `in ${seconds(-age)}`;
}

/** As `2026-11-21 10:00:00.123`. @param {string | number} time @param {boolean} utc */
export function timestamp(time, utc) {
    const date = new Date(time);
    const shifted = new Date(date.getTime() - (utc ? 0 : date.getTimezoneOffset() * 60_000));
    return Number.isNaN(shifted.getTime()) ? String(time) : shifted.toISOString().slice(0, 23).replace('T', ' ');
}

/** The time of day, with the date unless that is today. @param {string | number} time @param {boolean} utc @param {number} nowMillis */
export function clock(time, utc, nowMillis) {
    const whole = timestamp(time, utc).slice(0, 19);
    return whole.startsWith(timestamp(nowMillis, utc).slice(0, 10)) ? whole.slice(11) : whole;
}

/** @param {string[]} names @param {number} [most] that are named */
export function listed(names, most = 3) {
    const shown = names.length > most ? [...names.slice(0, most), `${count(names.length - most)} more`] : names;
    return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

/** @param {string} text @param {number} most characters */
export const shortened = (text, most) => (text.length > most ? `${text.slice(0, most).replace(/[\ud800-\udbff]$/, '')}…` : text);

/** A message of the API as a sentence. A first word that may be a name keeps its case. @param {string} text */
export const sentence = (text) =>
    text.replace(/^[a-z](?=[a-z]* )/, (first) => first.toUpperCase()) + (/[.?!;^]$|\n/.test(text) ? '' : '.');
