// One timer, with its next rows.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {checks} from '../documents/preview.js';
import {href} from '../logic/address.js';
import {seconds} from '../logic/format.js';
import {allows} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {go} from '../shell/router.js';
import {adminButton, confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, loaded, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {badge, isolated, mono, nameLink, Time} from '../ui/text.js';
import {STATES} from './list.js';

/** @param {Api.Timer} timer */
const buttons = ({name, stream, firings}) => [
    adminButton({label: 'Create a group', look: 'primary', href: href(['new-consumer'], {stream, table: firings})}),
    confirmButton({label: 'Delete', look: 'danger'}, {
        question: `Delete ${name}?`, consequence: 'No more rows fire. The stored firings stay in the stream.',
        action: actions.deleteTimer(name), done: () => `${name} is deleted.`, next: () => go(href(['timers'])),
    }),
];

/** @param {Api.Timer} timer */
const summary = (timer) => card({title: 'Definition'}, facts([
    ['Firings', nameLink(href(['events'], {stream: timer.stream, tables: timer.firings}), timer.firings)],
    ['Table', isolated(timer.table)],
    timer.where !== '' && ['Condition', mono(timer.where)],
    ['Due', mono(timer.due)],
    ['Time zone', timer.time_zone],
    timer.with.length > 0 && ['Joined tables', timer.with.map((entry) => h('div', mono(entry)))],
    ['Lag', seconds(timer.lag_seconds)],
]));

/** @param {Api.TimerCheck['next'][number]} row */
const keyOf = ({key}) => Object.entries(key).map(([column, value]) => `${column}=${value}`).join(', ');

/** @param {Api.TimerCheck} check */
const nextRows = ({next}) => (next.length === 0 ? empty('timer', 'No rows to show', 'A row is listed here until it is due.')
    : table('Next rows', next, keyOf, [
        {title: 'Row', kind: 'wide', cell: (row) => mono(keyOf(row))},
        {title: 'Due', cell: (row) => Time({at: row.due_at})},
    ]));

/** @type {Page} */
export const page = component(({route}) => {
    const name = route.segments[1] ?? '';
    const state = useQuery(queries.timer(name), {everyMillis: 2000});
    const mayCheck = allows(me().scopes, 'admin');
    const check = useQuery(mayCheck && queries.timerCheck(name), {everyMillis: 10_000});
    return [
        PageHead({title: name, parent: ['Timers', '#/timers'], help: 'timers',
            status: state.data && badge(STATES[state.data.state]), actions: state.data && buttons(state.data)}),
        Alerts({about: ({subject, subject_kind: kind}) => kind === 'timer' && subject === name}),
        loaded(state, (timer) => [summary(timer), checks(check.data),
            mayCheck && card({title: 'Next rows', flush: true}, loaded(check, nextRows))]),
    ];
});
