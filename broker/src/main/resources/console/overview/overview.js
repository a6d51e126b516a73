import {useLayoutEffect} from 'preact/hooks';
import {useQuery, useStore} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {happeningList, nodeTiles} from '../cluster/nodes.js';
import {href} from '../logic/address.js';
import {groupStatus, ifCounted, oldestAge, waiting} from '../logic/consumers.js';
import {bytes, count, rate, seconds} from '../logic/format.js';
import {health, sourceStatus} from '../logic/health.js';
import {allows, refusal} from '../logic/scopes.js';
import {watched} from '../shell/watch.js';
import {adminButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {latest} from '../ui/chart.js';
import {component, h} from '../ui/h.js';
import {icon} from '../ui/icons.js';
import {card, empty, loaded, meter, PageHead, working} from '../ui/layout.js';
import {rangeOf, rangeSwitch} from '../ui/range.js';
import {table} from '../ui/table.js';
import {isolated, mark, nameLink} from '../ui/text.js';
import {STEPS} from '../walk/steps.js';
import {Alerts, pageOf} from './alerts.js';
import {latencyChart, SAMPLES, throughputChart, useStats} from './charts.js';

const LISTED = 5;

/** @param {string} label @param {string} address */
const more = (label, address) => h('a.link.name', {href: address}, label);

/** @param {ReturnType<typeof health>} state @param {Child} actions */
const headline = ({tone, headline: title, detail}, actions) => h('header.page-head',
    h('div.health', {class: tone, role: 'status'},
        h('span.emblem', icon(tone)),
        h('div', h('h1', isolated(title)), h('p.lead', isolated(detail)))),
    actions);

const welcome = () => card({title: 'From your database to your first event', lead: 'It takes five steps, and no terminal.'},
    h('ol.welcome', STEPS.map(([title, meaning]) => h('li', h('strong', title), h('span.hint', meaning)))),
    h('div.actions', adminButton({label: 'Connect a database', look: 'primary', icon: 'arrow', href: '#/connect'})));

/** @param {Api.Cluster} cluster @param {Api.Stats} stats */
const sourcesCard = ({sources}, stats) => card({title: 'Sources', flush: true, actions: more('All sources', '#/sources')},
    table('Sources', sources.slice(0, LISTED), ({name}) => name, [
        {title: 'Name', cell: ({name}) => nameLink(href(['sources', name]), name)},
        {title: 'State', cell: (source) => mark(sourceStatus(source))},
        {title: 'Events', kind: 'number', cell: ({name}) => rate(latest(stats.sources?.find((other) => other.name === name)?.events))},
        {title: 'Lag', kind: 'number', cell: (source) => bytes(source.code === 'ok' ? source.lag_bytes : null)},
    ]));

/** @param {Api.Cluster['workers'][number]} worker */
function workerLink({kind, name}) {
    const subject = kind === 'fill' ? 'stream' : kind === 'replay' ? 'group' : kind === 'backfill' ? 'source' : kind;
    const address = pageOf(subject, kind === 'backfill' ? name.replace(/\/\d+$/, '') : name);
    return address && nameLink(address, `${kind} ${name}`);
}

/** @param {Api.Cluster} cluster */
const dueCard = ({workers}) => workers.length > 0 && card({title: 'Oldest due work', flush: true},
    table('Oldest due work', workers.slice(0, LISTED), ({kind, name}) => `${kind} ${name}`, [
        {title: 'Worker', cell: workerLink},
        {title: 'Has waited', kind: 'number', cell: ({lag_seconds: lag}) => (lag === 0 ? 'nothing is due' : seconds(lag))},
    ]));

/** @param {Api.Stats} stats */
function tablesCard({tables}) {
    if (!tables) {
        return undefined;
    }
    const busiest = tables.filter((row) => row.events_per_second > 0).slice(0, LISTED);
    return card({title: 'Busiest tables', flush: true, actions: more('All events', '#/events')}, busiest.length === 0
        ? empty('events', 'No row has changed in this time', 'Change a row of a published table, and its table appears here.')
        : table('Busiest tables', busiest, (row) => `${row.stream} ${row.table}`, [
            {title: 'Table', cell: (row) => nameLink(href(['events'], {stream: row.stream, tables: row.table}), row.table)},
            {title: 'Share', kind: 'wide', cell: (row) => meter(row.events_per_second / (busiest[0]?.events_per_second ?? 1), row.table)},
            {title: 'Mean', kind: 'number', cell: (row) => rate(row.events_per_second)},
        ]));
}

/** @type {Component<{}>} */
const Backlogs = component(() => {
    const refused = refusal(me(), ['view', 'consume']);
    const state = useQuery(!refused && queries.groups({sort: 'backlog', limit: LISTED}), SAMPLES);
    return card({title: 'Largest backlogs', flush: true, actions: more('All groups', '#/consumers?sort=backlog')},
        refused ? empty('lock', 'Your key cannot see groups', refused) : loaded(state, ({groups}) => (groups.length === 0
            ? empty('consumer', 'Nobody consumes the changes yet', 'A group gets the changes that its filter selects, at least once.',
                adminButton({label: 'Create a group', look: 'primary', href: '#/new-consumer'}))
            : table('Largest backlogs', groups, ({name}) => name, [
                {title: 'Group', cell: ({name}) => nameLink(href(['consumers', name]), name)},
                {title: 'State', cell: (group) => mark(groupStatus(group, Date.now(), watched.get().alerts))},
                {title: 'Waiting', kind: 'number', cell: (group) => count(ifCounted(group, waiting(group)))},
                {title: 'Oldest', kind: 'number', cell: (group) => seconds(oldestAge(group))},
            ]))));
});

/** @type {Page} */
const Overview = component(({route}) => {
    const {cluster, alerts, log} = useStore(watched);
    const stats = useStats(queries.stats(rangeOf(route)));
    useLayoutEffect(() => {
        document.title = 'Overview · Penstock';
    }, []);
    if (!cluster) {
        return working();
    }
    const isNew = cluster.sources.length === 0;
    const nodes = card({title: 'Nodes', actions: more('Cluster', '#/cluster')}, nodeTiles(cluster), happeningList(log.slice(0, 4)));
    return [
        headline(health(cluster, alerts), !isNew && rangeSwitch(route)),
        Alerts({about: ({severity}) => severity !== 'info'}),
        isNew ? [welcome(), nodes] : h('div.columns',
            throughputChart(stats, 'events'), latencyChart(stats), nodes, Backlogs({}), sourcesCard(cluster, stats), tablesCard(stats)),
        dueCard(cluster),
        Alerts({title: 'Notes', about: ({severity, code}) => severity === 'info' && code !== 'no_source'}),
    ];
});

const narrowOverview = () => [
    PageHead({title: 'Overview'}),
    card({}, empty('lock', 'Your key cannot see the cluster', refusal(me(), ['view', 'monitor']), h('div.actions',
        allows(me().scopes, 'consume') && button({label: 'See your groups', href: '#/consumers'}),
        allows(me().scopes, 'read') && button({label: 'See the events', href: '#/events'})))),
];

/** @type {Page} */
export const page = (props) => (allows(me().scopes, 'monitor') ? Overview(props) : narrowOverview());
