// A change of the leader, planned or not.
import assert from 'node:assert/strict';
import {it} from 'node:test';
import {api, sql, until} from './programs.js';
import {assertAccessible, play, press, sees} from './tab.js';

/** @param {import('./tab.js').Tab} tab */
const changes = (tab) => tab.getByRole('list', {name: 'Changes of the cluster'});

/** The steps of which something is known. @param {Api.Stats} stats */
const samples = ({times, series}) =>
    times.map((time, index) => ({time, events: series.events?.[index]})).filter(({events}) => events !== null);

/** The demo chooses the node of its link when it starts, and a busy machine may have caused elections since. @param {World} world */
async function atAFollower(world) {
    const demo = world.demo();
    const leader = await until('a leader', async () => (await api(demo, 'GET', 'cluster')).leader);
    const follower = demo.nodes.find(({id}) => id !== leader);
    assert.ok(follower);
    return {...world, demo: () => ({...demo, console_url: `${follower.http}/console/#key=${demo.token}`})};
}

/** @type {Scene} */
async function replaceTheLeader(tab, demo) {
    await sees(tab, 'All 3 nodes are in step');
    const {leader, term} = await api(demo, 'GET', 'cluster');
    const before = await until('a sample', async () => samples(await api(demo, 'GET', 'stats')).at(-3));
    const victim = demo.nodes.find(({id}) => id === leader);
    assert.ok(victim && !demo.console_url.startsWith(victim.http), 'a follower serves the page');

    process.kill(victim.pid, 'SIGKILL');

    await sees(changes(tab), `${leader}, the leader, stopped answering.`);
    await sees(changes(tab), /became the leader in term/);
    assert.equal(await tab.getByRole('alert').count(), 0);
    await sees(changes(tab), `${leader} is back.`);
    await sql(demo.postgres, 'insert into orders (id) select generate_series(1001, 1050)');
    await until('traffic in the chart', async () => /^Captured\s+(?!0\/s|–)/.test(await tab.locator('.legend').first().innerText()));
    const stats = await api(demo, 'GET', 'stats');
    assert.deepEqual(samples(stats).find(({time}) => time === before.time), before, 'the samples of the killed leader stay');
    assert.ok(stats.leaders[0].term <= term && stats.leaders.at(-1).term > term, 'the history names both leaders');
    const since = samples(stats).filter(({time}) => time > Date.parse(stats.leaders.at(-1).since) / 1000);
    assert.ok(since.every(({events}) => Number(events) >= 0 && Number(events) <= 50), 'the next leader counts no old event again');
    await assertAccessible(tab);
}

/** @type {Scene} */
async function transfer(tab, demo) {
    await press(tab, 'Cluster');
    await sees(tab, 'All 3 nodes are in step');
    await sees(tab, 'Identical');
    await assertAccessible(tab);
    const {leader} = await api(demo, 'GET', 'cluster');
    const next = demo.nodes.find(({id}) => id !== leader)?.id;
    await press(tab, `Make leader ${next}`);
    await press(tab.getByRole('dialog'), 'Make leader');
    await sees(changes(tab), `${next} became the leader`);
}

/** @type {Scene} */
async function loseTheOwnNode(tab, demo) {
    await sees(tab, 'All 3 nodes are in step');
    const own = demo.nodes.find(({http}) => demo.console_url.startsWith(http));
    assert.ok(own);

    process.kill(own.pid, 'SIGKILL');

    await sees(tab, `${own.id}, which serves this page, does not answer.`);
    await sees(changes(tab), `${own.id} answers this page again.`);
}

/** @param {World} world */
export function clusterSuite(world) {
    it('should show a killed leader being replaced', async () => play(await atAFollower(world), replaceTheLeader));
    it('should show that the logs agree, and transfer the leadership', () => play(world, transfer));
    it('should continue when its own node is back', () => play(world, loseTheOwnNode));
}
