// What every page says while its node or the leader is missing.
import {useLayoutEffect} from 'preact/hooks';
import {useStore} from '../api/hooks.js';
import {base, session} from '../api/session.js';
import {signInFragment} from '../logic/address.js';
import {leaderOf} from '../logic/health.js';
import {button} from '../ui/button.js';
import {component, h} from '../ui/h.js';
import {notice} from '../ui/layout.js';
import {Time} from '../ui/text.js';
import {watched} from './watch.js';

/**
 * The nodes that the browser can probably reach: none behind a proxy, which chooses the node itself.
 * @param {Api.Cluster} cluster
 */
function otherNodes({nodes, node: own}) {
    const sameHost = (/** @type {string} */ url) => url.replace('//localhost:', '//127.0.0.1:');
    const isDirect = nodes.some((node) => sameHost(node.http) === sameHost(base));
    return isDirect ? nodes.filter((node) => node.id !== own && node.role !== 'down' && /^https?:\/\//.test(node.http)) : [];
}

/** The key goes along in the fragment, and only after a click: the page itself asks no other host. @param {Api.Node} node */
const continueOn = (node) => button({
    label: `Continue on ${node.id}`, small: true,
    onClick: () => location.assign(`${node.http}/console/${signInFragment(session.get().token ?? '', location.hash)}`),
});

/** Keeps a scrolled page in place, because a banner above it would push a form's error out of sight. @param {unknown[]} causes */
function useSteadyPage(causes) {
    const top = () => document.querySelector('.page')?.getBoundingClientRect().top ?? 0;
    const before = top();
    useLayoutEffect(() => {
        if (before < 0) {
            scrollBy(0, top() - before);
        }
    }, causes);
}

/** @type {Component<{quiet: boolean}>} `quiet` on the overview, whose headline says that there is no leader */
export const Connection = component(({quiet}) => {
    const {cluster, lostAt} = useStore(watched);
    const isLeaderless = cluster && !leaderOf(cluster);
    useSteadyPage([lostAt, isLeaderless]);
    if (lostAt) {
        const others = cluster ? otherNodes(cluster) : [];
        return h('div.connection', notice('warn',
            h('strong', `${cluster?.node ?? 'The node'}, which serves this page, does not answer.`),
            h('p', 'You see the state of ', Time({at: lostAt}), '. The page continues by itself when the node is back.',
                others.length > 0 && ' If only this node has failed, the others carry on without it.'),
            others.length > 0 && h('div.actions', others.map(continueOn))));
    }
    return !quiet && isLeaderless
        && h('div.connection', notice('info', 'The cluster has no leader at the moment. This page continues when one is elected.'));
});
