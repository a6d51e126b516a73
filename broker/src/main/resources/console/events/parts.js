// How an event looks, in a list and on its own.
import {useQuery, useSettled} from '../api/hooks.js';
import {download} from '../api/http.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {differencesOf, keyText, plain, tableOf, valuesOf} from '../logic/events.js';
import {bytes, listed, offset, shortened} from '../logic/format.js';
import {allows, refusal} from '../logic/scopes.js';
import {go} from '../shell/router.js';
import {adminButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, notice, problem} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {table} from '../ui/table.js';
import {isolated, muted, Time, unseen} from '../ui/text.js';

const COLUMNS_IN_A_LINE = 6;
const VALUE_CHARACTERS = 2000;

/** @param {string} stream @param {string} at */
export const eventHref = (stream, at) => href(['events', stream, offset(at)]);

/** @param {string} stream @param {string} at */
export const eventLink = (stream, at) => h('a.offset', {href: eventHref(stream, at)}, unseen('Event '), offset(at));

/** @param {string} action */
export const actionTag = (action) => h('span.action', {class: action}, action);

/** The text "null" and the empty text are quoted, so that they differ from NULL. @param {Api.Json | undefined} json @param {number} most */
export const value = (json, most) => (json == null
    ? h('span.null', 'null')
    : isolated(json === '' || json === 'null' ? `"${json}"` : shortened(plain(json), most)));

/** @param {Api.Difference} difference @param {number} most characters of each value */
export const change = (difference, most) => [
    'old' in difference && [h('del', unseen('from '), value(difference.old, most)), h('span.muted', {'aria-hidden': true}, ' → ')],
    h('ins', unseen(' to '), value(difference.new, most)),
];

/**
 * One line: the difference of an update, else the first values. Beside a changed key, others may have changed unseen.
 * @param {Api.Event} event
 */
export function gist(event) {
    const differences = differencesOf(event);
    const values = differences.every(({column}) => Object.hasOwn(event.metadata.key ?? {}, column)) ? valuesOf(event) : [];
    const pairs = [
        ...differences.slice(0, COLUMNS_IN_A_LINE).map((difference) => ({column: difference.column, shown: change(difference, 40)})),
        ...values.slice(0, COLUMNS_IN_A_LINE).map(([column, json]) => ({column, shown: value(json, 40)})),
    ].slice(0, COLUMNS_IN_A_LINE);
    return h('span.gist',
        event.cut && h('span.chip', bytes(event.cut.bytes)),
        event.filter_error && h('span.chip', {title: event.filter_error}, 'The filter failed'),
        pairs.map(({column, shown}) => h('span', muted(isolated(column)), ' ', shown)));
}

/** @param {Api.Event} event */
export const rowName = (event) =>
    h('span.row-name', isolated(shortened(tableOf(event), 70)), ' ', h('strong', isolated(shortened(keyText(event.metadata.key), 40))));

/** @param {string} label @param {Api.Event[]} events @param {...import('../ui/table.js').Column<Api.Event>} more */
export const eventTable = (label, events, ...more) => h('div.events', table(label, events, (event) => event.offset, [
    {title: 'Offset', cell: (event) => eventLink(event.metadata.stream, event.offset)},
    {title: 'Committed', cell: (event) => muted(Time({at: event.metadata.commit_timestamp}))},
    {title: 'Action', cell: (event) => actionTag(event.action)},
    {title: 'Row', cell: rowName},
    {title: 'Values', kind: 'wide', cell: gist},
    ...more,
]));

/** All columns of a row, with the changed ones as differences. @param {Api.Event} event @param {Api.Difference[]} differences */
export function record(event, differences) {
    const changed = new Map(differences.map((difference) => [difference.column, difference]));
    return h('dl.record',
        Object.entries(event.record ?? {}).map(([column, json]) => {
            const difference = changed.get(column);
            return h('div', {class: difference && 'changed'}, h('dt', isolated(column)),
                h('dd', difference ? change(difference, VALUE_CHARACTERS) : value(json, VALUE_CHARACTERS)));
        }),
        event.unchanged.filter((column) => !Object.hasOwn(event.record ?? {}, column))
            .map((column) => h('div', h('dt', isolated(column)), h('dd', muted('a large value that did not change')))),
        Object.entries(event.metadata.omitted?.record ?? {}).map(([column, size]) =>
            h('div', h('dt', isolated(column)), h('dd', muted(`a value of ${bytes(size)}, which is too large for an event`)))));
}

