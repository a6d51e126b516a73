// The messages that a group has not acknowledged. Looking at them leases none.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {eventLink, gist, rowName} from '../events/parts.js';
import {blockedBy, deliveries} from '../events/trace.js';
import {href} from '../logic/address.js';
import {messageStatus} from '../logic/consumers.js';
import {nativeEvent} from '../logic/events.js';
import {count, counted, offset, shortened} from '../logic/format.js';
import {stringify} from '../logic/json.js';
import * as outcomes from '../logic/outcomes.js';
import {actionButton, confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, tabs} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {badge, isolated, mark, Time} from '../ui/text.js';

/** A key without access to rows gets no event. @param {string} stream @param {Api.Message} message */
export function subject(stream, {offset: at, table: name, event: message, replay}) {
    const event = nativeEvent(message);
    return [h('div.actions', eventLink(stream, at), event ? rowName(event) : isolated(name ?? ''),
        replay && badge({tone: 'info', word: 'Replay'})),
        event ? gist(event) : message !== undefined && h('span.gist', isolated(shortened(stringify(message), 200)))];
}

/** @param {Api.Message} message */
export const lastError = ({last_error: error}) => error && h('span.error', isolated(shortened(error, 160)));

/** @param {Api.Group} group @param {Api.Message} message */
function buttons(group, {offset: at, state, table: name}) {
    const about = `event ${offset(at)}`;
    return [
        state === 'delayed' && actionButton({label: 'Retry now', about, small: true}, actions.retryNow(group, at), outcomes.retried),
        confirmButton({label: 'Discard', about, small: true, look: 'danger'}, {
            question: `Discard ${about} in ${group.name}?`,
            consequence: isolated(`${group.name} never gets this event${name ? ` of ${name}` : ''} again, unless you seek back. `
                + 'Other groups and the stream keep it.'),
            action: actions.discard(group.name, at), done: () => `Event ${offset(at)} is discarded.`,
        }),
    ];
}

/** @param {Api.Group} group @param {Api.Message[]} messages */
const unsettled = (group, messages) => table('Messages', messages, (message) => message.offset, [
    {title: 'Event', kind: 'wide', cell: (message) => subject(group.stream, message)},
    {title: 'State', cell: ({state = '', ends_at: end}) =>
        [mark(messageStatus(state)), end && h('span.hint', 'ends ', Time({at: end, ago: true}))]},
    {title: 'Attempts', cell: (message) => [deliveries(message.delivery_count ?? 0), lastError(message)]},
    {title: 'Actions', kind: 'buttons', cell: (message) => buttons(group, message)},
]);

/** @param {Api.Group} group @param {Api.Message[]} parked */
const blocked = (group, parked) => table('Blocked messages', parked, (message) => `${message.offset} ${message.key_hash}`, [
    {title: 'First blocked event of a row', kind: 'wide', cell: (message) => subject(group.stream, message)},
    {title: 'Blocked by', cell: ({blocked_by: blocker}) =>
        (blocker ? [blockedBy(group.stream, blocker), lastError(blocker)] : 'It waits for earlier messages of its row or table.')},
    {title: 'Actions', kind: 'buttons', cell: ({blocked_by: blocker}) => blocker && buttons(group, blocker)},
]);

/** @param {Api.Group} group @param {string} state */
function nothing({backlog, backlog_unknown: isUnknown}, state) {
    if (state) {
        return empty('good', `No message is ${messageStatus(state).word.toLowerCase()}`, 'The list shows one as soon as there is one.');
    }
    if (isUnknown) {
        return empty('consumer', 'No message is under way', 'The leader is still counting the backlog.');
    }
    return backlog
        ? empty('consumer', 'No message is under way', `The backlog of ${counted(backlog, 'event')} has not been delivered yet.`)
        : empty('good', 'No message is open', 'A message is listed until it is acknowledged, is discarded or becomes a dead letter.');
}

/** @type {Component<{route: Route, group: Api.Group}>} */
export const Messages = component(({route, group}) => {
    const {state = '', from} = route.query;
    const loading = useQuery(queries.messages(group.name, {state, offset: from}), {everyMillis: 2000});
    const at = (/** @type {QueryValues} */ change) => href(route.segments, {tab: 'messages', state, ...change});
    const numbers = {'': 0, 'in_flight': group.in_flight, 'delayed': group.delayed, 'ready': group.ready,
        ...(group.ordering === 'key' && {parked: group.parked})};
    const states = tabs('States', Object.entries(numbers).map(([word, number]) => ({
        title: word ? messageStatus(word).word : 'All', href: at({state: word}), current: word === state,
        count: number ? count(number) : '',
    })), 'segments');
    const retry = Boolean(group.delayed) && actionButton({label: 'Retry all now', small: true}, actions.retryNow(group), outcomes.retried);
    return card({flush: true}, h('div.list-head', states, retry), loaded(loading, ({messages, parked, next}) => {
        const listed = messages ?? parked ?? [];
        return [
            listed.length > 0 ? (parked ? blocked : unsettled)(group, listed) : next === null && nothing(group, state),
            Boolean(from ?? next) && pager('Oldest first', from !== undefined && ['First', at({})],
                next !== null && ['Next', at({from: next})]),
        ];
    }));
});
