// Places in a stream, for display. Only the node reads what people type: see queries.position.
import {offset, timestamp} from './format.js';

/** The zone in which the console shows times, and in which it therefore reads them. @param {boolean} utc */
export const zoneOf = (utc) => (utc ? 'UTC' : Intl.DateTimeFormat().resolvedOptions().timeZone);

/** @param {boolean} utc */
export const positionForms = (utc) => 'Enter an offset (4711), an LSN (0/16B3748), a time (2026-11-21 10:00, or 10:00 for today) '
    + `or an age (15m). A time without a zone is in ${zoneOf(utc)}.`;

/** As the command line and the parameter `at` take it. @param {Api.Start} start */
export function positionWord(start) {
    if (typeof start === 'string') {
        return start;
    }
    return 'lsn' in start ? start.lsn : 'time' in start ? start.time : offset('at' in start ? start.at : start.offset);
}

/** A time with its date and zone, which shows how a time of day or an age was understood. @param {string} time @param {boolean} utc */
export const zonedTime = (time, utc) => `${timestamp(time, utc).replace(/\.000$/, '')} (${zoneOf(utc)})`;
