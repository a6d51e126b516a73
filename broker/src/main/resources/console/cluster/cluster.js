import * as actions from '../api/actions.js';
import {useStore} from '../api/hooks.js';
import {me} from '../api/session.js';
import {bytes, count, offset, seconds, UNKNOWN} from '../logic/format.js';
import {agreement, leaderOf, nodeStatus, nodesSentence} from '../logic/health.js';
import * as outcomes from '../logic/outcomes.js';
import {refusal} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {watched} from '../shell/watch.js';
import {confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, meter, PageHead, working} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {badge, isolated, mark, mono, Time} from '../ui/text.js';
import {happeningList} from './nodes.js';

/** @param {Api.Node} node */
const transferButton = ({id, role, in_step: inStep, cannot_lead: unfit}) => role === 'follower' && confirmButton({
    label: 'Make leader', about: id, small: true,
    refusal: inStep === false ? `${id} has to catch up first.` : unfit && `${unfit}.`,
}, {
    question: `Transfer the leadership to ${id}?`,
    consequence: 'Requests wait for a moment, and the new leader connects to the databases. No event is lost.',
    action: actions.transferLeadership(id),
    done: (result) => outcomes.leadershipMoved(id, result),
});

/** @param {Api.Node} node */
const diskCell = ({id, disk}) => (disk && disk.total_bytes > 0
    ? [`${bytes(disk.free_bytes)} of ${bytes(disk.total_bytes)} free`, disk.stalled && ', stalled', disk.full && ', full',
        meter(1 - disk.free_bytes / disk.total_bytes, `Used disk of ${id}`, disk.full || disk.stalled ? 'bad' : 'good')]
    : UNKNOWN);

/** @param {Api.Cluster} cluster */
const nodesCard = ({nodes}) => card({flush: true}, table('Nodes', nodes, ({id}) => id, [
    {title: 'Node', cell: ({id, http}) => [h('strong', isolated(id)), h('span.hint', isolated(http))]},
    {title: 'Role', cell: (node) => badge(nodeStatus(node))},
    {title: 'Version', cell: ({version}) => version ?? UNKNOWN},
    {title: 'Up for', kind: 'number', cell: (node) => seconds(node.uptime_seconds)},
    {title: 'Lag in entries', kind: 'number', cell: (node) => count(node.lag_entries)},
    {title: 'Disk', cell: diskCell},
    {title: 'Actions', kind: 'buttons', cell: transferButton},
]));

/** @param {Api.Cluster} cluster */
function logsCard({nodes}) {
    const copiesOf = (/** @type {string} */ stream) => nodes.flatMap((node) => node.streams?.filter(({name}) => name === stream) ?? []);
    const streams = [...new Set(nodes.flatMap((node) => node.streams?.map(({name}) => name) ?? []))];
    const lead = 'Each node keeps a digest of its events. At the same offset the digests must be equal, and a node that differs stops.';
    return card({title: 'Do the logs agree?', lead, flush: true}, streams.length === 0
        ? empty('source', 'There is no stream yet', 'Each database that you connect gets a stream, and each node keeps a copy of it.')
        : table('Copies of the streams', streams, String, [
            {title: 'Stream', cell: (name) => h('strong', isolated(name))},
            {title: 'Copies', cell: (name) => mark(agreement(copiesOf(name)))},
            ...nodes.map((node) => ({title: node.id, cell: (/** @type {string} */ name) => {
                const copy = node.streams?.find((other) => other.name === name);
                return copy ? [mono(copy.digest.slice(0, 12)), h('span.hint', `up to offset ${offset(copy.end_offset)}`)] : UNKNOWN;
            }})),
        ]));
}

/** @param {Api.Cluster} cluster */
function factsCard(cluster) {
    const expiries = cluster.nodes.flatMap((node) =>
        [node.raft_certificate_expires_at ?? [], node.http_certificate_expires_at ?? []].flat());
    const canFinish = cluster.nodes.every((node) => (node.feature_level ?? 0) > cluster.feature_level);
    const finish = canFinish && confirmButton({label: 'Finish the upgrade', small: true}, {
        question: 'Finish the upgrade?', consequence: 'The new features become available, and no node can go back to the older version.',
        action: actions.finalizeUpgrade(), done: ({feature_level: level}) => `The cluster has the feature level ${level}.`,
    });
    return card({title: 'Details', actions: finish}, facts([
        ['Cluster id', mono(cluster.cluster_id)],
        ['Term', count(cluster.term)],
        ['Feature level', count(cluster.feature_level)],
        ['Serves this page', cluster.node ?? UNKNOWN],
        expiries.length > 0 && ['Next certificate expires', Time({at: expiries.sort()[0], ago: true})],
    ]));
}

/** @type {Page} */
export const page = component(() => {
    const {cluster, log} = useStore(watched);
    const refused = refusal(me(), ['view', 'monitor']);
    const leader = cluster && leaderOf(cluster);
    return [
        PageHead({title: 'Cluster', help: 'members',
            lead: cluster && (leader ? nodesSentence(cluster, leader) : 'No node leads at the moment.')}),
        refused ? card({}, empty('lock', 'Your key cannot see the cluster', refused)) : !cluster ? working() : [
            nodesCard(cluster),
            Alerts({about: ({code, subject_kind: kind}) => ['node', 'cluster'].includes(kind) && code !== 'no_source'}),
            logsCard(cluster),
            h('div.columns', card({title: 'What has happened'}, happeningList(log)), factsCard(cluster)),
        ],
    ];
});
