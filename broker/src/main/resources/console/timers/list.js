import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {haltedBySource} from '../logic/health.js';
import {refusal} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {watched} from '../shell/watch.js';
import {adminButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {isolated, mark, mono, nameLink} from '../ui/text.js';

/** @type {Record<Api.Timer['state'], Status>} */
const STATES = {
    starting: {tone: 'info', word: 'Starting'}, live: {tone: 'good', word: 'Live'},
    late: {tone: 'warn', word: 'Late'}, broken: {tone: 'bad', word: 'Broken'}, paused: {tone: 'info', word: 'Paused'},
};

/** @param {Api.Timer} timer */
export const timerStatus = (timer) => haltedBySource(timer, watched.get().cluster) ?? STATES[timer.state];

const addButton = () => adminButton({label: 'Add a timer', look: 'primary', icon: 'plus', href: '#/new-timer'});

/** @param {Api.Timer[]} all */
const list = (all) => table('Timers', all, ({name}) => name, [
    {title: 'Name', kind: 'wide', cell: (timer) => [nameLink(href(['timers', timer.name]), timer.name),
        h('span.hint', isolated(timer.where ? `${timer.table} where ${timer.where}` : timer.table))]},
    {title: 'Stream', cell: ({stream}) => stream},
    {title: 'Due', cell: ({due}) => mono(due)},
    {title: 'State', cell: (timer) => mark(timerStatus(timer))},
]);

const nothing = () => empty('timer', 'There are no timers', 'Choose a table and a column with a time, and see the next rows.', addButton());

/** @type {Page} */
export const page = component(() => {
    const refused = refusal(me(), ['view']);
    const state = useQuery(!refused && queries.timers(), {everyMillis: 2000});
    return [
        PageHead({title: 'Timers', help: 'timers', actions: Boolean(refused ?? state.data?.timers.length) && addButton(),
            lead: 'A timer sends a row when its time has come. A change of the row moves or cancels it.'}),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see timers', refused)
            : loaded(state, ({timers}) => (timers.length > 0 ? list(timers) : nothing()))),
        Alerts({about: ({subject_kind: kind}) => kind === 'timer'}),
    ];
});
