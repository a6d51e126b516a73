import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {bytes, count} from '../logic/format.js';
import {sourceStatus} from '../logic/health.js';
import {refusal} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {adminButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {isolated, mark, nameLink} from '../ui/text.js';
import {addressOf, lagOf, walMeter} from './state.js';
import {isDeleted, streamsCard} from './streams.js';

const connectButton = () => adminButton({label: 'Connect a database', look: 'primary', icon: 'plus', href: '#/connect'});

const nothing = () =>
    empty('source', 'No database is connected', 'Paste a connection string, and Penstock checks what it needs.', connectButton());

/** @param {Api.Source[]} sources @param {Api.Stream[]} streams */
function list(sources, streams) {
    const streamOf = (/** @type {Api.Source} */ source) => streams.find(({name}) => name === source.stream);
    return table('Sources', sources, ({name}) => name, [
        {title: 'Name', kind: 'wide', cell: (source) =>
            [nameLink(href(['sources', source.name]), source.name), h('span.hint', isolated(addressOf(source)))]},
        {title: 'State', cell: (source) => mark(sourceStatus(source))},
        {title: 'Lag', kind: 'number', cell: lagOf},
        {title: 'Stored events', kind: 'number', cell: (source) => count(streamOf(source)?.events)},
        {title: 'Size', kind: 'number', cell: (source) => bytes(streamOf(source)?.bytes)},
        {title: 'Retained WAL', kind: 'number', cell: (source) => [bytes(source.retained_wal_bytes), h('span.hint', walMeter(source))]},
    ]);
}

/** @type {Page} */
export const page = component(() => {
    const refused = refusal(me(), ['view', 'monitor']);
    const state = useQuery(!refused && queries.sources(), {everyMillis: 5000});
    const streams = useQuery(!refusal(me(), ['view', 'read']) && queries.streams(), {everyMillis: 5000}).data?.streams ?? [];
    const left = streams.filter(({name}) => state.data?.sources.every((source) => source.stream !== name || isDeleted(source)));
    const sources = state.data?.sources.filter(({stream}) => !left.some(({name}) => name === stream));
    return [
        PageHead({title: 'Sources', help: 'postgres', actions: Boolean(refused ?? sources?.length) && connectButton(),
            lead: 'The databases that Penstock reads. The changes of each go into a stream of the same name.'}),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see sources', refused)
            : loaded(state, () => (sources?.length ? list(sources, streams) : nothing()))),
        streamsCard(left),
        Alerts({about: ({subject_kind: kind}) => ['source', 'stream'].includes(kind)}),
    ];
});
