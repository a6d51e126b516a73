// The streams that no source writes.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {bytes, count, counted} from '../logic/format.js';
import {go} from '../shell/router.js';
import {actionForm, dialogButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, loaded, notice} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {nameLink} from '../ui/text.js';

const NAMED_READERS = 10;

/** @type {Component<{stream: Api.Stream}>} */
const Delete = component(({stream: {name, events, bytes: size}}) => {
    const readers = useQuery(queries.groups({stream: name, limit: NAMED_READERS}), {everyMillis: 2000});
    return actionForm({
        action: actions.deleteStream(name), label: 'Delete', look: 'danger', done: () => `The stream ${name} is deleted.`,
        next: () => go('#/sources'),
        obstacle: readers.data?.groups.length ? 'Delete its groups and destinations first.' : undefined,
    },
    h('p', `This deletes ${counted(events, 'event')} in ${bytes(size)}, and cannot be undone. A new source can then have this name.`),
    loaded(readers, ({groups, total}) => groups.length > 0 && notice('warn', h('strong', 'These still read the stream:'),
        h('div.actions', groups.map((group) => nameLink(href(['consumers', group.name]), group.name)),
            total > groups.length && `and ${count(total - groups.length)} more`))));
});

/** @param {Api.Stream} stream @param {Omit<import('../ui/button.js').Button, 'look'>} words */
export const deleteStreamButton = (stream, words) =>
    dialogButton({...words, look: 'danger'}, `Delete the stream ${stream.name}?`, Delete({stream}));

/** A deleted source stays in the list of the API without an origin, because it can be added again. @param {Api.Source} source */
export const isDeleted = ({origin}) => origin === null;

/** @param {Api.Stream[]} streams */
export const streamsCard = (streams) => streams.length > 0 && card({
    title: 'Streams without a source', lead: 'No database writes into these, but their events take space until you delete them.',
    flush: true,
}, table('Streams without a source', streams, ({name}) => name, [
    {title: 'Name', kind: 'wide', cell: ({name}) => nameLink(href(['events'], {stream: name}), name)},
    {title: 'Stored events', kind: 'number', cell: ({events}) => count(events)},
    {title: 'Size', kind: 'number', cell: (stream) => bytes(stream.bytes)},
    {title: 'Actions', kind: 'buttons', cell: (stream) =>
        deleteStreamButton(stream, {label: 'Delete', about: `the stream ${stream.name}`, small: true})},
]));
