// The console keeps the work of a person, and says what is true, when a request, the node or the source is interrupted.
import assert from 'node:assert/strict';
import {api, sql, until} from './programs.js';
import {onTheDemo} from './suite.js';
import {confirm, loseAnswer, press, pressAndConfirm, sees, tick, type, visit} from './tab.js';

onTheDemo('the console with interruptions', {
    async 'should keep the error of a long form in sight, and explain a name that a lost answer has taken'(tab, demo) {
        await visit(tab, '#/new-destination?purpose=endpoint');
        await type(tab, 'Name', 'unheard');
        await type(tab, 'URL', 'http://127.0.0.1:1/');
        await tick(tab, /^All tables/);
        await type(tab, 'Expression', 'false');
        await loseAnswer(tab, 'webhooks');
        await press(tab, 'Add the destination');
        await sees(tab, 'may or may not have been carried out');
        const isInSight = () => tab.getByRole('button', {name: 'Add the destination'})
            .evaluate((element) => element.getBoundingClientRect().bottom <= innerHeight + 1);
        await until('the button in sight', isInSight);
        await tab.route('**/v1/cluster', (route) => route.abort());
        await sees(tab, 'which serves this page, does not answer');
        assert.ok(await isInSight(), 'the banner leaves the button in sight');
        await tab.unrouteAll();
        await press(tab, 'Add the destination');
        await sees(tab, 'probably from your earlier request');
        await api(demo, 'DELETE', 'webhooks/unheard');
    },

    async 'should offer no button that could vanish when its list arrives'(tab) {
        await tab.route('**/v1/timers', () => undefined);
        await visit(tab, '#/timers');
        await sees(tab, 'A timer sends a row');
        assert.equal(await tab.getByRole('link', {name: 'Add a timer'}).count(), 0);
        await tab.unrouteAll();
    },

    async 'should lock a second rotation during the overlap of the first'(tab, demo) {
        await api(demo, 'POST', 'webhooks',
            {name: 'twice', url: 'http://127.0.0.1:1/', filter: {tables: ['*.*'], actions: ['truncate']}});
        await visit(tab, '#/destinations/twice');
        await pressAndConfirm(tab, 'Rotate the secret');
        await confirm(tab, 'Done');
        await press(tab, 'Rotate the secret');
        await sees(tab, 'The overlap of the last rotation still runs.');
        await type(tab, 'Overlap', '0s');
        await confirm(tab, 'Rotate the secret');
        await sees(tab.getByRole('dialog'), /^whsec_/);
        await api(demo, 'DELETE', 'webhooks/twice');
    },

    async 'should keep the name and the focus when the stream changes, and not call anything of a paused source live'(tab, demo) {
        await sql(demo.postgres, 'create database annex');
        const url = Object.assign(new URL(demo.postgres), {pathname: '/annex'}).href;
        await sql(url, 'create table visits (id int primary key, due timestamptz)');
        await api(demo, 'POST', 'sources', {name: 'annex', url, tables: ['public.visits']});
        await until('the source', async () => (await api(demo, 'GET', 'sources/annex')).code === 'ok');
        const forms = /** @type {const} */ (
            [['new-timer', 'Table', 'Add the timer'], ['new-documents', 'Root table', 'Build the documents']]);
        for (const [page, table, save] of forms) {
            await visit(tab, `#/${page}`);
            await sees(tab, save);
            await type(tab, 'Name', 'annexed');
            const stream = tab.getByLabel('Stream', {exact: true});
            await stream.press('a');
            await tab.getByLabel(table, {exact: true}).selectOption('public.visits');
            assert.equal(await tab.getByLabel('Name', {exact: true}).inputValue(), 'annexed');
            assert.ok(await stream.evaluate((element) => element === document.activeElement), 'the choice keeps the focus');
            if (page === 'new-timer') {
                await type(tab, 'Due', 'due');
            }
            await press(tab, save);
            await sees(tab, /^Live$/);
            await api(demo, 'POST', 'sources/annex/pause');
            await sees(tab, /^The source is paused$/);
            await api(demo, 'POST', 'sources/annex/resume');
            await api(demo, 'DELETE', `${page === 'new-timer' ? 'timers' : 'documents'}/annexed`);
        }
        await api(demo, 'DELETE', 'sources/annex?drop=true');
        await api(demo, 'DELETE', 'streams/annex');
    },
});
