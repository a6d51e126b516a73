// The states of consumer groups and their messages, in words.
import {count, counted, listed, offset, shortened} from './format.js';

/** A consumer that has not asked for this long counts as absent. The longest wait of a receive is a minute. */
const ABSENT_MILLIS = 90_000;

/** @type {Record<string, string>} */
const KINDS = {group: 'Pull', queue: 'Queue', pulse: 'Pulse stream', webhook: 'Webhook', sink: 'Sink', archive: 'Archive'};

/** @param {Partial<Api.Group>} group */
const kindOf = ({kind, queue, delivery}) => KINDS[kind ?? (queue ? 'queue' : delivery) ?? ''] ?? 'Pull';

/**
 * While the abilities are not known, everything is offered, and the leader refuses what it must.
 * @param {{abilities?: Api.Ability[]} | undefined} consumer a group, a sink or a type of sink @param {Api.Ability} ability
 */
export const can = (consumer, ability) => consumer?.abilities?.includes(ability) ?? true;

/** Stored dead letters must stay within reach, whatever the kind. @param {{abilities?: Api.Ability[], dead_letters?: number}} consumer */
export const showsDeadLetters = (consumer) => can(consumer, 'dead_letters') || Boolean(consumer.dead_letters);

/** The messages that wait for their first or next delivery. @param {Api.Group} group */
export const waiting = (group) => (group.backlog === undefined ? undefined : group.backlog + (group.ready ?? 0));

/**
 * A figure that follows from the backlog, unless the leader has yet to count that.
 * @param {{backlog_unknown?: boolean}} reader
 * @param {number | undefined} value
 */
export const ifCounted = (reader, value) => (reader.backlog_unknown ? undefined : value);

/** The age of the oldest message in seconds, if it is known. @param {Api.Group} group */
export const oldestAge = (group) => ifCounted(group, group.oldest_unsettled_age);

/** @param {{name: string}} group @param {Api.Alert} alert */
export const isAbout = ({name}, {subject, subject_kind: kind}) => subject === name && ['group', 'webhook', 'sink'].includes(kind);

/** @type {Record<string, string>} by the code of the alert. The figures of a group do not show these. */
const FAULTS = {
    webhook_disabled: 'Disabled', sink_disabled: 'Disabled', webhook_failing: 'Failing', sink_failing: 'Failing', sink_hanging: 'Hanging',
    sink_held: 'Held', sink_gap: 'Has a gap', sink_stale: 'Stale', sink_differs: 'Differs', messages_lost: 'Lost messages',
    group_stalled: 'Stalled', work_stalled: 'Stalled', group_finished: 'Finished',
};

/** @param {{name: string}} group @param {Api.Alert[]} alerts */
const faultOf = (group, alerts) => alerts.filter((alert) => isAbout(group, alert)).map(({code}) => FAULTS[code]).find(Boolean);

/** @param {Api.Group | undefined} group */
export const isDestination = (group) => group?.delivery === 'sink' || group?.delivery === 'webhook';

/** The first segment of the address of its page. @param {Api.Group | undefined} group */
export const sectionOf = (group) => (isDestination(group) ? 'destinations' : 'consumers');

/** A destination knows of a fault before there is an alert. @param {Api.Sink | Api.Webhook} destination @param {Api.Alert[]} [alerts] */
export function destinationStatus(destination, alerts = []) {
    const fault = faultOf(destination, alerts);
    const copy = 'copy' in destination ? destination.copy : undefined;
    /** @type {[applies: unknown, tone: Tone, word: string][]} */
    const states = [
        [destination.state === 'disabled', 'bad', 'Disabled'],
        ['held' in destination, 'bad', 'Held'],
        [fault, 'bad', fault ?? ''],
        [destination.state === 'paused', 'idle', 'Paused'],
        [destination.failing_since, 'bad', 'Failing'],
        [destination.dead_letters, 'warn', 'Dead letters'],
        [destination.state === 'finished', 'idle', 'Finished'],
        [destination.delayed, 'warn', 'Retrying'],
        [copy?.stale, 'warn', 'Stale'],
        [copy?.filling, 'info', 'Filling'],
        [destination.backlog || destination.in_flight, 'good', 'Working'],
        [copy?.partial, 'info', 'Partial'],
    ];
    const [, tone = 'good', word = 'Caught up'] = states.find(([applies]) => applies) ?? [];
    return {tone, word};
}

