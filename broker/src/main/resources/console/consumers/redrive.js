// The buttons that redrive or delete dead letters: one, the selected ones, or all.
import * as actions from '../api/actions.js';
import {send} from '../api/http.js';
import {counted, offset} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionButton, confirmButton} from '../ui/action.js';

/**
 * One request handles a limited number.
 * @param {string} group @param {string[] | undefined} numbers @param {{redriven: number, next: string | null}} first
 */
async function redriveRest(group, numbers, first) {
    let {redriven: sum, next} = first;
    while (next !== null) {
        const page = await send(actions.redrive(group, numbers, next));
        sum += page.redriven;
        next = page.next;
    }
    return outcomes.redriven(group, sum, numbers?.length);
}

/** @param {string} group @param {string[] | undefined} numbers @param {{dropped: number, next: string | null}} first */
async function deleteRest(group, numbers, first) {
    let {dropped: sum, next} = first;
    for (let index = 1; numbers ? index < numbers.length : next !== null; index++) {
        const page = await send(actions.deleteDeadLetters(group, numbers?.slice(index)));
        sum += page.dropped;
        next = page.next;
    }
    return outcomes.dropped(group, sum, numbers?.length);
}

/** @param {Api.Group} group @param {string[]} [numbers] at least one; without them the buttons are for all @param {() => void} [next] */
export function buttonsForMany({name, dead_letters: all = 0}, numbers, next) {
    const which = numbers ? 'selected' : 'all';
    const letters = `${counted(numbers?.length ?? all, 'dead letter')} of ${name}`;
    return [
        confirmButton({label: `Redrive ${which}`, small: true}, {
            question: `Redrive ${letters}?`,
            consequence: 'They are delivered again. Fix the cause of their failure first, or they come back here.',
            action: actions.redrive(name, numbers), done: (first) => redriveRest(name, numbers, first), next,
        }),
        confirmButton({label: `Delete ${which}`, small: true, look: 'danger'}, {
            question: `Delete ${letters}?`,
            consequence: 'They are deleted with their payloads and errors, and cannot be redriven. This cannot be undone.',
            action: actions.deleteDeadLetters(name, numbers), done: (first) => deleteRest(name, numbers, first), next,
        }),
    ];
}

/** @param {string} group @param {Api.DeadLetter} letter */
export function buttonsForOne(group, {dead_letter: number, offset: at}) {
    const about = `event ${offset(at)}`;
    return [
        actionButton({label: 'Redrive', about, small: true}, actions.redrive(group, [number]),
            ({redriven}) => outcomes.redriven(group, redriven, 1)),
        confirmButton({label: 'Delete', about, small: true, look: 'danger'}, {
            question: `Delete the dead letter of ${about} in ${group}?`,
            consequence: 'It is deleted with its payload and error, and cannot be redriven. This cannot be undone.',
            action: actions.deleteDeadLetters(group, [number]), done: ({dropped}) => outcomes.dropped(group, dropped, 1),
        }),
    ];
}
