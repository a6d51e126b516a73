// From a node without a source to an acknowledged event, by keyboard.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {join} from 'node:path';
import {text} from 'node:stream/consumers';
import {promisify} from 'node:util';
import {operate} from './operate.js';
import {api, DIRECTORY, serve, sql, until} from './programs.js';
import {onANode} from './suite.js';
import {assertAccessible, confirm, generateKey, press, pressAndConfirm, sees, tick, type, unfold, visit, wasTold} from './tab.js';

/** @param {Target} node */
const urlOf = (node) => node.postgres.replace('postgres@', 'walker:hunter2@').replace(/\w+$/, 'walk');

/** Steps 1 and 2, with a role that owns its tables and lacks REPLICATION. @param {Tab} tab @param {string} url */
async function connect(tab, url) {
    await press(tab, 'Connect a database');
    await type(tab, 'Connection string', `${url}_misspelt`);
    await press(tab, 'Check the database');
    await sees(tab, 'Penstock cannot connect.');
    assert.equal(await tab.getByRole('button', {name: 'Choose tables'}).count(), 0);
    await type(tab, 'Connection string', `psql '${url}?sslmode=prefer&channel_binding=prefer'`);
    await press(tab, 'Check the database');
    await sees(tab, /ALTER ROLE "?walker"? .*REPLICATION/);
    assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /hunter2/);
    await assertAccessible(tab);
    await press(tab, /^Let Penstock run it/);
    await unfold(tab, 'Run it as another role');
    await type(tab, 'Role', 'postgres');
    await type(tab, 'Password of the role', 'unused');
    await press(tab, 'Run the SQL');
    await sees(tab, 'The database is ready.');

    await press(tab, 'Choose tables');
    await tick(tab, /public\.invoices/);
    await tick(tab, /public\.people/);
    await assertAccessible(tab);
    await press(tab, 'Capture 2 tables');
    await sees(tab, 'Your filter on real events');
}

/** Steps 3 to 5. @param {Tab} tab @param {string} url */
async function consume(tab, url) {
    await tick(tab, /public\.invoices/);
    await type(tab, 'Name', 'billing');
    await type(tab, 'Expression', 'recrod.amount > 100');
    await sees(tab, /did you mean 'record'/);
    await sql(url, 'insert into invoices values (1, 50), (2, 500)');
    await type(tab, 'Expression', 'record.amount > 100');
    await sees(tab, '1 of the newest 2 events');
    assert.equal(await tab.getByRole('radio').count(), 0);
    await assertAccessible(tab);
    await unfold(tab, 'More settings');
    await tick(tab, /^Any order/);
    await sees(tab, '--ordering none');
    await tick(tab, /^In order for each row/);
    await sees(tab, 'penstock groups create billing --stream main --table public.invoices --where \'record.amount > 100\'');
    await assertAccessible(tab);
    await press(tab, 'Create the group');
    await sees(tab, 'Before it is saved, Postgres has to send the old values of public.invoices.');
    await assertAccessible(tab);
    await tick(tab, /^Accept the limitation missing_old_values/);
    await sees(tab, '--accept missing_old_values');
    await press(tab, 'Create the group');

    await generateKey(tab);
    await sql(url, 'update invoices set amount = 700 where id = 1');
    await sees(tab.getByRole('table'), 'Waiting');
    const {stdout} = await promisify(execFile)('sh', ['-c', await tab.locator('main pre').first().innerText()]);
    assert.match(stdout, /"amount":700/);
    await sees(tab.getByRole('table'), 'Acknowledged');
    await sees(tab, 'It works.');
    await assertAccessible(tab);
}

