// The retention of a stream, as the fields of a form and in words.
import {bytes, duration, listed} from './format.js';

/** @typedef {{share: string, time: string, size: string, hold: string}} Fields */

/** @type {[string, number][]} */
const TIMES = [['d', 86_400_000], ['h', 3_600_000], ['m', 60_000], ['s', 1000], ['ms', 1]];

/** @type {[string, number][]} */
const SIZES = [['GiB', 2 ** 30], ['MiB', 2 ** 20], ['KiB', 2 ** 10], ['B', 1]];

/** Without a limit of its own, a stream holds twice its size for groups, and at least this. */
const LEAST_HOLD_BYTES = 10 * 2 ** 30;

/** Uses the largest unit that needs no rounding, so that saving does not change it. @param {number} value @param {typeof SIZES} units */
function exact(value, units) {
    const [unit, size] = units.find(([, one]) => value % one === 0) ?? ['', 1];
    return value > 0 ? `${value / size}${unit}` : '';
}

/** A duration such as `24h`, or 0 for any other form. @param {string} text */
export function millisOf(text) {
    const [, number, unit] = /^([\d.]+)([a-z]+)$/.exec(text) ?? [];
    return Number(number) * (TIMES.find(([name]) => name === unit)?.[1] ?? 0) || 0;
}

/** @param {Partial<Api.Stream['retention']>} retention @returns {Fields} */
export function fieldsOf(retention) {
    const {time = '0s', bytes: size = 0, hold_bytes: hold = 0, disk_share: share} = retention ?? {};
    return {
        share: String(share ?? ''),
        time: exact(Math.round(Number.parseFloat(time) * (time.endsWith('ms') ? 1 : 1000)), TIMES),
        size: exact(size, SIZES),
        hold: hold === Math.max(2 * size, LEAST_HOLD_BYTES) ? '' : exact(hold, SIZES),
    };
}

/** Null keeps all events. @param {Fields} fields @returns {Api.Retention | null} */
export function retentionOf(fields) {
    const [share, time, size, hold] = [fields.share, fields.time, fields.size, fields.hold].map((text) => text.replaceAll(' ', ''));
    return share || time || size
        ? {
            ...(share && {disk_share: Number(share)}), ...(time && {time}), ...(size && {bytes: size}),
            ...((time || size) && hold && {hold_bytes: hold}),
        }
        : null;
}

/** @param {Api.Stream['retention']} retention */
export function retentionText(retention) {
    const {time, bytes: size, disk_share: share} = retention ?? {};
    const limits = [time && duration(time), size && bytes(size), share && `${share} % of the disk`].flatMap((limit) => limit || []);
    return limits.length > 0 ? `limited to ${listed(limits)}` : 'keeps all events';
}

/** Names the events that are deleted even if they are not acknowledged; empty if there are none. @param {Api.Retention | null} retention */
export const deletedBy = (retention) =>
    [retention?.time && `older than ${retention.time}`, retention?.bytes && `beyond the newest ${retention.bytes}`]
        .filter(Boolean).join(' or ');
