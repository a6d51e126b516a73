// What is certain to fail is refused before it starts, and what was taken away can be brought back or removed.
import assert from 'node:assert/strict';
import {api, sql, until} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, confirm, press, sees, visit, wasTold} from './tab.js';

/** @param {Tab} tab @param {string} name of the button in the dialog */
const seesRefused = (tab, name) => tab.getByRole('dialog').getByRole('button', {name, exact: true, disabled: true}).waitFor();

/** @param {Tab} tab @param {Target} demo */
async function backfill(tab, demo) {
    await press(tab, 'Backfill public.log');
    await sees(tab, 'has no primary key');
    await seesRefused(tab, 'Start the backfill');
    await assertAccessible(tab);
    await confirm(tab, 'Cancel');

    await press(tab, 'Backfill public.sales');
    await sees(tab, 'The rows are in 2 partitions');
    await assertAccessible(tab);
    await tab.getByLabel('Who gets the rows').selectOption('*');
    await confirm(tab, 'Start the backfill');
    await until('the rows of both partitions', async () => {
        const {backfills} = /** @type {{backfills: Api.Backfill[]}} */ (await api(demo, 'GET', 'sources/branch/backfills'));
        return backfills.map(({table, state, rows}) => `${table} ${state} ${rows}`).join() === 'public.north done 1,public.south done 2';
    });
}

/** @param {Tab} tab @param {'Exclude' | 'Include'} verb */
async function changeColumn(tab, verb) {
    await press(tab, `${verb} a column of public.staff`);
    assert.deepEqual(await tab.getByLabel('Column', {exact: true}).getByRole('option').allInnerTexts(), ['Choose one', 'pin']);
    await tab.getByLabel('Column', {exact: true}).selectOption('pin');
    await sees(tab, 'arlier events');
    await confirm(tab, `${verb} the column`);
}

/** @param {Tab} tab */
async function excludeAndInclude(tab) {
    await visit(tab, '#/sources/branch?tab=tables');
    await changeColumn(tab, 'Exclude');
    await sees(tab.getByRole('row', {name: /public.staff/}), 'Excluded: pin');
    await assertAccessible(tab);
    await changeColumn(tab, 'Include');
    await tab.getByText('Excluded: pin').waitFor({state: 'detached'});
}

/** @param {Tab} tab @param {Target} demo */
async function deleteAll(tab, demo) {
    await api(demo, 'POST', 'timers', {name: 'shifts', stream: 'branch', table: 'public.sales', due: 'at'});
    await api(demo, 'POST', 'groups', {name: 'reminders', stream: 'branch', filter: {tables: ['timers.shifts']}});
    await visit(tab, '#/timers/shifts');
    await press(tab, 'Delete');
    await sees(tab, 'They are read by reminders, which gets no more.');
    await assertAccessible(tab);
    await confirm(tab, 'Delete');
    await until('the end of the timer', async () => (await api(demo, 'GET', 'timers')).timers.length === 0);
    await wasTold(tab, 'shifts is deleted.');

    await api(demo, 'DELETE', 'sources/branch?drop=true');
    await visit(tab, '#/sources');
    await press(tab, 'Delete the stream branch');
    await sees(tab.getByRole('dialog'), 'reminders');
    await seesRefused(tab, 'Delete');
    await assertAccessible(tab);
    await confirm(tab, 'Cancel');
    await api(demo, 'DELETE', 'groups/reminders');
    await assertAccessible(tab);
    await visit(tab, '#/sources/branch');
    await press(tab, 'Delete the stream');
    await confirm(tab, 'Delete');
    await wasTold(tab, 'The stream branch is deleted.');
    await tab.getByRole('table', {name: 'Streams without a source'}).waitFor({state: 'detached'});
    await assert.rejects(api(demo, 'GET', 'streams/branch'));
}

onTheDemo('the console with actions that would fail', {
    async 'should refuse what would fail, copy partitions, include a column again, and delete a stream'(tab, demo) {
        await sql(demo.postgres, 'create database branch');
        const url = Object.assign(new URL(demo.postgres), {pathname: '/branch'}).href;
        await sql(url, `create table sales (id int primary key, at timestamptz) partition by range (id);
            create table north partition of sales for values from (0) to (10);
            create table south partition of sales for values from (10) to (20);
            create table staff (id int primary key, pin int);
            create table log (line text);
            alter table log replica identity full;
            create unlogged table scratch (id int primary key);
            insert into sales values (1), (11), (12)`);
        await api(demo, 'POST', 'sources', {name: 'branch', url, tables: ['public.sales', 'public.staff', 'public.log']});
        await until('the source', async () => (await api(demo, 'GET', 'sources/branch')).code === 'ok');
        await visit(tab, '#/sources/branch?tab=tables');
        await tab.getByRole('button', {name: 'Add public.scratch', disabled: true}).waitFor();

        await backfill(tab, demo);
        await excludeAndInclude(tab);
        await deleteAll(tab, demo);
    },
});
