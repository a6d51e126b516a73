// The events of a stream: the newest ones live, and older ones by offset, time or LSN.
import {useLayoutEffect, useRef} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery, useStore} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {ACTIONS} from '../logic/events.js';
import {count, counted, sentence} from '../logic/format.js';
import {notLive} from '../logic/health.js';
import {wantsMore} from '../logic/listing.js';
import {positionWord, zonedTime} from '../logic/position.js';
import {commandLine, words} from '../logic/shell.js';
import {amend, go} from '../shell/router.js';
import {watched} from '../shell/watch.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {Field, fieldRow, form, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, empty, loaded, notice, PageHead, problem, searching} from '../ui/layout.js';
import {preferences} from '../ui/preferences.js';
import {pager} from '../ui/table.js';
import {mark, prose} from '../ui/text.js';
import {useListing} from './listing.js';
import {eventTable, useTableNames, WithStream} from './parts.js';

/** @typedef {import('./listing.js').Search} Search */

/**
 * `from` is what somebody typed, and `since` is where the list begins. The links to other pages set `since` or `until`, which a new
 * search forgets.
 * @param {string} stream @param {string[] | undefined} tables @param {Route['query']} query @returns {Search}
 */
function searchOf(stream, tables, {actions: chosen, where, since, until}) {
    const filter = {tables, actions: chosen?.split(',').map((action) => action.trim()), where};
    return since
        ? {stream, filter, start: {at: since}, keep: 'oldest', live: false}
        : {stream, filter, start: {at: until}, keep: 'newest', live: until === undefined};
}

/** Adds the position to the address, so that this means the same later and elsewhere. @type {Component<{from: string, stream: string}>} */
const ReadPosition = component(({from, stream}) => {
    const read = useQuery(queries.position(stream, from, preferences.get().utc));
    useLayoutEffect(() => read.data && amend({since: positionWord(read.data.position)}), [read.data]);
    return loaded(read, () => null);
});

/** A misspelt table or column is no error, and would only match nothing. @type {Component<{search: Search}>} */
const Doubts = component(({search: {stream, filter}}) => {
    const warnings = useQuery(Boolean(filter.tables ?? filter.where) && actions.testFilter(stream, filter, {}, 1)).data?.warnings ?? [];
    return warnings.length > 0 && notice('warn', warnings.map((warning) => h('p', prose(sentence(warning)))));
});

/** @type {Component<{route: Route, stream: string, choice: Child}>} */
const Filters = component(({route, stream, choice}) => {
    const {tables = '', actions: chosen = '', where = '', from = '', since} = route.query;
    const given = {tables, actions: chosen, where, from};
    const [fields, set] = useForm(given);
    useLayoutEffect(() => set(given), Object.values(given));
    /** @param {Partial<typeof given>} change */
    function apply(change) {
        const typed = Object.entries({...fields, ...change}).map(([name, text]) => [name, text.trim()]);
        go(href(['events'], {stream: route.query.stream, ...Object.fromEntries(typed)}));
    }
    return form(() => apply({}), h('div.filters', fieldRow(choice,
        Field({label: 'Table', value: fields.tables, onInput: (tables) => set({tables}), placeholder: 'All tables',
            suggestions: useTableNames(stream)}),
        Select({label: 'Action', value: fields.actions, onChange: (word) => apply({actions: word}), options: [['', 'All actions'],
            ...[...new Set([...ACTIONS, 'message', 'gap', 'schema', fields.actions])].filter(Boolean).map(same)]}),
        Field({label: 'Expression', value: fields.where, onInput: (where) => set({where}), code: true, placeholder: 'record.amount > 100'}),
        Field({label: 'From', value: fields.from, onInput: (from) => set({from}), placeholder: 'Time, age, offset or LSN'}),
        button({label: 'Search'}))),
    from && since?.endsWith('Z') && h('p.hint', `The list begins at ${zonedTime(since, preferences.get().utc)}.`));
});