/** A second database gets the existing rows without one column. @param {Tab} tab @param {string} copy its URL */
async function copyTable(tab, copy) {
    await press(tab, 'Destinations');
    await sees(tab.getByRole('table'), 'hook');
    await assertAccessible(tab);
    await press(tab, 'Add a destination');
    await type(tab, 'Name', 'copy');
    await tick(tab, /public\.people/);
    await press(tab, 'Add a rule for a column');
    await type(tab, 'Table of rule 1', 'public.people');
    await type(tab, 'Column of rule 1', 'name');
    await tab.getByLabel('Rule 1', {exact: true}).selectOption('Mask');
    await sees(tab, '"name": "Ada"');
    await sees(tab, '"name": "***"');
    await tick(tab, /^Mirror/);
    await type(tab, 'Database', `${copy}_misspelt`);
    await press(tab, 'Test the connection');
    await sees(tab, /does not exist/);
    await type(tab, 'Database', copy);
    await press(tab, 'Test the connection');
    await sees(tab.getByRole('alert'), 'people');
    assert.doesNotMatch(await tab.getByRole('alert').innerText(), /invoices/);
    await sees(tab, /^Create tables/);
    await tick(tab, /^Mirror/);
    await press(tab, 'Test the connection');
    await sees(tab, 'accepts the settings');
    assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /hunter2/);
    await assertAccessible(tab);
    await press(tab, 'Add the destination');
    await until('the copied row', async () => (await sql(copy, 'select name from people').catch(() => []))[0]?.name === '***');
}

/** @param {Tab} tab @param {string} source its URL */
async function editCopy(tab, source) {
    await sees(tab.getByRole('row', {name: /public\.people/}), 'Current');
    await sees(tab, 'masks name');
    await press(tab, 'Edit the destination');
    await unfold(tab, 'More settings');
    await type(tab, 'Batch size', '10');
    await confirm(tab, 'Save');
    await wasTold(tab, 'penstock sinks update copy --batch-size 10');
    await assertAccessible(tab);
    await sql(source, 'update people set name = name');
    await visit(tab, '#/consumers/copy?tab=attempts');
    await sees(tab, 'Accepted');
}

