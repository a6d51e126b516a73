// One timer, with its next rows.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import {ApiError, send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {checks} from '../documents/preview.js';
import {href} from '../logic/address.js';
import {readersText} from '../logic/documents.js';
import {counted, seconds} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {allows} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {go} from '../shell/router.js';
import {actionButton, adminButton, confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, loaded, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {badge, isolated, mono, nameLink, Time} from '../ui/text.js';
import {timerStatus} from './list.js';

/** @param {Api.Timer} timer */
const buttons = ({name, stream, firings, state, readers}) => [
    adminButton({label: 'Create a group', look: 'primary', href: href(['new-consumer'], {stream, table: firings})}),
    state === 'paused'
        ? actionButton({label: 'Resume'}, actions.controlTimer(name, 'resume'), (timer) => outcomes.timerState(timer, 'resumed'))
        : actionButton({label: 'Pause'}, actions.controlTimer(name, 'pause'), (timer) => outcomes.timerState(timer, 'paused')),
    confirmButton({label: 'Delete', look: 'danger'}, {
        question: `Delete ${name}?`, consequence: `No more rows fire. ${readersText(readers)} The stored firings stay in the stream.`,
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
    ['Limit for overdue rows', timer.max_overdue || 'None'],
    timer.max_overdue !== '' && ['Late rows', timer.late_rows === 'skip' ? 'Skipped' : 'Held back'],
    timer.with.length > 0 && ['Joined tables', timer.with.map((entry) => h('div', mono(entry)))],
    ['Lag', seconds(timer.lag_seconds)],
]));

/** A decision applies to all held rows, so more of them need a new question. @param {string} name @param {number} shown */
const noMoreHeld = (name, shown) => async () => {
    const {held} = await send(queries.timer(name));
    if (held > shown) {
        throw new ApiError(409, 'CONSOLE',
            `nothing was done, because the timer now holds back ${counted(held, 'row')}. Close this dialog, and decide again`);
    }
};

/** @param {Api.Timer} timer */
const heldRows = ({name, held, held_keys: keys}) => held > 0 && card({title: `${counted(held, 'row')} held back`},
    keys && facts([['The first keys', keys.map((key) => h('div', mono(key)))]]),
    h('div.actions', confirmButton({label: 'Fire the rows'}, {
        question: `Fire ${counted(held, 'row')}?`, consequence: 'The readers get each held row that still matches, however old it is.',
        action: actions.controlTimer(name, 'fire'), done: outcomes.heldRowsReleased, guard: noMoreHeld(name, held),
    }), confirmButton({label: 'Dismiss the rows', look: 'danger'}, {
        question: `Dismiss ${counted(held, 'row')}?`, consequence: 'The held rows never fire for their present times.',
        action: actions.controlTimer(name, 'dismiss'), done: (timer) => `The rows that ${timer.name} still held are dismissed.`,
        guard: noMoreHeld(name, held),
    })));

/** @param {Api.TimerCheck['next'][number]} row */
const keyOf = ({key}) => Object.entries(key).map(([column, value]) => `${column}=${value}`).join(', ');

/** @param {Api.TimerCheck} check */
export const nextRows = ({next}) => (next.length === 0 ? empty('timer', 'No rows to show', 'A row is listed here until it is due.')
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
            status: state.data && badge(timerStatus(state.data)), actions: state.data && buttons(state.data)}),
        Alerts({about: ({subject, subject_kind: kind}) => kind === 'timer' && subject === name}),
        loaded(state, (timer) => [heldRows(timer), summary(timer), checks(check.data),
            mayCheck && card({title: 'Next rows', flush: true}, loaded(check, nextRows))]),
    ];
});
