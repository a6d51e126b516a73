// The states of the cluster and its parts, in words.
import {counted, listed} from './format.js';

/** A node that was killed can be named as the leader until the next one is elected. @param {Api.Cluster} cluster */
export const leaderOf = (cluster) => cluster.nodes.find((node) => node.id === cluster.leader && node.role === 'leader')?.id;

/** @param {Api.Node} node @returns {Status} */
export function nodeStatus(node) {
    if (node.role === 'down') {
        return {tone: 'bad', word: 'Down'};
    }
    if (node.role === 'follower') {
        return node.in_step === false ? {tone: 'warn', word: 'Catching up'} : {tone: 'good', word: 'Follower'};
    }
    return node.role === 'leader' ? {tone: 'good', word: 'Leader'} : {tone: 'warn', word: 'Candidate'};
}

/** @param {{code: string, phase?: string}} source @returns {Status} */
export function sourceStatus({code, phase}) {
    if (phase === 'stopped') {
        return {tone: 'bad', word: 'Stopped'};
    }
    if (code === 'ok' || code === 'paused') {
        return code === 'ok' ? {tone: 'good', word: 'Streaming'} : {tone: 'idle', word: 'Paused'};
    }
    return {tone: phase === 'intent' ? 'info' : 'warn', word: code.charAt(0).toUpperCase() + code.slice(1).replaceAll('_', ' ')};
}

/**
 * Why a list that follows a stream is not live, if it is not. A key without the scope monitor cannot know.
 * @param {string} stream @param {Api.Cluster | undefined} cluster @param {boolean} isLost whether its requests fail
 * @returns {Status | undefined}
 */
export function notLive(stream, cluster, isLost) {
    const source = cluster?.sources.find(({name}) => name === stream);
    if (isLost) {
        return {tone: 'warn', word: 'Interrupted'};
    }
    if (!source) {
        return {tone: 'idle', word: cluster ? 'Following a stream without a source' : 'Following the stream'};
    }
    const {tone, word} = sourceStatus(source);
    if (source.code === 'paused') {
        return {tone, word: 'The source is paused'};
    }
    return source.code === 'ok' ? undefined : {tone, word: `Source: ${word}`};
}

/**
 * Documents and timers are live only while their source streams.
 * @param {Pick<Api.Documents | Api.Timer, 'stream' | 'state'>} derived @param {Api.Cluster | undefined} cluster
 */
export const haltedBySource = ({stream, state}, cluster) =>
    (state === 'live' && cluster?.sources.some(({name}) => name === stream) ? notLive(stream, cluster, false) : undefined);

/** One sentence on the cluster, and one that adds to it. @param {Api.Cluster} cluster @param {Api.Alert[] | undefined} alerts */
export function health(cluster, alerts) {
    const all = cluster.nodes.length;
    const leader = leaderOf(cluster);
    const down = cluster.nodes.filter((node) => node.role === 'down').map((node) => node.id);
    const problems = alerts?.filter((alert) => alert.severity !== 'info') ?? [];
    const critical = problems.find((alert) => alert.severity === 'critical');
    const unwell = cluster.sources.filter((source) => !['ok', 'paused'].includes(source.code)).map((source) => source.name);
    /** @param {Tone} tone @param {string} headline @param {string} detail */
    const said = (tone, headline, detail) => ({tone, headline, detail});
    if (leader === undefined) {
        return down.length * 2 >= all
            ? said('bad', 'The cluster has no majority', `${listed(down)} cannot be reached. Postgres keeps new changes meanwhile.`)
            : said('info', 'The nodes are electing a leader', 'Stored events are safe, and Postgres keeps new changes meanwhile.');
    }
    if (critical) {
        return said('bad', 'The cluster needs your attention', critical.summary);
    }
    if (down.length > 0) {
        return said('warn', `${listed(down)} ${down.length > 1 ? 'are' : 'is'} down`, `The other nodes carry on, and ${leader} leads.`);
    }
    if (unwell.length > 0) {
        return said('warn', `No changes arrive from ${listed(unwell)}`, 'The page of the source says why.');
    }
    const working = headline(cluster);
    return problems.length > 0
        ? said('warn', `${working}, with ${counted(problems.length, 'warning')}`, nodesSentence(cluster, leader))
        : said(alerts ? 'good' : 'info', working, nodesSentence(cluster, leader));
}

/** @param {Api.Cluster} cluster */
function headline({sources}) {
    if (sources.length === 0) {
        return 'Penstock is ready for a database';
    }
    return sources.every((source) => source.code === 'paused') ? 'Every source is paused' : 'Changes are flowing';
}

/** @param {Api.Cluster} cluster @param {string} leader */
export function nodesSentence({nodes, may_fail: spare}, leader) {
    const down = nodes.filter((node) => node.role === 'down').map((node) => node.id);
    const behind = nodes.filter((node) => node.in_step === false).map((node) => node.id);
    if (nodes.length === 1) {
        return `${leader} is the only node, so the log has no second copy.`;
    }
    if (down.length > 0) {
        return `${leader} leads, and ${listed(down)} cannot be reached.`;
    }
    if (behind.length > 0) {
        return `${leader} leads, and ${listed(behind)} ${behind.length > 1 ? 'are' : 'is'} catching up.`;
    }
    return `All ${nodes.length} nodes are in step, and ${leader} leads.${spare ? ` ${counted(spare, 'node')} may fail.` : ''}`;
}

/** What has happened between two descriptions of the cluster. @param {Api.Cluster} before @param {Api.Cluster} after */
export function happenings(before, after) {
    /** @type {{tone: Tone, text: string}[]} */
    const found = [];
    for (const node of after.nodes) {
        const was = before.nodes.find((other) => other.id === node.id)?.role;
        if (node.role === 'down' && was !== 'down') {
            found.push({tone: 'warn', text: `${node.id}${was === 'leader' ? ', the leader,' : ''} stopped answering.`});
        } else if (node.role !== 'down' && (was ?? 'down') === 'down') {
            found.push({tone: 'good', text: `${node.id} ${was ? 'is back' : 'has joined'}.`});
        }
    }
    const leader = leaderOf(after);
    if (leader !== undefined && (leader !== leaderOf(before) || after.term !== before.term)) {
        found.push({tone: 'info', text: `${leader} became the leader in term ${after.term}.`});
    }
    return found;
}

/**
 * Digests can be compared only at the same offset.
 * @param {{end_offset: string, digest: string}[]} copies of one stream, from the nodes that answer
 * @returns {Status}
 */
export function agreement(copies) {
    const compared = copies.filter((copy) => copies.some((other) => other !== copy && other.end_offset === copy.end_offset));
    if (compared.some((copy) => compared.some((other) => other.end_offset === copy.end_offset && other.digest !== copy.digest))) {
        return {tone: 'bad', word: 'They differ'};
    }
    if (copies.length < 2) {
        return {tone: 'idle', word: 'One copy'};
    }
    return new Set(copies.map((copy) => copy.end_offset)).size === 1 ? {tone: 'good', word: 'Identical'} : {tone: 'good',
        word: 'No difference'};
}
