// What the console says after an action. Each text is made from the response, because somebody else may have acted first, and because
// a request that was accepted need not have had its effect yet.
import {counted, listed, offset, sentence} from './format.js';

/** @typedef {string | {tone: Tone, text: string}} Statement a bare text reports a success */

/** For what has changed nothing, or has not had its effect yet. @param {string} text @returns {Statement} */
const note = (text) => ({tone: 'info', text});

/** @param {string} text @param {string | null} [reason] @returns {Statement} */
const warning = (text, reason) => ({tone: 'warn', text: reason ? `${text} ${sentence(reason)}` : text});

/** @param {Api.Created<{name: string}>} result @param {string} [verb] @returns {Statement} */
export const created = ({name, existed}, verb = 'created') =>
    (existed ? note(`${name} existed already, with the same settings.`) : `${name} is ${verb}.`);

/** @param {Api.Controlled} result @returns {Statement} */
export function consumerControlled({name, state, reason, ...rest}) {
    if (state === 'disabled') {
        return warning(`${name} is disabled.`, reason);
    }
    if (state === 'paused') {
        return `${name} is paused. Its events wait.`;
    }
    if (state === 'finished') {
        return note(`${name} is not paused, but it has reached its end and gets no more events.`);
    }
    return 'failing_since' in rest
        ? note(`${name} is resumed. Its next attempt shows whether the destination works.`) : `${name} is resumed.`;
}

/** @param {Api.Sink | Api.Webhook} destination @param {string} what @returns {Statement} */
export const destinationSaved = ({name, state, reason}, what) =>
    (state === 'disabled' ? warning(`The ${what} is saved, but ${name} is disabled.`, reason) : `The ${what} is saved.`);

/** @param {Api.Source} source @param {string} verb @returns {Statement} */
export function sourceStarted({name, phase, code, stop_reason: reason}, verb) {
    if (phase === 'stopped') {
        return warning(`${name} is ${verb}, but a gap has stopped it.`, reason);
    }
    return code === 'ok' ? `${name} is ${verb}, and is streaming.` : note(`${name} is ${verb}, but is not streaming yet.`);
}

/** @param {string} name @param {Api.Schema<'AcceptedGap'>} result */
export const gapAccepted = (name, {from_lsn: lsn, backfills = [], recipients}) =>
    `The gap of ${name} is accepted, and its changes continue from ${lsn}.`
    + (backfills.length > 0 ? ` ${counted(backfills.length, 'backfill')} will copy the rows.` : '')
    + (recipients?.groups.length || recipients?.webhooks.length
        ? ` They go to ${listed([...recipients.groups, ...recipients.webhooks])}.` : '');

/** @param {Api.Created<Api.Backfill>} backfill @param {Api.Backfill['state']} wanted @returns {Statement} */
export function backfillState({table, state, reason, existed}, wanted) {
    const subject = `The backfill of ${table}`;
    if (state === 'failed') {
        return warning(`${subject} has failed.`, reason);
    }
    const text = `${subject} ${existed ? `was started before, and is ${state}` : `is ${state}`}.${reason ? ` ${sentence(reason)}` : ''}`;
    return state === wanted && !existed && !reason ? text : note(text);
}

/** @param {number} done @param {number | undefined} chosen @param {string} text @returns {Statement} */
function ofDeadLetters(done, chosen, text) {
    const gone = chosen === undefined ? 0 : chosen - done;
    if (done === 0) {
        return note(`Nothing was changed, because ${chosen === 1 ? 'the dead letter was' : 'the dead letters were'} `
            + 'redriven or deleted meanwhile.');
    }
    return gone > 0 ? note(`${text} ${counted(gone, 'other')} had been redriven or deleted meanwhile.`) : text;
}

/** @param {string} group @param {number} done @param {number} [chosen] how many were named @param {string[]} [warnings] */
export function redriven(group, done, chosen, warnings) {
    const outcome = ofDeadLetters(done, chosen, `${counted(done, 'dead letter')} went back to ${group}.`);
    return warnings ? warning(typeof outcome === 'string' ? outcome : outcome.text, warnings.map(sentence).join(' ')) : outcome;
}

/** @param {string} group @param {number} done @param {number} [chosen] how many were named */
export const dropped = (group, done, chosen) =>
    ofDeadLetters(done, chosen, `${counted(done, 'dead letter')} of ${group} ${done === 1 ? 'is' : 'are'} deleted.`);

/** @param {{retried: number}} result @returns {Statement} */
export const retried = ({retried: number}) =>
    (number > 0 ? `${counted(number, 'message')} can be delivered again.` : note('No message was waiting after a failure.'));

