// Every version of one row, and what became of each in the groups.
import {useLayoutEffect, useState} from 'preact/hooks';
import {useForm, useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {bareKey, keyText, valuesOf, withPage} from '../logic/events.js';
import {counted, listed, offset} from '../logic/format.js';
import {stringify} from '../logic/json.js';
import {commandLine, words} from '../logic/shell.js';
import {amend, go} from '../shell/router.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {Field, fieldRow, form} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, empty, loaded, PageHead, problem, searching} from '../ui/layout.js';
import {isolated, muted, nameLink, Time} from '../ui/text.js';
import {actionTag, change, contextOf, eventLink, hasContext, useTableNames, value, WithStream} from './parts.js';
import {Trace} from './trace.js';

const AT_ONCE = 25;
const COLUMNS = 12;

/** @typedef {{stream: string, table: string, rowKey: string}} Row */

/** Reads pages until it has enough versions, or has searched the whole stream. @param {Row} row */
function useHistory({stream, table, rowKey}) {
    const [found, set] = useForm({
        versions: /** @type {Api.Version[]} */ ([]), last: /** @type {Api.History | undefined} */ (undefined),
        similar: /** @type {Api.Row[]} */ ([]), columns: /** @type {string[]} */ ([]), wanted: AT_ONCE, stopped: false,
    });
    const isSearching = found.last?.next !== null && found.versions.length < found.wanted;
    const {data, error} = useQuery(isSearching && !found.stopped && queries.history(stream, table, rowKey, found.last?.next ?? undefined));
    useLayoutEffect(() => {
        if (data) {
            set({versions: withPage(found.versions, data), last: data, similar: [...found.similar, ...data.similar_keys ?? []],
                columns: found.columns.length > 0 ? found.columns : data.key_columns});
        }
    }, [data]);
    return {...found, error, isSearching, set};
}

/** @param {Api.Version} version */
function contents({event, differences = [], compared_with: basis, previous_key: previous}) {
    const isCompared = event.action === 'update' && (differences.length > 0 || basis !== 'nothing');
    const lines = isCompared
        ? differences.map((difference) => ({column: difference.column, shown: change(difference, 200)}))
        : valuesOf(event).map(([column, json]) => ({column, shown: value(json, 200)}));
    return [
        previous && h('p.hint', 'Before this update its key was ', isolated(keyText(previous)), '.'),
        event.action === 'update' && !isCompared && h('p.hint', 'No earlier version was found, so these are all its values.'),
        isCompared && basis === 'nothing' && h('p.hint', 'No earlier version was found, so other columns may have changed too.'),
        isCompared && lines.length === 0 && h('p.hint', 'No value changed.'),
        lines.length > 0 && h('dl.record',
            lines.slice(0, COLUMNS).map(({column, shown}) => h('div', h('dt', isolated(column)), h('dd', shown)))),
        lines.length > COLUMNS && h('p.hint', `The event has ${counted(lines.length - COLUMNS, 'more column')}.`),
    ];
}

/** @param {Api.Version[]} versions @param {string} chosen */
const timeline = (versions, chosen) => h('ol.timeline', versions.map((version) => {
    const {action, offset: at, metadata} = version.event;
    return h('li', {key: at, class: offset(at) === chosen ? 'chosen' : undefined},
        h('div.actions', actionTag(action), muted(Time({at: metadata.commit_timestamp})), eventLink(metadata.stream, at),
            h('button.link', {'type': 'button', 'aria-pressed': offset(at) === chosen, 'aria-label': `Trace event ${offset(at)}`,
                'onClick': () => amend({version: offset(at)})}, 'Trace')),
        hasContext(metadata) && h('p.hint', 'Context: ', contextOf(metadata, 200)),
        contents(version));
}));

/** @param {Row} row @param {Api.Scan} scan @param {Api.Row[]} similar @param {string[]} columns of the key */
const neverSeen = ({stream, table}, {earliest}, similar, columns) => card({}, empty('history', 'The stream has no event of this row', [
    'None of its events has this key', columns.length > 0 && [' in ', isolated(listed(columns))], '. ',
    'A row that has not changed since its table was published appears only after a backfill.',
    Number(earliest) > 0 && ` Retention has deleted the events before offset ${offset(earliest)}.`,
], h('div.actions',
    [...new Map(similar.map((key) => [stringify(key), key]))].slice(0, 3).map(([json, key]) =>
        nameLink(href(['history'], {stream, table, key: json}), `Did you mean ${keyText(key)}?`)),
    button({label: 'See the tables of the source', href: href(['sources', stream], {tab: 'tables'})}))));

/** @type {Component<Row & {version?: string}>} */
const Versions = component(({version, ...row}) => {
    const {versions, last, similar, columns, error, isSearching, stopped, wanted, set} = useHistory(row);
    // Spaces and quotes can belong to a text, so the key is first searched as it was typed. Truncates and gaps have no key.
    const bare = bareKey(row.rowKey);
    const triesBare = last?.next === null && bare !== '' && bare !== row.rowKey && !versions.some(({event}) => event.metadata.key);
    useLayoutEffect(() => void (triesBare && amend({key: bare})), [triesBare]);
    return loaded({data: triesBare ? undefined : last, error}, ({table, scan, next}) => {
        if (versions.length === 0 && next === null) {
            return neverSeen(row, scan, similar, columns);
        }
        const chosen = version ?? offset(versions[0]?.event.offset ?? '');
        const [end, from, earliest] = [Number(scan.end), Number(scan.from), Number(scan.earliest)];
        return h('div.columns.top',
            card({title: `${counted(versions.length, 'version')}${next === null ? '' : ' so far'}`,
                lead: [isolated(table), ', newest first.']},
                timeline(versions, chosen),
                problem(error),
                isSearching && !error && searching(end - from, end - earliest, stopped, (stop) => set({stopped: stop})),
                !isSearching && next !== null
                    && button({label: 'Search for older versions', onClick: () => set({wanted: wanted + AT_ONCE})}),
                disclosure('Show the equivalent command',
                    Code({label: 'Command line', text: commandLine(words('history', [row.table, row.rowKey], {stream: row.stream}))}))),
            chosen && h('div.sticky', Trace({stream: row.stream, event: chosen})));
    });
});

/** @type {Component<{route: Route, stream: string, choice: Child}>} */
const History = component(({route, stream, choice}) => {
    const {table = '', key = '', version} = route.query;
    const [fields, set] = useForm({table, key});
    const [searches, setSearches] = useState(0);
    useLayoutEffect(() => set({table, key}), [table, key]);
    function submit() {
        setSearches(searches + 1);
        go(href(['history'], {stream: route.query.stream, table: fields.table.trim(), key: fields.key}));
    }
    return [
        form(submit, fieldRow(choice,
            Field({label: 'Table', value: fields.table, onInput: (text) => set({table: text}), required: true, placeholder: 'orders',
                suggestions: useTableNames(stream)}),
            Field({label: 'Key', value: fields.key, onInput: (text) => set({key: text}), required: true,
                placeholder: '42, or tenant=7,id=42'}),
            button({label: 'Find the row', look: 'primary'}))),
        table && key
            ? Versions({stream, table, rowKey: key, version, key: JSON.stringify([stream, table, key, searches])})
            : card({}, empty('history', 'Why did my consumer not get row 42?',
                'Type the table and 42. You see every version of the row, and what became of it in each group, with the reason.')),
    ];
});

/** @type {Page} */
export const page = ({route}) => [
    PageHead({title: 'Row history', lead: 'Every stored version of one row, and what each group did with it.'}),
    WithStream({route, view: (stream, choice) => History({route, stream, choice})}),
];
