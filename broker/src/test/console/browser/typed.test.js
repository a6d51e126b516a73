// What people type and paste gives the same result on every page, or a message.
import assert from 'node:assert/strict';
import {api, sql, until} from './programs.js';
import {onANode} from './suite.js';
import {assertAccessible, connectTo, press, sees, tick, type, visit, wasTold} from './tab.js';

/** @param {Target} node */
const urlOf = (node) => node.postgres.replace('postgres@', 'typist:hunter2@').replace(/\w+$/, 'typed');

/** @param {Target} node */
async function createDatabase(node) {
    await sql(node.postgres, 'create role typist login replication password \'hunter2\'', 'create database typed owner typist');
    await sql(urlOf(node), 'create schema sales', 'create table sales.leads (email text primary key, phone text)',
        'create table subscription_invoice_line_items (id int primary key)',
        'create table orders (id int primary key, amount int)', 'create table "v1.items" (id int primary key)',
        'create table "Say ""hi"", Ann" (organization_id int, subscription_number int, '
            + 'primary key (organization_id, subscription_number))');
}

/** @param {Tab} tab @param {string} label */
const valueOf = (tab, label) => tab.getByLabel(label, {exact: true}).inputValue();

/** @param {Tab} tab */
const everythingStored = (tab) => tab.evaluate(() => JSON.stringify([sessionStorage, localStorage, history.state, location.href]));

/** @param {Tab} tab @param {string} label @param {string} text */
const search = (tab, label, text) => type(tab, label, text).then(() => press(tab, 'Search'));

/** @param {Tab} tab @param {string} table @param {string} key */
async function findRow(tab, table, key) {
    await visit(tab, '#/history?stream=typed');
    await sees(tab, 'Why did my consumer not get row 42?');
    await type(tab, 'Table', table);
    await type(tab, 'Key', key);
    await press(tab, 'Find the row');
}

/** @param {Tab} tab */
async function assertKeyIsWhole(tab) {
    const lines = await tab.getByRole('table').getByText('subscription_number').evaluate((name) => name.getClientRects().length);
    assert.equal(lines, 1, 'the name of a key column is not broken');
    assert.ok(await tab.getByRole('table').evaluate((table) => table.scrollWidth <= (table.parentElement?.clientWidth ?? 0)), 'it fits');
}