/** @type {Component<{whole: Api.Query<unknown>, name: string}>} */
export const Download = component(({whole, name}) => {
    const {busy, error, run} = useRunner();
    return [button({label: 'Download', small: true, busy, onClick: () => run(() => download(whole, name))}), problem(error)];
});

/** @param {Api.Event} event @param {Child} downloadButton */
export const cutNotice = ({cut}, downloadButton) => cut && notice('info',
    h('p', `This event has ${bytes(cut.bytes)}, so you see only the beginning of `, isolated(listed(cut.columns)), '.'),
    h('div.actions', downloadButton));

/**
 * Finds the stream of a page: the one in its address, else the first that the key may read.
 * A page that shows no rows sets `forView`, which lets in the scope view. Choosing another stream drops the
 * parameters of the address, such as an offset, except for those in `kept`.
 * @type {Component<{route: Route, forView?: boolean, kept?: QueryValues, view: (stream: string, choice: Child) => Child}>}
 */
export const WithStream = component(({route, forView, kept, view}) => {
    const refused = refusal(me(), forView ? ['view', 'read'] : ['read']);
    const state = useQuery(!refused && queries.streams());
    if (refused) {
        return card({}, empty('lock', `Your key cannot see ${forView ? 'the tables' : 'the contents of rows'}`, refused));
    }
    return loaded(state, ({streams}) => {
        const names = streams.map(({name}) => name)
            .filter((name) => allows(me().scopes, 'read', name) || (forView && allows(me().scopes, 'view')));
        const stream = route.query.stream ?? names.find((name) => name === 'main') ?? names[0];
        if (stream === undefined) {
            return card({}, empty('source', 'There are no events yet', 'Once a database is connected, each change of a row appears here.',
                adminButton({label: 'Connect a database', look: 'primary', href: '#/connect'})));
        }
        return view(stream, names.length > 1 && Select({label: 'Stream', value: stream, options: names.map((name) => [name, name]),
            onChange: (name) => go(href(route.segments, {...kept, stream: name}))}));
    });
});

/**
 * The published tables, to suggest in a field. A key that may not list them gets none. A new source creates its publication a
 * moment after it was added, so this asks until there are some.
 * @param {string} stream
 */
export const useTables = (stream) => published(useQuery(allows(me().scopes, 'view') && queries.tables(stream),
    {everyMillis: (data, error) => (published(data)?.length || error?.status === 404 ? undefined : 2000)}).data);

/** @param {Api.Tables | undefined} data */
const published = (data) => data?.tables.filter((other) => other.published);

/** @param {string} stream */
export function useDerivedTables(stream) {
    const mayView = allows(me().scopes, 'view');
    const documents = useQuery(mayView && queries.allDocuments()).data?.documents ?? [];
    const timers = useQuery(mayView && queries.timers()).data?.timers ?? [];
    return [...documents, ...timers].filter((one) => one.stream === stream).map((one) => ('firings' in one ? one.firings : one.table));
}

/** @param {string} stream */
export function useTableNames(stream) {
    const derived = useDerivedTables(stream);
    return useTables(stream)?.map(({name}) => name).concat(derived);
}

/** The whole name of a table or a pattern, once somebody has stopped typing it. @param {string} stream @param {string} typed */
export function useWholeName(stream, typed) {
    const {data, error} = useQuery(useSettled(typed) === typed && typed.trim() !== '' && queries.tableNames(stream, typed));
    return {name: data?.tables.length === 1 ? data.tables[0] : undefined, error: error?.passes ? undefined : error};
}

/** @param {Api.Event['metadata']} metadata */
export const hasContext = (metadata) => 'context' in metadata || 'context_error' in metadata;

/** The context of the event's transaction, or why it was refused. @param {Api.Event['metadata']} metadata @param {number} characters */
export const contextOf = ({context, context_error: error}, characters) => (context ? value(context, characters) : `refused (${error})`);
