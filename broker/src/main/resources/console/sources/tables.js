// The tables of a database.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {compact, count, counted, listed, sentence} from '../logic/format.js';
import {isFound} from '../logic/names.js';
import * as outcomes from '../logic/outcomes.js';
import {refusal} from '../logic/scopes.js';
import {amend} from '../shell/router.js';
import {actionForm, dialogButton, obstacleOf} from '../ui/action.js';
import {closeDialog} from '../ui/dialog.js';
import {Field, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, notice} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, keyColumns, mark, muted, nameLink, prose} from '../ui/text.js';
import {columnButtons, excludedNote} from './columns.js';
import {FullIdentity} from './old-values.js';
import {useOtherRole} from './report.js';

const LISTED = 50;

/** @type {Record<string, string>} */
const IDENTITIES = {default: 'Default', full: 'Full, with old values', index: 'Index', nothing: 'Nothing'};

/** @param {Api.Table[]} tables @param {string} search */
export const matching = (tables, search) => tables.filter(({name}) => isFound(name, search));

/**
 * @param {Api.Table[]} tables
 * @param {(table: Api.Table) => Child} name
 * @param {...import('../ui/table.js').Column<Api.Table>} more
 */
export const tableList = (tables, name, ...more) => (tables.length === 0
    ? empty('source', 'No table matches', 'Try another name.')
    : [table('Tables', tables.slice(0, LISTED), (row) => row.name, [
        {title: 'Table', kind: 'wide', cell: (row) => [name(row), excludedNote(row),
            row.problem && h('span.error', prose(sentence(row.problem)))]},
        {title: 'Key', cell: ({key}) => keyColumns(key)},
        {title: 'Replica identity', cell: (row) => IDENTITIES[row.replica_identity]},
        {title: 'Estimated rows', kind: 'number', cell: (row) => compact(row.estimated_rows)},
        ...more,
    ]), tables.length > LISTED && pager(`These are ${LISTED} of ${count(tables.length)} tables. Search to see the others.`)]);

/** @type {Component<{source: string, name: string}>} */
export const Publish = component(({source, name}) => {
    const [roleFields, role] = useOtherRole();
    return actionForm({action: actions.addTable(source, name, role), label: 'Add the table',
        done: (result) => outcomes.published(name, result)},
        h('p', 'Penstock adds it to the publication, and captures its changes from then on. For its existing rows, start a backfill.'),
        roleFields);
});

/** @type {Component<{source: Api.Source, name: string}>} */
const Backfill = component(({source, name}) => {
    const [group, setGroup] = useState('');
    const preview = useQuery(actions.previewBackfill(source.stream, name));
    const start = actions.startBackfill(source.name, name, group === '*' ? undefined : group || undefined);
    const action = group === '*'
        ? {...start, command: [...start.command, '--accept', 'shared_backfill'], body: {...start.body, accept: ['shared_backfill']}}
        : start;
    const all = Object.values(preview.data?.recipients ?? {}).flat();
    return actionForm({
        action: group === '' ? undefined : action, obstacle: obstacleOf(preview), label: 'Start the backfill',
        done: (backfill) => outcomes.backfillState(backfill, 'running'), next: () => amend({tab: 'backfills'}),
    },
    h('p', 'Each existing row becomes an event with the action read, between the live changes. '
        + 'If only one group or webhook gets the rows, they come at its pace, so that new changes do not wait behind them.'),
    loaded(preview, ({tables}) => [
        !tables.includes(name) && h('p', `The rows are in ${counted(tables.length, 'partition')}, with a backfill for each: `,
            isolated(listed(tables)), '.'),
        all.length === 0 && notice('info', 'No consumer selects these rows. A new group can begin with them.'),
        Select({
            label: 'Who gets the rows', value: group, onChange: setGroup,
            options: [['', 'Choose who needs them'], ...all.map((one) => /** @type {[string, string]} */ ([one, `Only ${one}`])),
                ['*', 'Everybody: all consumers, also later ones, and the readers of the stream']],
        }),
    ]));
});

/** @param {Api.Source} source @param {Api.Table} row */
function buttons(source, row) {
    const {name, published, problem, replica_identity: identity} = row;
    return published
        ? [identity !== 'full' && dialogButton({label: 'Old values', about: `of ${name}`, small: true},
            `Capture the old values of ${name}?`, FullIdentity({source: source.name, tables: [name], onClose: closeDialog})),
        columnButtons(source.name, row),
        dialogButton({label: 'Backfill', about: name, small: true}, `Copy the rows of ${name}?`, Backfill({source, name}))]
        : dialogButton({label: 'Add', about: name, small: true, icon: 'plus', refusal: problem ?? undefined}, `Publish ${name}?`,
            Publish({source: source.name, name}));
}

/** @type {Component<{route: Route, source: Api.Source}>} */
export const Tables = component(({route, source}) => {
    const {search = ''} = route.query;
    const refused = refusal(me(), ['view', 'admin']);
    const state = useQuery(!refused && queries.tables(source.name));
    return card({flush: true}, refused ? empty('lock', 'Your key cannot see the tables', refused) : loaded(state, ({tables, truncated}) => [
        h('div.list-head', Field({label: 'Search the tables', type: 'search', value: search, onInput: (text) => amend({search: text})}),
            muted(count(tables.filter((row) => row.published).length), truncated ? ' of the first ' : ' of ', count(tables.length),
                ' are published')),
        tableList(matching(tables, search).sort((one, other) => Number(other.published) - Number(one.published)),
            ({name, published}) => (published ? nameLink(href(['events'], {stream: source.stream, tables: name}), name) : isolated(name)),
            {title: 'State', cell: (row) =>
                mark(row.published ? {tone: 'good', word: 'Published'} : {tone: 'idle', word: 'Not published'})},
            {title: 'Actions', kind: 'buttons', cell: (row) => buttons(source, row)}),
    ]));
});
