// The way from a database to the first acknowledged event.
import {store} from '../logic/store.js';
import {h} from '../ui/h.js';
import {icon} from '../ui/icons.js';
import {unseen} from '../ui/text.js';

/** @type {[title: string, meaning: string][]} */
export const STEPS = [
    ['Connect', 'Paste a connection string. Penstock checks the server, and says what it lacks.'],
    ['Choose tables', 'Tick the tables whose changes you want.'],
    ['Create a group', 'Choose what your program gets, or let Penstock write to a destination.'],
    ['Copy the code', 'Generate a key, and take working code in your language.'],
    ['Change a row', 'Watch the event arrive and be acknowledged.'],
];

/**
 * The signing secret of the webhook that was just created. It is kept only while the page that shows it is open.
 * @type {import('../logic/store.js').Store<{consumer: string, secret: string | undefined} | undefined>}
 */
export const issued = store(undefined);

/** @param {number} current from 0 on */
export const stepper = (current) => h('ol.stepper', {'aria-label': 'Steps'}, STEPS.map(([title], index) =>
    h('li', {'aria-current': index === current ? 'step' : undefined, 'class': index < current ? 'done' : undefined},
        h('span.step', index < current ? [icon('check'), unseen('Done:')] : index + 1), h('span.title', title))));
