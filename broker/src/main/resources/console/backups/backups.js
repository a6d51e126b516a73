// The scheduled backups, as the leader sees them.
import * as actions from '../api/actions.js';
import {useQuery, useStore} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {bytes, count, UNKNOWN} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {commandLine, words} from '../logic/shell.js';
import {Alerts} from '../overview/alerts.js';
import {watched} from '../shell/watch.js';
import {confirmButton} from '../ui/action.js';
import {Code} from '../ui/code.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, loaded, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {badge, isolated, mark, mono, prose, Time} from '../ui/text.js';

const EXAMPLE = 'backup:\n  target: /mnt/backups\n  interval: 1h\n  keep: 24\n  no_gap: true';

/** @param {Api.Alert} alert */
const isOfBackups = ({code}) => code.startsWith('backup_');

/** @param {Api.Alert} alert */
const isPause = ({code}) => code === 'cluster_paused';

/** @param {Api.Backups} backups @param {Api.Alert[]} alerts @returns {Status} */
function stateOf({target, obstacle, failure, newest}, alerts) {
    if (target === null) {
        return {tone: 'idle', word: 'Not scheduled'};
    }
    if (alerts.some(isPause)) {
        return {tone: 'idle', word: 'Paused'};
    }
    if (obstacle) {
        return {tone: 'bad', word: 'Stopped'};
    }
    if (failure || alerts.some(isOfBackups)) {
        return {tone: 'warn', word: failure ? 'Failing' : 'Behind'};
    }
    return newest ? {tone: 'good', word: 'Up to date'} : {tone: 'info', word: 'No backup yet'};
}

const startOver = () => confirmButton({label: 'Start over'}, {
    question: 'Continue without the earlier backups?',
    consequence: 'The leader makes backups again and the slots advance, so a restore of an earlier backup will have a gap. '
        + 'No backup of another history is deleted.',
    action: actions.startBackupsOver(), done: ({changed}) => (changed ? 'The backups start over.' : 'The backups had continued already.'),
});

const setupCard = () => card({title: 'No backups are scheduled', lead: 'If all nodes are lost, only a backup brings their data back.'},
    h('div.stack',
        h('p', prose('Add this to the configuration of every node, and restart the nodes one after the other. The target is a '
            + 'directory that all nodes share, or a bucket. With `no_gap`, Postgres keeps the changes that no backup has yet.')),
        Code({label: 'Configuration', text: EXAMPLE}),
        h('p', 'A single backup needs no restart:'),
        Code({label: 'Command line', text: commandLine(words('backup create', ['/mnt/backups']))})));

/** @param {Api.Backups} backups @param {string} target */
const scheduleCard = ({newest_at: at, no_gap: noGap, history}, target) => card({title: 'Schedule'}, facts([
    ['Target', mono(target)],
    ['Newest backup', at ? Time({at, ago: true}) : 'None'],
    ['Changes since then', prose(noGap ? 'Postgres keeps them, because `no_gap` is set.' : 'A restore lacks them without `no_gap`.')],
    ['History of this cluster', history ? mono(history) : UNKNOWN],
]));

/** @param {Api.Backups} backups */
const slotsCard = ({sources}) => sources.length > 0 && card({title: 'WAL that waits for a backup', flush: true},
    table('Slots', sources, ({name}) => name, [
        {title: 'Source', cell: ({name}) => h('strong', isolated(name))},
        {title: 'After a restore', cell: ({covered}) => mark(covered ? {tone: 'good', word: 'No gap'} : {tone: 'warn', word: 'Gap'})},
        {title: 'Held for a backup', kind: 'number', cell: (slot) => bytes(slot.held_wal_bytes)},
        {title: 'Retained by the slot', kind: 'number', cell: (slot) => bytes(slot.retained_wal_bytes)},
    ]));

/** @param {Api.Backup} backup */
const historyCell = ({own, history}) =>
    [own ? 'This history' : mark({tone: 'info', word: 'Another history'}), history && h('span.hint', history.slice(0, 8))];

/** @param {Api.Backup[]} backups */
const listCard = (backups) => card({title: 'In the target', lead: 'Backups share their files, so their sizes do not add up.', flush: true},
    backups.length === 0
        ? empty('backup', 'The leader has found no backup of this cluster', 'A backup appears here when it is complete.')
        : table('Backups', [...backups].reverse(), ({name}) => name, [
            {title: 'Backup', cell: ({name, early}) => [mono(name), early && h('span.hint', 'Early, and kept until the next one')]},
            {title: 'Created', cell: (backup) => Time({at: backup.created_at})},
            {title: 'History', cell: historyCell},
            {title: 'Events', kind: 'number', cell: (backup) => count(backup.events)},
            {title: 'Size', kind: 'number', cell: (backup) => bytes(backup.bytes)},
        ]));

/** @param {Api.Backups} status */
const cards = (status) => (status.target === null ? setupCard()
    : [Alerts({about: (alert) => isOfBackups(alert) || isPause(alert)}),
        scheduleCard(status, status.target), slotsCard(status), status.backups && listCard(status.backups)]);

/** @type {Page} */
export const page = component(() => {
    const refused = refusal(me(), ['view', 'monitor']);
    const state = useQuery(!refused && queries.backups(), {everyMillis: 2000});
    const {alerts = []} = useStore(watched);
    return [
        PageHead({title: 'Backups', help: 'backups', status: state.data && badge(stateOf(state.data, alerts)),
            actions: state.data?.obstacle && startOver()}),
        refused ? card({}, empty('lock', 'Your key cannot see the backups', refused)) : loaded(state, cards),
    ];
});
