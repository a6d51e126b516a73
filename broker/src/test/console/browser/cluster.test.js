// The cluster of the demo, and a change of its leader, planned or not.
import assert from 'node:assert/strict';
import {api, demoInfo, sql, until, whileKilled} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, confirm, press, sees, signIn} from './tab.js';

/** @param {Tab} tab */
const changes = (tab) => tab.getByRole('list', {name: 'Changes of the cluster'});

/** The steps of which something is known. @param {Api.Stats} stats */
const samples = ({times, series}) =>
    times.map((time, index) => ({time, events: series.events?.[index]})).filter(({events}) => events !== null);

/**
 * Signs in at the leader or at a follower, unless such a node serves the page already, and returns its id.
 * @param {Tab} tab @param {Target} demo @param {'leader' | 'follower'} role
 */
async function moveTo(tab, demo, role) {
    const leader = await until('a leader', async () => (await api(demo, 'GET', 'cluster')).leader);
    const fitting = demoInfo().nodes.filter(({id}) => (id === leader) === (role === 'leader'));
    const node = fitting.find(({http}) => tab.url().startsWith(http)) ?? fitting[0] ?? assert.fail(`the demo has no ${role}`);
    if (!tab.url().startsWith(node.http)) {
        await signIn(tab, {...demo, console_url: `${node.http}/console/#key=${demo.token}`});
    }
    await sees(tab, 'All 3 nodes are in step');
    return node.id;
}

onTheDemo('the console with a cluster that changes', {
    async 'should get a link to a follower from the demo'(_tab, demo) {
        const {leader} = await api(demo, 'GET', 'cluster');
        assert.ok(demoInfo().nodes.some(({id, http}) => id !== leader && demo.console_url.startsWith(http)));
    },

    async 'should say how to schedule backups'(tab) {
        await press(tab, 'Backups');
        await sees(tab, 'No backups are scheduled');
    },

    async 'should show a killed leader being replaced'(tab, demo) {
        const before = await until('a sample', async () => samples(await api(demo, 'GET', 'stats')).at(-3));
        const own = await moveTo(tab, demo, 'follower');
        const {leader, term} = await api(demo, 'GET', 'cluster');
        assert.notEqual(own, leader, 'a follower serves the page');

        await whileKilled(leader, async () => {
            await sees(changes(tab), `${leader}, the leader, stopped answering.`);
            await sees(changes(tab), /became the leader in term/);
            assert.equal(await tab.getByRole('alert').count(), 0);
        });

        await sees(changes(tab), `${leader} is back.`);
        await sql(demo.postgres, 'insert into orders (id) select generate_series(1001, 1050)');
        // The legend shows only the newest sample, which a slow page can miss. Therefore rows keep coming.
        await until('traffic in the chart', async () => {
            await sql(demo.postgres, 'insert into customers default values');
            return /^Captured\s+(?!0\/s|–)/.test(await tab.locator('.legend').first().innerText());
        }, 1000);
        // The traffic in the chart may be from before the kill.
        await until('a sample of the next leader', async () => (await api(demo, 'GET', 'stats')).leaders.at(-1).term > term);
        const stats = await api(demo, 'GET', 'stats');
        assert.deepEqual(samples(stats).find(({time}) => time === before.time), before, 'the samples of the killed leader stay');
        assert.ok(stats.leaders[0].term <= term && stats.leaders.at(-1).term > term, 'the history names both leaders');
        const since = samples(stats).filter(({time}) => time > Date.parse(stats.leaders.at(-1).since) / 1000);
        assert.ok(since.every(({events}) => Number(events) >= 0 && Number(events) <= 50), 'the next leader counts no old event again');
        await assertAccessible(tab);
    },

    async 'should show that the logs agree, and transfer the leadership'(tab, demo) {
        await press(tab, 'Cluster');
        await sees(tab, 'All 3 nodes are in step');
        await sees(tab, 'Identical');
        await assertAccessible(tab);
        const {leader} = await api(demo, 'GET', 'cluster');
        const next = demoInfo().nodes.find(({id}) => id !== leader)?.id;
        await press(tab, `Make leader ${next}`);
        await confirm(tab, 'Make leader');
        await sees(changes(tab), `${next} became the leader`);
    },

    async 'should continue when its own node is back'(tab, demo) {
        const own = await moveTo(tab, demo, 'leader');

        await whileKilled(own, () => sees(tab, `${own}, which serves this page, does not answer.`));

        await sees(changes(tab), `${own} answers this page again.`);
    },
});