onANode('the console without a source', {
    async 'should lead from a connection string to an acknowledged event'(tab, node) {
        await sql(node.postgres, 'create role walker login password \'hunter2\'', 'create database walk owner walker');
        await sql(urlOf(node), 'create table invoices (id int primary key, amount int)',
            'create table notes (id int primary key, secret text)',
            'create table people (id int primary key, name text)', 'insert into people values (1, \'Ada\')');
        await sees(tab, 'Penstock is ready for a database');
        await connect(tab, urlOf(node));
        await consume(tab, urlOf(node));
    },

    async 'should create a webhook that gets the existing rows with its secret header'(tab, _node, context) {
        /** @type {string[]} */
        const requests = [];
        const port = await serve(context, async (request, response) => {
            requests.push(`${request.headers['x-token']} ${await text(request)}`);
            response.writeHead(204).end();
        });
        await visit(tab, '#/new-destination');
        await tick(tab, /^Call an endpoint/);
        await sees(tab, 'Send a test request');
        await type(tab, 'Name', 'hook');
        await tick(tab, /public\.people/);
        await tick(tab, /^Existing rows/);
        await type(tab, 'URL', `http://127.0.0.1:${port}/hook`);
        await press(tab, 'Add a header');
        await type(tab, 'Name of header 1', 'X-Token');
        await type(tab, 'Value of header 1', 'sesame');
        await press(tab, 'Send a test request');
        await sees(tab, 'The endpoint answered with the status 204');
        assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /sesame/);
        await press(tab, 'Add the destination');
        await sees(tab, /^whsec_/);
        await until('the existing row', () => requests.some((request) => /^sesame .*"Ada"/.test(request)));

        await visit(tab, '#/consumers/hook?tab=attempts');
        await sees(tab, 'Accepted, 204');
        await visit(tab, '#/consumers/hook');
        await pressAndConfirm(tab, 'Rotate the secret');
        await sees(tab.getByRole('dialog'), /^whsec_/);
        await assertAccessible(tab);
    },

    async 'should create a sink that copies a table with a masked column'(tab, node) {
        await sql(node.postgres, 'create database walk_copy owner walker');
        await copyTable(tab, `${urlOf(node)}_copy`);
        await editCopy(tab, urlOf(node));
    },

    async 'should offer the remedy of a held sink in its alert'(tab, node) {
        const copy = `${urlOf(node)}_copy`;
        await sql(copy, 'alter table people add check (id <> 13)');
        await sql(urlOf(node), 'insert into people values (13, \'Eve\')', 'update people set id = 14 where id = 13');
        await visit(tab, '#/destinations/copy');
        const alert = tab.getByRole('listitem').filter({hasText: 'sink_held'});
        await sees(alert, 'Skip the event');
        await sees(tab.getByRole('row', {name: /people/}), 'Not updated');
        assert.equal(await tab.locator('main').getByText('people_id_check').count(), 1);
        await assertAccessible(tab);
        await press(alert, 'Skip the event of copy');
        await confirm(tab, 'Skip the event');
        await until('the later row', async () => (await sql(copy, 'select from people where id = 14')).length === 1);
    },

    async 'should create an archive, which has no filter'(tab, node) {
        const target = join(DIRECTORY, 'lake');
        await visit(tab, '#/new-destination?purpose=archive');
        await type(tab, 'Name', 'lake');
        await type(tab, 'Target', target);
        await press(tab, 'Test the connection');
        await sees(tab, 'accepts the settings');
        await press(tab, 'Add a rule for a column');
        assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /Expression|Batch size|Rename/);
        await press(tab, 'Delete rule 1');
        await assertAccessible(tab);
        await press(tab, 'Add the destination');
        await wasTold(tab, 'lake is created.');
        const sink = await api(node, 'GET', 'sinks/lake');
        assert.deepEqual([sink.type, sink.destination], ['archive', target]);
        await visit(tab, '#/destinations/lake');
        await sees(tab, target);
        await sees(tab, 'Archive · the whole stream');
        await sees(tab, 'Tables as they were');
        assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /Seek|Dead letters|Filter|After failures/);
        await assertAccessible(tab);
        await press(tab, 'Edit the settings');
        const dialog = tab.getByRole('dialog');
        await sees(dialog, 'Hide the context');
        assert.doesNotMatch(await dialog.textContent() ?? '', /dead letter|Expression|Retention|Gets|Backoff|The bare row/);
        await assertAccessible(tab);
        await tab.keyboard.press('Escape');
        // It would hold the events that a later scene loses.
        await api(node, 'DELETE', 'sinks/lake');
    },

    async 'should show only the settings that apply to the purpose'(tab) {
        await visit(tab, '#/new-destination?purpose=index');
        await tab.getByLabel('Type of the destination').selectOption('redis');
        await sees(tab, '--structure cache');
        assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /Max length|CloudEvent|Any order/);
        await tick(tab, /^Send to a queue/);
        await sees(tab, /^SASL$/);
        await assertAccessible(tab);
    },

    async 'should search the manual'(tab) {
        const [manual] = await Promise.all([tab.waitForEvent('popup'), press(tab, 'Manual')]);
        await press(manual.getByRole('navigation'), 'What Penstock promises, and what can lose data');
        await sees(manual.getByRole('heading'), 'What Penstock promises');
        await type(manual, 'Search the manual', 'replay events');
        await sees(manual.getByRole('list', {name: 'Search results'}), 'Replay and read a stream');
        await assertAccessible(manual);
        await manual.close();
    },

    async 'should add a table and backfill it'(tab) {
        await visit(tab, '#/sources/main?tab=tables');
        await press(tab, 'Add public.notes');
        await press(tab, 'Add the table');
        await press(tab, 'Backfill public.notes');
        await tab.getByLabel('Who gets the rows').selectOption('*');
        await press(tab, 'Start the backfill');
        await sees(tab.getByRole('row', {name: /public\.notes/}), 'Done');
    },

    async 'should exclude a column'(tab) {
        await visit(tab, '#/sources/main?tab=tables');
        await press(tab, 'Exclude a column of public.notes');
        await tab.getByRole('dialog').getByRole('combobox').selectOption('secret');
        await sees(tab.getByRole('dialog'), /drops the values/);
        await assertAccessible(tab);
        await press(tab, 'Exclude the column');
        await wasTold(tab, /stores no further value/);
    },

    'should limit the retention, edit groups, rotate a key, resync after a gap and accept a loss':
        (tab, node) => operate(tab, node, urlOf(node)),
});
