// The tables of a stream, and the columns and migrations of each.
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {count, counted, listed, offset} from '../logic/format.js';
import {amend} from '../shell/router.js';
import {Field} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, notice, PageHead} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, keyColumns, mark, mono, muted, nameLink, Time} from '../ui/text.js';
import {WithStream} from './parts.js';

const LIVE = {everyMillis: 5000};

/** @param {Api.TableDescription} version */
function stateOf({dropped, columns}) {
    const doubts = columns.filter((column) => column.may_be.length > 0).length;
    return dropped
        ? mark({tone: 'idle', word: 'Dropped'})
        : doubts > 0 && mark({tone: 'warn', word: `${counted(doubts, 'column')} in doubt`});
}

/** @param {Route} route @param {string | number | null} next */
const pages = ({segments, query}, next) => (next !== null || 'cursor' in query) && pager('',
    'cursor' in query && ['First', href(segments, {...query, cursor: undefined})],
    next !== null && ['Next', href(segments, {...query, cursor: next})]);

/** @param {string} stream @param {Api.TableDescription[]} tables */
const tableList = (stream, tables) => table('Tables', tables, ({name}) => name, [
    {title: 'Table', kind: 'wide', cell: (row) => [nameLink(href(['tables'], {stream, table: row.name}), row.name), ' ', stateOf(row)]},
    {title: 'Key', cell: ({key}) => keyColumns(key)},
    {title: 'Columns', kind: 'number', cell: ({columns}) => count(columns.length)},
    {title: 'Newest version', cell: (row) => Time({at: row.stored_at})},
]);

/** @type {Component<{route: Route, stream: string, choice: Child}>} */
const Tables = component(({route, stream, choice}) => {
    const {search = '', cursor} = route.query;
    const state = useQuery(queries.streamTables(stream, search.trim(), cursor), {...LIVE, keep: true});
    return card({flush: true},
        h('div.list-head', choice,
            Field({label: 'Search the tables', type: 'search', value: search,
                onInput: (text) => amend({search: text, cursor: undefined})})),
        loaded(state, ({tables, next}) => (tables.length === 0
            ? empty('table', 'No table was found', search ? 'Try another name.' : 'The source has not described a table yet.')
            : [tableList(stream, tables), pages(route, next)])));
});

/** @param {Api.TableDescription} version */
const columnList = ({columns, key}) => table('Columns', columns, ({name}) => name, [
    {title: 'Column', kind: 'wide', cell: ({name, may_be: doubts}) =>
        [isolated(name), doubts.length > 0 && h('p.hint', 'It may be the earlier ', isolated(doubts.join(' or ')), '.')]},
    {title: 'Type', cell: ({type, labels}) => h('span', {title: labels.join(', ')}, mono(type))},
    {title: 'Constraint', cell: ({name, nullable}) => (key.includes(name) ? 'Key' : !nullable && 'Not null')},
]);

/** @param {Api.TableDescription[]} versions */
const timeline = (versions) => h('ol.timeline', versions.map(({version, stored_at: at, offset: from, changes, columns}) =>
    h('li', {key: version},
        h('div.actions', h('strong', `Version ${version}`), muted(Time({at})), muted(`from offset ${offset(from)}`)),
        changes.map(({kind, text}) => (kind === 'column_in_doubt' ? notice('warn', isolated(text)) : h('p', isolated(text)))),
        changes.length === 0 && h('p.hint', 'Its columns are ', isolated(listed(columns.map(({name}) => name))), '.'))));

/** @type {Component<{route: Route, stream: string, name: string}>} */
const History = component(({route, stream, name}) =>
    loaded(useQuery(queries.tableHistory(stream, name, route.query.cursor), LIVE), ({table: now, versions, next}) => h('div.columns.top',
        card({title: 'Columns', flush: true, actions: stateOf(now),
            lead: [isolated(now.name), ` has the replica identity ${now.replica_identity}.`]}, columnList(now)),
        card({title: 'Versions', lead: 'The newest is first.'}, timeline(versions), pages(route, next)))));

/** @type {Page} */
export const page = ({route}) => {
    const {table: name, stream: named} = route.query;
    return [
        PageHead(name
            ? {title: name, parent: ['Table history', href(['tables'], {stream: named})], help: 'migrations'}
            : {title: 'Table history', lead: 'The columns of each table, and how migrations have changed them.', help: 'migrations'}),
        WithStream({route, forView: true,
            view: (stream, choice) => (name ? History({route, stream, name}) : Tables({route, stream, choice}))}),
    ];
};
