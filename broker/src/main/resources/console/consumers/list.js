import {useQuery, useSettled} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {groupStatus, groupText, ifCounted, oldestAge, sectionOf, waiting} from '../logic/consumers.js';
import {count, rate, seconds} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {amend} from '../shell/router.js';
import {watched} from '../shell/watch.js';
import {adminButton} from '../ui/action.js';
import {Field, fieldRow, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, PageHead} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, mark, nameLink} from '../ui/text.js';
import {lastAsked} from './summary.js';

const PAGE = 50;

const createButton = () => adminButton({label: 'Create a group', look: 'primary', icon: 'plus', href: '#/new-consumer'});

/** @param {Route['query']} query @param {Api.GroupPage} page */
function list(query, {groups, total, next}) {
    const at = (/** @type {QueryValues} */ change) => href(['consumers'], {...query, skip: undefined, ...change});
    const skip = Number(query.skip ?? 0);
    const byBacklog = query.sort === 'backlog';
    return [
        table('Groups', groups, ({name}) => name, [
            {title: 'Name', kind: 'wide', sort: {href: at({sort: undefined}), order: byBacklog ? undefined : 'ascending'},
                cell: (group) => [nameLink(href([sectionOf(group), group.name]), group.name), h('span.hint', isolated(groupText(group)))]},
            {title: 'State', cell: (group) => mark(groupStatus(group, Date.now(), watched.get().alerts))},
            {title: 'Waiting', kind: 'number', sort: {href: at({sort: 'backlog'}), order: byBacklog ? 'descending' : undefined},
                cell: (group) => count(ifCounted(group, waiting(group)))},
            {title: 'In flight', kind: 'number', cell: (group) => count(group.in_flight)},
            {title: 'Dead', kind: 'number', cell: (group) => count(group.dead_letters)},
            {title: 'Acknowledged', kind: 'number', cell: (group) => rate(group.activity?.acknowledged_per_second)},
            {title: 'Oldest', kind: 'number', cell: (group) => seconds(oldestAge(group))},
            {title: 'Last asked', kind: 'number', cell: lastAsked},
        ]),
        pager(`${count(skip + 1)} to ${count(skip + groups.length)} of ${count(total)}`,
            skip > 0 && ['Previous', at({skip: Math.max(0, skip - PAGE) || undefined})], next !== null && ['Next', at({skip: next})]),
    ];
}

/** @type {Page} */
export const page = component(({route}) => {
    const {search = '', delivery = '', sort, skip} = route.query;
    const refused = refusal(me(), ['view', 'consume']);
    const query = queries.groups({search: useSettled(search.trim()), delivery, sort, skip, limit: PAGE});
    const state = useQuery(!refused && query, {everyMillis: 5000, keep: true});
    const isNew = state.data?.total === 0 && !search && !delivery;
    return [
        PageHead({title: 'Consumer groups', help: 'groups',
            actions: [adminButton({label: 'Create a queue', href: '#/new-queue'}), !isNew && createButton()],
            lead: 'Each has its own position in a stream, and gets every event at least once. Queues, webhooks and sinks are groups too.'}),
        !isNew && !refused && h('div.narrow', fieldRow(
            Field({label: 'Name', type: 'search', value: search, placeholder: 'Search',
                onInput: (text) => amend({search: text, skip: ''})}),
            Select({label: 'Delivery', value: delivery, onChange: (word) => amend({delivery: word, skip: ''}),
                options: [['', 'All kinds'], ['pull', 'Pull'], ['webhook', 'Webhook'], ['sink', 'Sink'], ['pulse', 'Prisma Pulse']]}))),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see groups', refused) : loaded(state, (data) => {
            if (isNew) {
                return empty('consumer', 'Nobody consumes the changes yet',
                    'A group gets the changes that its filter selects. Your program pulls them, or Penstock sends them.',
                    createButton());
            }
            return data.groups.length > 0 ? list(route.query, data) : empty('consumer', 'No group matches', 'Try another name or kind.');
        })),
    ];
});