onANode('the console with what people type', {
    async 'should keep the entries of the walk through Back and a reload, and capture tables with dots and quotes'(tab, node) {
        await createDatabase(node);
        await visit(tab, '#/sources');
        await sees(tab, 'The databases that Penstock reads.');
        await connectTo(tab, urlOf(node), 'typed');
        await press(tab, 'Tick all 5 tables');
        await tab.goBack();
        assert.equal(await valueOf(tab, 'Connection string'), urlOf(node));
        await tab.goForward();
        await sees(tab, '5 ticked');
        assert.doesNotMatch(await everythingStored(tab), /hunter2/);

        await tab.reload();
        await sees(tab, 'The browser does not store the password.');
        assert.deepEqual([await valueOf(tab, 'Connection string'), await valueOf(tab, 'Name of the source')],
            [urlOf(node).replace(':hunter2', ''), 'typed']);
        await assertAccessible(tab);
        await type(tab, 'Connection string', urlOf(node));
        await press(tab, 'Check the database');
        await press(tab, 'Choose tables');
        await sees(tab, 'The database is ready.');
        await press(tab, 'Capture 5 tables');
        await sees(tab, 'Your filter on real events');

        await tick(tab, /public\.orders/);
        await type(tab, 'Name', 'typed-orders');
        await tab.reload();
        await sees(tab, 'groups create typed-orders --stream typed --table public.orders');
        await press(tab, 'Add a destination instead');
        await tick(tab, /^Call an endpoint/);
        await type(tab, 'URL', 'http://127.0.0.1/hunter2');
        assert.doesNotMatch(await everythingStored(tab), /hunter2/);
        await tab.goBack();
        await press(tab, 'Create the group');
        await wasTold(tab, 'typed-orders is created.');
        await until('the source', async () => (await api(node, 'GET', 'sources/typed')).code === 'ok');
        await sql(urlOf(node), 'insert into orders values (42, 500)', 'insert into sales.leads values (\'ann@example.com\', \'555\')',
            'insert into "v1.items" values (7)', 'insert into "Say ""hi"", Ann" values (7, 42)');
    },

    async 'should break a key only between its columns'(tab) {
        for (const view of ['#/sources/typed?tab=tables', '#/tables?stream=typed']) {
            await visit(tab, view);
            await sees(tab.getByRole('columnheader'), view.includes('sources') ? 'Replica identity' : 'Newest version');
            await assertKeyIsWhole(tab);
            await assertAccessible(tab);
        }
    },

    async 'should find a row whose key is pasted from psql'(tab) {
        for (const [table, key] of /** @type {const} */ ([['orders', '  42 '], ['leads', ' ann@example.com  '],
            ['"leads"', '\'ann@example.com\''], ['v1.items', 'Key (id)=(7)'], ['Say "hi", Ann', '   7 |   42']])) {
            await findRow(tab, table, key);
            await sees(tab, '1 version');
        }
        await findRow(tab, 'orders', 'idd=42');
        await sees(tab, 'None of its events has this key in id.');
        await assertAccessible(tab);
    },

    async 'should read the name of a table alike on each page, and name what is misspelt'(tab) {
        await visit(tab, '#/events?stream=typed');
        for (const [table, command] of /** @type {const} */ ([[' leads ', '--table sales.leads'], ['v1.items', '--table public.v1.items'],
            ['Say "hi", Ann', '"Say ""hi"", Ann"'], ['orders', '--table public.orders']])) {
            await search(tab, 'Table', table);
            await tab.getByText(command).waitFor({state: 'attached'});
            await sees(tab, /^1 event between/);
        }
        await search(tab, 'Expression', 'record.amuont > 100');
        await sees(tab, /did you mean .*amount/);
        await assertAccessible(tab);
        await search(tab, 'Table', 'ordres');
        await sees(tab, /did you mean public\.orders/);

        await visit(tab, '#/new-destination?stream=typed&purpose=endpoint');
        await type(tab, 'Search the tables', 'ord*');
        await sees(tab, 'public.ord*');
        await press(tab, 'Add a rule for a column');
        await type(tab, 'Table of rule 1', 'leads');
        await type(tab, 'Column of rule 1', 'phone');
        await sees(tab, 'That is sales.leads.');
        await sees(tab, '{"exclude":{"sales.leads":["phone"]}}');
        await assertAccessible(tab);
    },

    async 'should read a time in the zone of the browser, and refuse one that does not exist'(tab, _node, context) {
        const browser = await tab.context().newCDPSession(tab);
        await browser.send('Emulation.setTimezoneOverride', {timezoneId: 'Europe/Berlin'});
        context.after(() => browser.detach().catch(() => undefined));
        await visit(tab, '#/events?stream=typed&tables=orders');
        const printed = await tab.getByRole('table').locator('time').innerText();
        await search(tab, 'From', printed);
        await sees(tab, `${printed} (Europe/Berlin).`);
        await sees(tab.getByRole('table'), 'public.orders');
        await search(tab, 'From', '2026-07-01 10:00');
        await sees(tab, 'The list begins at 2026-07-01 10:00:00 (Europe/Berlin).');
        assert.match(decodeURIComponent(tab.url()), /since=2026-07-01T08:00:00(\.0+)?Z/);
        assert.equal(await valueOf(tab, 'From'), '2026-07-01 10:00');
        await assertAccessible(tab);
        await search(tab, 'From', '2026-02-30');
        await sees(tab, 'The time \'2026-02-30\' does not exist');

        await visit(tab, '#/consumers/typed-orders');
        await press(tab, 'Seek');
        await type(tab, 'Position', '2026-10-25 02:30');
        await sees(tab, 'comes twice');
        await type(tab, 'Position', printed);
        await sees(tab, `${printed} (Europe/Berlin).`);
        await sees(tab, /groups seek typed-orders --at \S+Z/);
        await assertAccessible(tab);
        await tab.keyboard.press('Escape');
        await press(tab, 'Replay');
        await type(tab, 'Until', '2026-02-30');
        await press(tab, 'Preview');
        await sees(tab, 'The time \'2026-02-30\' does not exist');
        await type(tab, 'Until', '');
        await type(tab, 'From', printed);
        await press(tab, 'Preview');
        await sees(tab, `${printed} (Europe/Berlin).`);
        await assertAccessible(tab);
    },
});
