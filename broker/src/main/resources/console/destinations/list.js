// All sinks and webhooks.
import {useQuery, useStore} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {destinationStatus, ifCounted, showsDeadLetters} from '../logic/consumers.js';
import {count} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {titleOf} from '../logic/sinks.js';
import {Alerts} from '../overview/alerts.js';
import {watched} from '../shell/watch.js';
import {adminButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {isolated, mark, nameLink} from '../ui/text.js';

const addButton = () => adminButton({label: 'Add a destination', look: 'primary', icon: 'plus', href: '#/new-destination'});

/** @param {Api.Sink[]} sinks @param {Api.Alert[] | undefined} alerts */
const list = (sinks, alerts) => table('Destinations', sinks, ({name}) => name, [
    {title: 'Name', kind: 'wide',
        cell: ({name, destination}) => [nameLink(href(['destinations', name]), name), h('span.hint', isolated(destination))]},
    {title: 'Type', cell: ({type}) => titleOf(type)},
    {title: 'State', cell: (sink) => mark(destinationStatus(sink, alerts))},
    {title: 'Waiting', kind: 'number', cell: (sink) => count(ifCounted(sink, sink.backlog + sink.in_flight + sink.delayed))},
    {title: 'Dead letters', kind: 'number', cell: (sink) => showsDeadLetters(sink) && count(sink.dead_letters)},
]);

/** @type {Page} */
export const page = component(() => {
    const refused = refusal(me(), ['view']);
    const state = useQuery(!refused && queries.destinations(), {everyMillis: 5000});
    const {alerts} = useStore(watched);
    return [
        PageHead({title: 'Destinations', help: 'sinks', actions: Boolean(refused ?? state.data?.sinks.length) && addButton(),
            lead: 'These are the sinks and webhooks: the systems to which Penstock writes the changes by itself.'}),
        Alerts({about: ({subject_kind: kind}) => kind === 'sink' || kind === 'webhook'}),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see destinations', refused) : loaded(state, ({sinks}) =>
            (sinks.length > 0 ? list(sinks, alerts) : empty('arrow', 'Penstock writes nowhere yet',
                'It can keep a copy, a search index or a cache, send to a queue, or call your endpoint.', addButton())))),
    ];
});
