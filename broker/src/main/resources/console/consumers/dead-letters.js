// The messages that failed too often, with their payload and last error.
import {useLayoutEffect, useState} from 'preact/hooks';
import {useQuery, useSettled} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {cutNotice, Download, record} from '../events/parts.js';
import {deliveries} from '../events/trace.js';
import {href} from '../logic/address.js';
import {differencesOf, nativeEvent} from '../logic/events.js';
import {count, offset} from '../logic/format.js';
import {stringify} from '../logic/json.js';
import {allows} from '../logic/scopes.js';
import {amend} from '../shell/router.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {checkbox, Field, toggled} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, loaded, problem, working} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {pager, table} from '../ui/table.js';
import {helpLink, isolated, muted, Time, unseen} from '../ui/text.js';
import {lastError, subject} from './messages.js';
import {buttonsForMany, buttonsForOne} from './redrive.js';

/** As many as one page of the API has. */
const MAX_MATCHES = 1000;

/** @param {string} group @param {Api.DeadLetter} letter @param {Child} save */
function contents(group, {event: message, reason}, save) {
    const event = nativeEvent(message);
    if (event) {
        return [cutNotice(event, save), record(event, differencesOf(event))];
    }
    if (message !== undefined) {
        return [Code({label: 'Message', text: stringify(message, '  ')}), h('div.actions', save)];
    }
    if (reason === 'filter_failed' && !allows(me().scopes, 'admin')) {
        return muted('Only an administrator sees this event, because the filter could not decide whether it is for this group.');
    }
    return muted(allows(me().scopes, 'consume', group)
        ? 'There is no message to show, because the transform fails on this event.' : 'Your key cannot see the contents of rows.');
}

/**
 * A dead letter keeps its own copy of the event, which retention does not delete.
 * @type {Component<{group: string, number: string, back: string}>}
 */
const Letter = component(({group, number, back}) => {
    const state = useQuery(queries.deadLetter(group, number, queries.PAGE_PREVIEW));
    const save = Download({whole: queries.deadLetter(group, number), name: `${group}-dead-letter-${number}.json`});
    const head = [button({label: 'All dead letters', small: true, href: back}), state.data && buttonsForOne(group, state.data)];
    if (state.error?.status === 404) {
        // The link stays in the header, because it would lose the focus if it moved.
        return card({title: `Dead letter ${number}`, actions: head},
            empty('good', 'This dead letter is gone', 'It was redriven or deleted.'));
    }
    return card({title: `Dead letter ${number}`, actions: head}, loaded(state, (letter) => [
        facts([
            ['Last error', letter.last_error ? h('pre', isolated(letter.last_error)) : muted(letter.event ? 'none was given' : 'withheld')],
            letter.reason !== undefined && ['Reason', isolated(letter.reason)],
            ['Failed', [Time({at: letter.died_at}), `, after ${deliveries(letter.delivery_count ?? 0)}`]],
            ['Event', isolated(`${letter.action} of ${letter.table ?? 'no table'} at offset ${offset(letter.offset)}`)],
        ]),
        contents(group, letter, save),
    ]));
});

/** The numbers of the newest matches. @param {string} group @param {string} search */
async function matchesOf(group, search) {
    /** @type {string[]} */
    const numbers = [];
    let from = /** @type {string | null} */ ('');
    while (from !== null && numbers.length < MAX_MATCHES) {
        const page = await send(queries.deadLetters(group, {search, offset: from, limit: MAX_MATCHES - numbers.length, preview: 256}));
        numbers.push(...page.dead_letters.map(numberOf));
        from = page.next;
    }
    return numbers;
}

/** @param {Api.DeadLetter} letter */
const numberOf = (letter) => offset(letter.dead_letter);

/** @typedef {{group: Api.Group, letters: Api.DeadLetter[], selected: string[], select: (numbers: string[]) => void}} Listed */

/**
 * During a search there are no buttons for all dead letters, which would seem to mean the matches.
 * @type {Component<Listed & {search: string}>}
 */
