// A place in a stream as people type it: an offset, an LSN, a time, or a duration before now.

/** @type {Record<string, number>} */
const UNIT_MILLIS = {s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000};

/** A date, a time up to its milliseconds, its microseconds, and a zone. */
const TIME = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d(?::\d\d(?:\.\d{1,3})?)?)((?<=\.\d{3})\d{1,3})? ?(Z|UTC|[+-]\d\d(?::?\d\d)?)?)?$/;

const AGE = /^-?(\d{1,5}) ?([smhd])(?:in)?(?: ago)?$/;

/** An age is counted back from the clock of Postgres, which gives the commit times. @param {string} typed */
export const isAge = (typed) => AGE.test(typed.trim());

/** @param {boolean} utc */
export const positionForms = (utc) => 'Enter an offset (4711), an LSN (0/16B3748), a time (2026-11-21 10:00) or an age (15m). '
    + `A time without a zone is in ${utc ? 'UTC' : Intl.DateTimeFormat().resolvedOptions().timeZone}.`;

/**
 * @param {string} typed
 * @param {boolean} utc whether a time without a zone is in UTC, and not in the browser's zone
 * @param {number} nowMillis
 * @returns {Api.Position | undefined}
 */
export function positionOf(typed, utc, nowMillis) {
    const text = typed.trim();
    if (/^\d{1,18}$/.test(text)) {
        return {at: text};
    }
    if (/^[\da-f]{1,8}\/[\da-f]{1,8}$/i.test(text)) {
        return {lsn: text.toUpperCase()};
    }
    const [, amount, unit = ''] = AGE.exec(text) ?? [];
    if (amount) {
        return {time: new Date(nowMillis - Number(amount) * (UNIT_MILLIS[unit] ?? 0)).toISOString()};
    }
    const [, day, time = '00:00', micros = '', zone = utc ? 'Z' : ''] = TIME.exec(text) ?? [];
    const offset = zone === 'UTC' ? 'Z' : zone.replace(/^([+-]\d\d):?(\d\d)?$/, (_, hours, minutes = '00') => `${hours}:${minutes}`);
    const millis = day ? Date.parse(`${day}T${time}${offset}`) : NaN;
    return Number.isNaN(millis) ? undefined : {time: new Date(millis).toISOString().replace('Z', `${micros}Z`)};
}

/** As the command line takes it. @param {Api.Start} start */
export function positionWord(start) {
    if (typeof start === 'string') {
        return start;
    }
    return 'lsn' in start ? `@lsn:${start.lsn}` : 'time' in start ? start.time : start.at;
}
