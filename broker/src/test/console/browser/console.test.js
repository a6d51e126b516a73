// The console in Chromium, on real nodes and a real Postgres. All suites share one demo, because starting it takes longest.
import assert from 'node:assert/strict';
import {mkdtempSync, rmSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {after, before, describe, it} from 'node:test';
import {accessSuite} from './access.js';
import {backupsSuite} from './backups.js';
import {clusterSuite} from './cluster.js';
import {consumersSuite} from './consumers.js';
import {documentsSuite} from './documents.js';
import {eventsSuite} from './events.js';
import {api, freePorts, startDemo} from './programs.js';
import {snippetsSuite} from './snippets.js';
import {launch} from './tab.js';
import {tutorialsSuite} from './tutorials.js';
import {walkSuite} from './walk.js';

describe('the console', () => {
    const world = /** @type {World} */ ({});
    /** @type {ReturnType<typeof startDemo> | undefined} */
    let demo;

    before(async () => {
        world.directory = mkdtempSync(join(tmpdir(), 'penstock-console-'));
        world.port = await freePorts();
        demo = startDemo(world.directory, world.port);
        world.demo = demo.info;
        world.browser = await launch();
        await demo.ready();
    });

    after(async () => {
        await Promise.all([world.browser?.close(), demo?.stop()]);
        rmSync(world.directory, {recursive: true, force: true});
    });

    it('should get a link to a follower from the demo', async () => {
        const {nodes, console_url: link} = world.demo();
        const {leader} = await api(world.demo(), 'GET', 'cluster');
        assert.ok(nodes.some(({id, http}) => id !== leader && link.startsWith(http)));
    });

    describe('on a node without a source', () => walkSuite(world));
    describe('with the tutorials of others', () => tutorialsSuite(world));
    describe('with events', () => eventsSuite(world));
    describe('with groups', () => consumersSuite(world));
    describe('with programs to copy', () => snippetsSuite(world));
    describe('with other keys', () => accessSuite(world));
    describe('with documents', () => documentsSuite(world));
    describe('with backups', () => backupsSuite(world));
    describe('with a cluster that changes', () => clusterSuite(world));
});