const Selection = component(({group, letters, selected, select, search}) => {
    const {busy, error, run} = useRunner();
    return [
        h('div.list-head',
            h('div.actions',
                button({label: 'Select this page', small: true,
                    onClick: () => select([...new Set([...selected, ...letters.map(numberOf)])])}),
                search && button({label: 'Select the matches', small: true, busy,
                    onClick: () => run(async () => select(await matchesOf(group.name, search)))}),
                selected.length > 0 && [button({label: 'Select none', small: true, onClick: () => select([])}),
                    muted(`${count(selected.length)} selected`, search && selected.length === MAX_MATCHES && ', and more may match')]),
            h('div.actions', selected.length > 0 ? buttonsForMany(group, selected, () => select([])) : !search && buttonsForMany(group))),
        problem(error),
    ];
});

/** @param {Listed} listed @param {(number: string) => string} addressOf */
const list = ({group, letters, selected, select}, addressOf) => table('Dead letters', letters, numberOf, [
    {title: 'Event', kind: 'wide', cell: (letter) => h('div.selectable',
        checkbox(unseen(`Select event ${offset(letter.offset)}`), selected.includes(numberOf(letter)),
            (checked) => select(toggled(selected, numberOf(letter), checked))),
        h('div', subject(group.stream, letter)))},
    {title: 'Last error', cell: (letter) => lastError(letter) || muted(isolated(letter.reason ?? 'withheld'))},
    {title: 'Failed', cell: (letter) => [Time({at: letter.died_at}), h('span.hint', deliveries(letter.delivery_count ?? 0))]},
    {title: 'Actions', kind: 'buttons', cell: (letter) => [
        button({label: 'Show', about: `event ${offset(letter.offset)}`, small: true, href: addressOf(numberOf(letter))}),
        buttonsForOne(group.name, letter),
    ]},
]);

/** @param {Api.Group} group @param {string} search @param {string | undefined} from */
function nothing({max_deliveries: most}, search, from) {
    if (search || from) {
        return empty('consumer', `No ${from ? 'older ' : ''}dead letter matches`, 'A search reads the last error, the table and the row.');
    }
    return empty('good', 'There are no dead letters', most > 0
        ? `A message that fails on delivery ${most} is kept here, until you redrive or delete it.`
        : 'This group retries without a limit. Set one in its settings, and messages that keep failing are kept here.');
}

/** A request searches only some dead letters, so this goes on until it finds one. @param {string} group @param {QueryValues} query */
function useLetters(group, query) {
    const id = JSON.stringify(query);
    const [passed, setPassed] = useState({id: '', offset: ''});
    const state = useQuery(queries.deadLetters(group, passed.id === id ? {...query, offset: passed.offset} : query),
        {everyMillis: query.search ? 30_000 : 5000});
    const next = state.data?.dead_letters.length === 0 && state.data.next;
    useLayoutEffect(() => void (next && setPassed({id, offset: next})), [next]);
    return state;
}

/** @type {Component<{route: Route, group: Api.Group, search: string}>} */
const Letters = component(({route, group, search}) => {
    const {from} = route.query;
    const [selected, select] = useState(/** @type {string[]} */ ([]));
    const at = (/** @type {QueryValues} */ change) => href(route.segments, {...route.query, ...change});
    return loaded(useLetters(group.name, {search, offset: from}), ({dead_letters: letters, next}) => {
        const listed = {group, letters, selected, select};
        return [
            letters.length > 0 ? [Selection({...listed, search}), list(listed, (letter) => at({letter}))]
                : next === null ? nothing(group, search, from) : working('Searching…'),
            Boolean(from ?? next)
                && pager('Newest first', from !== undefined && ['Newest', at({from: ''})], next !== null && ['Older', at({from: next})]),
        ];
    });
});

/** Another search begins another selection, so that no hidden dead letter is in it. @type {Component<{route: Route, group: Api.Group}>} */
export const DeadLetters = component(({route, group}) => {
    const {search: typed = '', letter} = route.query;
    const search = useSettled(typed.trim());
    if (letter) {
        return Letter({group: group.name, number: letter, back: href(route.segments, {...route.query, letter: ''})});
    }
    return card({flush: true},
        h('div.list-head',
            Field({label: 'Search the dead letters', type: 'search', value: typed, onInput: (text) => amend({search: text, from: ''}),
                placeholder: 'An error, a table or a value'}),
            helpLink('deadLetters', 'Help on dead letters')),
        Letters({route, group, search, key: search}));
});