/** @param {Api.Group} group @param {number} nowMillis @param {Api.Alert[]} [alerts] @returns {Status} */
export function groupStatus(group, nowMillis, alerts = []) {
    const {activity} = group;
    const fault = faultOf(group, alerts);
    if (fault) {
        return {tone: 'bad', word: fault};
    }
    if (group.state === 'paused') {
        return {tone: 'idle', word: 'Paused'};
    }
    if (group.dead_letters) {
        return {tone: 'warn', word: 'Dead letters'};
    }
    if (group.state === 'finished') {
        return {tone: 'idle', word: 'Finished'};
    }
    if (group.delayed && !group.delay && !group.queue) {
        return {tone: 'warn', word: 'Retrying'};
    }
    if (group.backlog === undefined || (group.backlog_unknown && !group.in_flight)) {
        return {tone: 'idle', word: 'Unknown'};
    }
    if (!waiting(group) && !group.in_flight) {
        return group.until ? {tone: 'idle', word: 'At its end'} : {tone: 'good', word: 'Caught up'};
    }
    if (!activity || group.delivery !== 'pull' || activity.waiting_receives > 0 || group.in_flight) {
        return {tone: 'good', word: 'Working'};
    }
    const asked = activity.last_receive_at !== null && nowMillis - Date.parse(activity.last_receive_at) < ABSENT_MILLIS;
    return asked ? {tone: 'good', word: 'Working'} : {tone: 'warn', word: 'Nobody asks'};
}

/** @param {Api.Filter} filter */
export function filterText({tables = [], actions = [], where}) {
    const from = tables.length > 2 ? counted(tables.length, 'table') : listed(tables) || 'all tables';
    return `${actions.length > 0 ? `${listed(actions, 7)} of ` : ''}${from}${where ? ` where ${where}` : ''}`;
}

/** Its kind and what it gets, in one line. @param {Api.Group} group */
export const groupText = (group) => `${kindOf(group)} · ${selectionText(group)}`;

/** @param {Api.Group} group */
function selectionText(group) {
    if (group.queue) {
        return 'messages of your own';
    }
    return can(group, 'filter') ? shortened(filterText(group.filter), 100) : 'the whole stream';
}

/** @type {Record<string, Status & {meaning: string}>} */
const STATES = {
    settled: {tone: 'good', word: 'Acknowledged', meaning: 'A consumer has acknowledged it.'},
    in_flight: {tone: 'info', word: 'In flight', meaning: 'A consumer has it, and has not acknowledged it yet.'},
    ready: {tone: 'info', word: 'Ready', meaning: 'The next receive can have it.'},
    ahead: {tone: 'info', word: 'Waiting', meaning: 'The group has not read this far yet.'},
    delayed: {tone: 'warn', word: 'Delayed', meaning: 'It is delivered when its delay ends.'},
    parked: {tone: 'warn', word: 'Blocked', meaning: 'It waits for an earlier message, because the group keeps the order.'},
    dying: {tone: 'bad', word: 'Failed', meaning: 'It failed for the last time, and is about to become a dead letter.'},
    dead: {tone: 'bad', word: 'Dead letter', meaning: 'It failed too often, and comes again only if you redrive it.'},
    not_matched: {tone: 'idle', word: 'Not selected', meaning: 'The present filter of the group does not select it.'},
    before_start: {tone: 'idle', word: 'Before its start', meaning: 'The group started later. A seek delivers the event if it matches.'},
};

/** @param {string} state of a message in a group @returns {Status & {meaning: string}} */
export const messageStatus = (state) => STATES[state] ?? {tone: 'idle', word: 'Unknown', meaning: 'The search for it took too long.'};

/** @param {Api.Fate} fate @returns {Status & {meaning: string}} */
export const fateStatus = ({state, doubt}) =>
    (doubt ? {tone: 'idle', word: state === 'settled' ? 'Finished' : 'Not known', meaning: doubt} : messageStatus(state));

/** What a seek would do. @param {Api.Seek} seek */
export function seekText({events, matching, until}) {
    if (!matching) {
        return `The group will read ${counted(events, 'event')}, before its filter.`;
    }
    const about = matching.exact ? '' : 'About ';
    const {events: coming, again, skipped} = matching;
    const end = until ? ` The group ends before offset ${offset(until)}, and gets no event from there on.` : '';
    if (skipped > 0) {
        const rest = coming > 0 ? ` ${about}${counted(coming, 'event')} will still come.` : '';
        return `${about}${counted(skipped, 'event')} will be skipped, and never delivered.${rest}${end}`;
    }
    if (coming === 0 && matching.exact) {
        return `No stored event will be delivered.${end}`;
    }
    const repeated = again === 0 ? '' : again === coming ? ' again' : `, ${count(again)} of them again`;
    return `${about}${counted(coming, 'event')} will be delivered${repeated}.${end}`;
}

/** What every seek does besides. @param {Api.Group} group */
export const seekEffects = (group) => [
    'Unacknowledged messages before the new position are dropped, and all receipts become invalid.',
    can(group, 'replay') && 'A running replay is cancelled.',
    showsDeadLetters(group) && 'A dead letter whose event comes again is deleted when that message is acknowledged, is discarded or '
        + 'becomes a new dead letter. The others stay.',
].filter(Boolean).join(' ');