/** @param {string} word @returns {[string, string]} */
const same = (word) => [word, word];

/** @param {Search} search @param {import('./listing.js').Listing} listing */
function nothing({stream, filter, live}, {earliest, end}) {
    // Only a stream that is filled from an archive has a dot in its name, and it can begin at any offset.
    if (earliest === end && end > 0 && !stream.includes('.')) {
        return empty('events', 'No event is stored any more', `Retention has deleted all events before offset ${count(end)}.`);
    }
    if (earliest === end) {
        return empty('events', 'No event has arrived yet', 'While the source streams, each change of a published table appears here.');
    }
    return Object.values(filter).some(Boolean)
        ? empty('events', 'No event matches', live ? 'No stored event matches. New ones that do appear here.' : 'Try another start.')
        : empty('events', 'There are no events from here on', 'Go back to older events, or follow the newest ones.');
}

/** @param {Search} search */
const command = ({stream, filter, start, keep}) => commandLine(words('events', [], {
    'stream': stream, 'table': filter.tables, 'action': filter.actions, 'where': filter.where, 'oldest-first': keep === 'oldest', ...start,
}));

/** @type {Component<{route: Route, stream: string, tables?: string[]}>} */
const Events = component(({route, stream, tables}) => {
    const search = searchOf(stream, tables, route.query);
    const box = useRef(/** @type {HTMLDivElement | null} */ (null));
    const state = useListing(search, () => Boolean(box.current?.querySelector('tbody:is(:hover, :focus-within)')));
    const at = (/** @type {QueryValues} */ place) => href(['events'], {...route.query, from: '', since: '', until: '', ...place});
    const top = state.data && state.data.to > 0 ? state.data.to - 1 : 0;
    const {cluster, lostAt} = useStore(watched);
    const halted = notLive(stream, cluster, Boolean(lostAt ?? state.error));
    const head = h('div.list-head', search.live
        ? [halted ? mark(halted) : h('span.live', h('span.running', 'Live'), h('span.held', 'Held while you point at the list')),
            button({label: 'Pause the list', icon: 'pause', small: true, href: at({until: top})})]
        : [h('span.muted', 'The list is paused'), button({label: 'Follow the newest', icon: 'play', small: true, href: at({})})]);
    return h('div.stack', {ref: box}, Doubts({search}), card({flush: true}, head, loaded(state, (listing) => {
        const {events, from, to, earliest, end} = listing;
        const isSearching = wantsMore(listing, search.keep) && !state.error;
        return [
            !state.error?.passes && problem(state.error),
            events.length > 0 ? eventTable('Events', events) : !isSearching && !state.error && nothing(search, listing),
            isSearching && searching(to - from, search.keep === 'newest' ? to - earliest : end - from, state.stopped, state.stop),
            to > from && pager(`${counted(events.length, 'event')} between the offsets ${count(from)} and ${count(to - 1)}`,
                !search.live && to < end && ['Newer', at({since: to})], from > earliest && ['Older', at({until: from - 1})]),
        ];
    })), disclosure('Show the equivalent command', Code({label: 'Command line', text: command(search)})));
});

/** The node reads what was typed before the search begins. @type {Component<{route: Route, stream: string}>} */
const Results = component(({route, stream}) => {
    const {tables, from, since} = route.query;
    const named = useQuery(Boolean(tables) && queries.tableNames(stream, tables ?? ''));
    if (from && !since) {
        return ReadPosition({from, stream});
    }
    return tables
        ? loaded(named, (found) => Events({route, stream, tables: found.tables.length > 0 ? found.tables : undefined}))
        : Events({route, stream});
});

/** @type {Page} */
export const page = ({route}) => [
    PageHead({title: 'Events', lead: 'Every committed change, newest first. Looking at an event takes it from no group.'}),
    WithStream({route, view: (stream, choice) => [Filters({route, stream, choice}), Results({route, stream})]}),
];
