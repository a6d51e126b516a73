// The buttons that redrive or delete dead letters: one, the selected ones, or all.
import * as actions from '../api/actions.js';
import {ApiError, send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {counted, offset} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionButton, confirmButton, preparedButton} from '../ui/action.js';

/** @typedef {import('../api/actions.js').Letters} Letters */

/**
 * One request handles a limited number. The warnings of the last one cover all.
 * @param {string} group @param {Letters} letters @param {import('../api/actions.js').Redriven} first
 */
async function redriveRest(group, letters, first) {
    let page = first;
    let sum = first.redriven;
    while (page.next !== null) {
        page = await send(actions.redrive(group, letters, page));
        sum += page.redriven;
    }
    return outcomes.redriven(group, sum, letters.numbers?.length, page.warnings);
}

/** @param {string} group @param {Letters} letters @param {{dropped: number, next: string | null}} first */
async function deleteRest(group, letters, first) {
    const {numbers} = letters;
    let {dropped: sum, next} = first;
    for (let index = 1; numbers ? index < numbers.length : next !== null; index++) {
        const page = await send(actions.deleteDeadLetters(group, numbers ? {numbers: numbers.slice(index)} : letters, next ?? undefined));
        sum += page.dropped;
        next = page.next;
    }
    return outcomes.dropped(group, sum, numbers?.length);
}

/** @typedef {(group: string, letters: Letters, count: number) => import('../ui/action.js').Confirmation<any>} Question */

/** @type {Question} */
const askToRedrive = (group, letters, count) => ({
    question: `Redrive ${counted(count, 'dead letter')} of ${group}?`,
    consequence: 'They are delivered again. Fix the cause of their failure first, or they come back here.',
    action: actions.redrive(group, letters), done: (first) => redriveRest(group, letters, first),
});

/** @type {Question} */
const askToDelete = (group, letters, count) => ({
    question: `Delete ${counted(count, 'dead letter')} of ${group}?`,
    consequence: 'They are deleted with their payloads and errors, and cannot be redriven. This cannot be undone.',
    action: actions.deleteDeadLetters(group, letters), done: (first) => deleteRest(group, letters, first),
});

/** Those that die while the dialog is open are spared. @param {string} group @param {Question} ask */
async function askAboutAll(group, ask) {
    const {total = 0, last_died_at: diedUntil} = await send(queries.deadLetterTotal(group));
    if (diedUntil === undefined) {
        throw new ApiError(404, 'NOT_FOUND', `there are no dead letters in ${group} any more`);
    }
    return ask(group, {diedUntil}, total);
}

/** @param {Api.Group} group @param {string[]} [numbers] at least one; without them the buttons are for all @param {() => void} [next] */
export function buttonsForMany({name}, numbers, next) {
    /** @param {import('../ui/button.js').Button} props @param {Question} ask */
    const one = (props, ask) => (numbers
        ? confirmButton({...props, label: `${props.label} selected`}, {...ask(name, {numbers}, numbers.length), next})
        : preparedButton({...props, label: `${props.label} all`}, () => askAboutAll(name, ask)));
    return [one({label: 'Redrive', small: true}, askToRedrive), one({label: 'Delete', small: true, look: 'danger'}, askToDelete)];
}

/** @param {string} group @param {Api.DeadLetter} letter */
export function buttonsForOne(group, {dead_letter: number, offset: at}) {
    const about = `event ${offset(at)}`;
    return [
        actionButton({label: 'Redrive', about, small: true}, actions.redrive(group, {numbers: [number]}),
            ({redriven, warnings}) => outcomes.redriven(group, redriven, 1, warnings)),
        confirmButton({label: 'Delete', about, small: true, look: 'danger'}, {
            question: `Delete the dead letter of ${about} in ${group}?`,
            consequence: 'It is deleted with its payload and error, and cannot be redriven. This cannot be undone.',
            action: actions.deleteDeadLetters(group, {numbers: [number]}), done: ({dropped}) => outcomes.dropped(group, dropped, 1),
        }),
    ];
}
