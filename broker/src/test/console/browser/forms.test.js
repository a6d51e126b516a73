// A form saves all that was typed, or shows the field that keeps it from that.
import assert from 'node:assert/strict';
import {api, sql} from './programs.js';
import {onTheDemo} from './suite.js';
import {confirm, press, sees, type, unfold, visit} from './tab.js';

/** Waits until the browser shows the error of a field. @param {Tab} tab @param {string} label */
const isAskedFor = (tab, label) => tab.getByLabel(label, {exact: true}).and(tab.locator(':invalid:focus')).waitFor();

onTheDemo('the console with forms', {
    async 'should unfold a field that is not valid'(tab) {
        await visit(tab, '#/new-consumer');
        await type(tab, 'Name', 'folded');
        await unfold(tab, 'More settings');
        await type(tab, 'Deliveries before a dead letter', 'abc');
        await unfold(tab, 'More settings');
        await press(tab, 'Create the group');
        await isAskedFor(tab, 'Deliveries before a dead letter');
    },

    async 'should tick a table with Enter, and not create a group without one that was typed'(tab) {
        await visit(tab, '#/new-consumer');
        await type(tab, 'Name', 'searched');
        await type(tab, 'Search the tables', 'tenant_*.orders');
        await press(tab, 'Create the group');
        await isAskedFor(tab, 'Search the tables');
        await tab.keyboard.press('Enter');
        await tab.getByRole('checkbox', {name: 'tenant_*.orders', checked: true}).waitFor();
    },

    async 'should ask for the value of a secret header that is renamed'(tab, demo) {
        await api(demo, 'POST', 'webhooks',
            {name: 'renamed', url: 'http://127.0.0.1:1/', headers: {'X-Old': 'sesame'}, filter: {tables: ['*.*'], actions: ['truncate']}});
        await visit(tab, '#/consumers/renamed');
        await press(tab, 'Edit the endpoint');
        await type(tab, 'Name of header 1', 'X-New');
        await confirm(tab, 'Save');
        await isAskedFor(tab, 'Value of header 1');
        await type(tab, 'Value of header 1', 'sesame');
        await confirm(tab, 'Add a header');
        await type(tab, 'Name of header 2', 'x-new');
        await type(tab, 'Value of header 2', 'other');
        await confirm(tab, 'Save');
        await isAskedFor(tab, 'Name of header 2');
        await confirm(tab, 'Delete header 2');
        await confirm(tab, 'Save');
        await tab.getByRole('dialog').waitFor({state: 'hidden'});
        assert.deepEqual((await api(demo, 'GET', 'webhooks/renamed')).headers, ['x-new']);
        await api(demo, 'DELETE', 'webhooks/renamed');
    },

    async 'should add a join with Enter, and not save without one that was typed'(tab, demo) {
        await sql(demo.postgres, `create table twins (id int primary key, born int);
            grant select on twins to public;
            alter publication penstock add table twins;
            insert into twins values (1, 2000)`);
        await press(tab, 'Documents');
        await press(tab, 'Define documents');
        await type(tab, 'Name', 'twin_docs');
        await tab.getByLabel('Root table').selectOption('public.twins');
        await unfold(tab, 'Join a table without a foreign key');
        await type(tab, 'Join', 'twins on born = born as peers');
        await press(tab, 'Build the documents');
        await isAskedFor(tab, 'Join');
        await tab.keyboard.press('Enter');
        await sees(tab.getByRole('complementary'), '"peers"');
        assert.ok(await tab.getByRole('button', {name: 'Build the documents'}).isVisible());
    },
});
