// The console in Chromium, on real nodes and a real Postgres. The suites share nodes and tabs, because starting them costs most.
// Those of the demo's cluster run beside those of single nodes, which share only Postgres with them.
import assert from 'node:assert/strict';
import {rmSync} from 'node:fs';
import {after, before, describe, it} from 'node:test';
import {access} from './access.js';
import {BACKUP_SETTINGS, backups, noBackups} from './backups.js';
import {cluster} from './cluster.js';
import {confirmed} from './confirmed.js';
import {consumers} from './consumers.js';
import {documents} from './documents.js';
import {events} from './events.js';
import {forms} from './forms.js';
import {interruptions} from './interruptions.js';
import {api, demoInfo, DIRECTORY, PORT, startDemo, startNode, stopDemo} from './programs.js';
import {refusals} from './refusals.js';
import {results} from './results.js';
import {snippets} from './snippets.js';
import {launch, signIn, stage} from './tab.js';
import {tutorials} from './tutorials.js';
import {typed} from './typed.js';
import {walk} from './walk.js';

const browser = await launch();

/** Declares suites that run in this order in one tab. @param {() => Promise<Target>} find @param {Record<string, Suite>} suites */
function inOneTab(find, suites) {
    const play = stage(browser);
    for (const [name, suite] of Object.entries(suites)) {
        describe(name, () => Object.entries(suite).forEach(([title, scene]) => it(title, (context) => play(async (tab) => {
            const target = await find();
            await signIn(tab, target);
            await scene(tab, target, context);
        }))));
    }
}

/** The first test that runs starts the node. @param {number} port @param {string} settings @param {Record<string, Suite>} suites */
function onANode(port, settings, suites) {
    /** @type {ReturnType<typeof startNode> | undefined} */
    let node;
    after(async () => (await node)?.stop());
    inOneTab(async () => (await (node ??= startNode(port, settings))).target(), suites);
}

describe('the console', {concurrency: 2}, () => {
    /** @type {Target} */
    let demo;
    before(async () => (demo = await startDemo()));
    after(async () => {
        await Promise.all([browser.close(), stopDemo()]);
        rmSync(DIRECTORY, {recursive: true, force: true});
    });

    describe('on a cluster', {concurrency: 1}, () => {
        it('should get a link to a follower from the demo', async () => {
            const {leader} = await api(demo, 'GET', 'cluster');
            assert.ok(demoInfo().nodes.some(({id, http}) => id !== leader && demo.console_url.startsWith(http)));
        });
        // The events come late, because every later search would read the one of 16 MiB. The last suite kills nodes.
        inOneTab(async () => demo, {
            'with other keys': access, 'with groups': consumers, 'with programs to copy': snippets, 'with documents': documents,
            'with forms': forms, 'with changes beside a dialog': confirmed,
            'with actions that would fail': refusals, 'with interruptions': interruptions,
            'without backups': noBackups, 'with events': events, 'with a cluster that changes': cluster,
        });
    });

    describe('on a single node', {concurrency: 1}, () => {
        describe('that is new', () => onANode(PORT + 10, '', {'without a source': walk, 'with the tutorials of others': tutorials}));
        describe('that has a schedule', () => onANode(PORT + 11, BACKUP_SETTINGS, {
            'with backups': backups, 'with results that differ from the request': results, 'with what people type': typed,
        }));
    });
});
