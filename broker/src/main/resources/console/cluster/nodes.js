// The nodes at a glance, and what has happened to them while the console was open.
import {bytes, counted} from '../logic/format.js';
import {nodeStatus} from '../logic/health.js';
import {h} from '../ui/h.js';
import {icon} from '../ui/icons.js';
import {isolated, mark, Time} from '../ui/text.js';

/** @param {Api.Node} node */
function note({role, term, lag_entries: lag, in_step: inStep, disk}) {
    if (role === 'down') {
        return 'does not answer';
    }
    if (inStep === false && lag) {
        return `${counted(lag, 'change')} behind`;
    }
    return disk ? `${bytes(disk.free_bytes)} free` : `term ${term}`;
}

/** @param {Api.Cluster} cluster */
export const nodeTiles = ({nodes}) => h('ul.nodes', {'aria-label': 'Nodes'}, nodes.map((node) =>
    h('li', {key: node.id, class: node.role},
        h('strong', isolated(node.id), node.role === 'leader' && icon('star')),
        mark(nodeStatus(node)),
        h('span.hint', note(node)))));

/** @param {import('../shell/watch.js').Watched['log']} log */
export const happeningList = (log) => (log.length === 0
    ? h('p.hint', 'No node has failed and the leader has stayed the same since you opened the console.')
    : h('ol.happenings', {'aria-label': 'Changes of the cluster'}, log.map(({at, tone, text}) =>
        h('li', {class: tone}, Time({at}), icon(tone), isolated(text)))));
