// One source.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {bytes, count, offset, rate, sentence, UNKNOWN} from '../logic/format.js';
import {sourceStatus} from '../logic/health.js';
import * as outcomes from '../logic/outcomes.js';
import {retentionText} from '../logic/retention.js';
import {refusal} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {useStats} from '../overview/charts.js';
import {go} from '../shell/router.js';
import {actionButton, actionForm, confirmButton, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Chart} from '../ui/chart.js';
import {equivalent} from '../ui/code.js';
import {checkbox} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, empty, facts, figures, loaded, PageHead, tabs} from '../ui/layout.js';
import {rangeOf, rangeSwitch} from '../ui/range.js';
import {badge, isolated, mono} from '../ui/text.js';
import {Backfills} from './backfills.js';
import {Edit} from './edit.js';
import {warningsOf} from './old-values.js';
import {reportView} from './report.js';
import {retentionButton} from './retention.js';
import {addressOf, lagOf, trouble, walMeter} from './state.js';
import {deleteStreamButton, isDeleted} from './streams.js';
import {Tables} from './tables.js';

/** The notice at the top of the page says what these alerts say. */
const IN_TROUBLE = ['source_stopped', 'source_retrying', 'source_paused'];

/** @type {Component<{source: Api.Source}>} */
const Delete = component(({source: {name, slot, publication}}) => {
    const [drop, setDrop] = useState(false);
    return actionForm({
        action: actions.deleteSource(name, drop), label: 'Delete', look: 'danger', next: () => go('#/sources'),
        done: ({detail}) => `${name} is deleted. ${detail ? sentence(detail) : ''}`,
    }, h('p', 'Penstock stops reading this database, and forgets its password. The stream, its events and its groups stay. '
        + 'You can delete the stream afterwards, below the list of sources.'),
    checkbox(['Also drop the slot ', mono(slot), ' and the publication ', mono(publication)], drop, setDrop,
        'Changes that Penstock has not read are then lost. A slot that stays keeps WAL in Postgres until you drop it.'));
});

/** @param {Api.Source} source @param {Api.Stream | undefined} stream */
function buttons(source, stream) {
    const {name, state, origin} = source;
    const configured = origin === 'configuration' ? 'This source is set in penstock.yaml.' : undefined;
    const events = button({label: 'Events', href: href(['events'], {stream: source.stream})});
    if (isDeleted(source)) {
        return [events, stream && deleteStreamButton(stream, {label: 'Delete the stream'})];
    }
    return [
        events,
        state === 'paused'
            ? actionButton({label: 'Resume', icon: 'play', look: 'primary'}, actions.controlSource(name, 'resume'),
                (resumed) => outcomes.sourceStarted(resumed, 'resumed'))
            : confirmButton({label: 'Pause', icon: 'pause'}, {
                question: `Pause ${name}?`, action: actions.controlSource(name, 'pause'), done: (paused) => `${paused.name} is paused.`,
                consequence: 'No changes arrive until you resume it. Postgres keeps them as WAL meanwhile, which takes space on its disk.',
            }),
        dialogButton({label: 'Edit', about: 'the source', refusal: configured}, `Edit the source ${name}`, Edit({source})),
        dialogButton({label: 'Delete', look: 'danger', refusal: configured}, `Delete the source ${name}?`, Delete({source})),
    ];
}

/** @type {Component<{route: Route, source: Api.Source, stream: Api.Stream | undefined}>} */
const Summary = component(({route, source, stream}) => {
    const {times, sources} = useStats(queries.stats(rangeOf(route)));
    const own = sources?.find(({name}) => name === source.name);
    return h('div.columns',
        Chart({title: 'Events', times, format: rate, lines: [{title: 'Captured', values: own?.events}]}),
        Chart({title: 'WAL in Postgres', times, format: bytes,
            lines: [{title: 'Retained', values: own?.retained_wal_bytes}, {title: 'Not read yet', values: own?.lag_bytes}]}),
        card({title: 'Database'}, facts([
            ['Address', mono(addressOf(source))], ['Role', isolated(source.role ?? UNKNOWN)], ['Slot', mono(source.slot)],
            ['Publication', mono(source.publication)], ['Confirmed LSN', mono(source.confirmed_lsn)],
        ])),
        card({title: 'Stream', actions: stream && retentionButton(stream)}, facts([
            ['Name', isolated(source.stream)],
            stream && ['Offsets', stream.events > 0 ? `${offset(stream.earliest)} to ${Number(stream.latest) - 1}`
                : Number(stream.latest) > 0 ? `none, because retention has deleted all before ${offset(stream.latest)}` : 'none yet'],
            stream && ['Retention', retentionText(stream.retention)],
            ['Gaps so far', count(source.epoch - 1)],
        ])));
});

/** @type {Component<{source: string, again: () => void}>} */
const Checks = component(({source, again}) => {
    const refused = refusal(me(), ['admin']);
    const action = actions.checkSource(source);
    const state = useQuery(!refused && action);
    return refused ? card({}, empty('lock', 'Your key cannot run the checks', refused)) : card({
        title: 'The doctor’s checks', actions: button({label: 'Check again', small: true, onClick: again}),
    }, loaded(state, (report) => reportView(report, {action: (sql, as) => actions.fixSource(source, sql, as), onDone: again})),
    disclosure('Show the equivalent command', equivalent(action)));
});

/** @type {Page} */
export const page = component(({route}) => {
    const name = route.segments[1] ?? '';
    const {tab = ''} = route.query;
    const [round, setRound] = useState(0);
    const state = useQuery(queries.source(name), {everyMillis: 2000});
    const stream = useQuery(!refusal(me(), ['view', 'read']) && queries.streams(), {everyMillis: 2000})
        .data?.streams.find((other) => other.name === state.data?.stream);
    const links = [['Overview', ''], ['Tables', 'tables'], ['Checks', 'checks'], ['Backfills', 'backfills']]
        .map(([title = '', word]) => ({title, href: href(route.segments, {tab: word}), current: word === tab}));
    return [
        PageHead({title: name, help: 'postgres', parent: ['Sources', '#/sources'], status: state.data && badge(sourceStatus(state.data)),
            lead: state.data && isolated(addressOf(state.data)), actions: state.data && buttons(state.data, stream)}),
        loaded(state, (source) => [
            trouble(source),
            warningsOf(source.stream, source),
            Alerts({about: ({code, subject, subject_kind: kind}) =>
                (kind === 'stream' ? subject === source.stream : kind === 'source' && subject === name && !IN_TROUBLE.includes(code))}),
            figures([['Lag', lagOf(source)], ['Retained WAL', bytes(source.retained_wal_bytes), walMeter(source)],
                ['Stored events', count(stream?.events)], ['Size on each node', bytes(stream?.bytes)]]),
            h('div.tab-row', tabs('Views of the source', links), tab === '' && rangeSwitch(route)),
            tab === 'tables' ? Tables({route, source})
                : tab === 'checks' ? Checks({source: name, again: () => setRound(round + 1), key: String(round)})
                    : tab === 'backfills' ? Backfills({source: name}) : Summary({route, source, stream}),
        ]),
    ];
});