/** @param {number} received @param {number} acknowledged @returns {Statement} */
export function consumed(received, acknowledged) {
    if (received === 0) {
        return note('No message was waiting.');
    }
    return acknowledged === received ? `This page has received and acknowledged ${counted(received, 'message')}.`
        : warning(`This page has received ${counted(received, 'message')}, but could acknowledge only ${acknowledged}.`);
}

/** @param {string} group @param {Api.Seek} seek @returns {Statement} */
export function sought(group, {to, until, events, warnings}) {
    const isAtEnd = until && events === 0;
    const text = isAtEnd ? `${group} is at its end, and gets no more events.`
        : `${group} continues at offset ${offset(to)}${until ? `, and ends before offset ${offset(until)}` : ''}.`;
    if (warnings) {
        return warning(text, warnings.map(sentence).join(' '));
    }
    return isAtEnd ? note(text) : text;
}

/** @param {string} group @param {Api.Replay} replay @returns {Statement} */
export function replayState(group, {state, events, failure, warnings}) {
    const subject = `The replay into ${group}`;
    if (warnings && state !== 'failed') {
        return warning(`${subject} ${state === 'done' ? 'has ended already' : 'is cancelled'}.`, warnings.map(sentence).join(' '));
    }
    switch (state) {
        case 'failed': return warning(`${subject} has failed.`, failure);
        case 'cancelled': return `${subject} is cancelled.`;
        case 'done': return note(`${subject} has ended already, with ${counted(events, 'event')} in its range.`);
        case 'running': return `${subject} has begun, with ${counted(events, 'event')}.`;
        default: return note(`${subject} is reading its range, and has sent nothing yet.`);
    }
}

/** @param {string} group @param {{accepted: number}} result @returns {Statement} */
export const lossAccepted = (group, {accepted}) => (accepted > 0
    ? `It is accepted that ${group} has lost at most ${counted(accepted, 'message')}.` : note(`${group} has lost no message.`));

/** @param {Api.SinkVerification} verification @returns {Statement} */
export function verificationState({running, last}) {
    const run = running ?? last;
    if (!run) {
        return note('No verification is running.');
    }
    const subject = `The ${run.repair ? 'repair' : 'verification'}`;
    switch (run.state) {
        case 'running': return `${subject} is running.`;
        case 'canceled': return `${subject} is canceled.`;
        case 'equal': return note(`${subject} has ended already, and the copy was equal.`);
        case 'different': return warning(`${subject} has ended already, and the copy differs.`);
        default: return warning(`${subject} has ended already, and could not compare everything.`);
    }
}

/** @param {Api.Timer} timer @param {string} verb @returns {Statement} */
export function timerState({name, state, problem}, verb) {
    if (state === 'broken') {
        return warning(`${name} is ${verb}, but it cannot fire.`, problem);
    }
    return state === 'paused' ? `${name} is paused.` : `${name} is ${verb}.`;
}

/** A decision covers the rows that were held when it arrived, which may be none. @param {Api.Timer} timer @returns {Statement} */
export function heldRowsReleased({name, state, problem}) {
    const text = `The rows that ${name} still held are released`;
    if (state === 'broken') {
        return warning(`${text}, but it cannot fire.`, problem);
    }
    return state === 'paused' ? note(`${text}. They fire when you resume it.`) : `${text}, and fire if they still match.`;
}

/** @param {Api.Documents} documents @param {string} text that says what was stored @returns {Statement} */
export function documentsState({state, problem}, text) {
    if (state === 'broken' || state === 'waiting') {
        return warning(`${text} The documents are ${state}.`, problem);
    }
    return state === 'building' ? `${text} The documents are being built.` : text;
}

/** @param {string} table @param {{applied: string[]}} result @returns {Statement} */
export const published = (table, {applied}) => (applied.length > 0
    ? `${table} is published.` : `The source stores ${table}, which was published already.`);

/** @param {string} table @param {string} column @returns {Statement} */
export const excluded = (table, column) => `The source stores no further value of ${column} of ${table}.`;

/** @type {typeof excluded} */
export const included = (table, column) => `The source stores ${column} of ${table} from now on.`;

/** @param {string[]} tables @param {Api.FullIdentity} result @returns {Statement} */
export const oldValuesSet = (tables, {statements}) => (statements.length > 0
    ? `New changes of ${listed(tables)} have their old values.` : note(`The changes of ${listed(tables)} had their old values already.`));

/** @param {string} id of the node that was to lead @param {Api.Schema<'Members'>} result @returns {Statement} */
export function leadershipMoved(id, {state, leader}) {
    if (state !== 'done') {
        return note(`The transfer to ${id} is under way.`);
    }
    return leader === id ? `${id} has taken over.` : warning(`The transfer has ended, but ${leader ?? 'no node'} leads.`);
}
