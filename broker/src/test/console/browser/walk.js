// From a node without a source to an acknowledged event, by keyboard.
import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {createServer} from 'node:http';
import {join} from 'node:path';
import {after, before, it} from 'node:test';
import {promisify} from 'node:util';
import {operate} from './operate.js';
import {listen, sql, startNode, until} from './programs.js';
import {assertAccessible, press, sees, signIn, tick, type, visit} from './tab.js';

/** @typedef {import('./tab.js').Tab} Tab */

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
    await tab.getByText('Run it as another role').press('Enter');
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
    await tick(tab, /^In order for each row/);
    await sees(tab, 'penstock groups create billing --stream main --table public.invoices --where \'record.amount > 100\' --ordering key');
    await assertAccessible(tab);
    await press(tab, 'Create the group');

    await press(tab, 'Generate a key');
    await sees(tab, 'The code below contains your new key.');
    await sql(url, 'update invoices set amount = 700 where id = 1');
    await sees(tab.getByRole('table'), 'Waiting');
    const {stdout} = await promisify(execFile)('sh', ['-c', await tab.locator('main pre').first().innerText()]);
    assert.match(stdout, /"amount":700/);
    await sees(tab.getByRole('table'), 'Acknowledged');
    await sees(tab, 'It works.');
    await assertAccessible(tab);
}

/** @param {Tab} tab @param {string} endpoint @param {string[]} requests that the endpoint has got */
async function push(tab, endpoint, requests) {
    await visit(tab, '#/new-consumer');
    await type(tab, 'Name', 'hook');
    await tick(tab, /public\.people/);
    await tick(tab, /^Existing rows/);
    await tick(tab, /^Webhook/);
    await type(tab, 'URL', endpoint);
    await press(tab, 'Add a header');
    await type(tab, 'Name of header 1', 'X-Token');
    await type(tab, 'Value of header 1', 'sesame');
    await press(tab, 'Send a test request');
    await sees(tab, 'The endpoint answered with the status 204');
    assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /sesame/);
    await press(tab, 'Create the group');
    await sees(tab, /^whsec_/);
    await until('the existing row', () => requests.some((request) => /^sesame .*"Ada"/.test(request)));

    await visit(tab, '#/consumers/hook?tab=attempts');
    await sees(tab, 'Accepted, 204');
    await visit(tab, '#/consumers/hook');
    await press(tab, 'Rotate the secret');
    await press(tab.getByRole('dialog'), 'Rotate the secret');
    await sees(tab.getByRole('dialog'), /^whsec_/);
    await assertAccessible(tab);
}

/** A second database gets the existing rows without one column. @param {Tab} tab @param {string} copy its URL */
async function copyTable(tab, copy) {
    await visit(tab, '#/new-consumer');
    await type(tab, 'Name', 'copy');
    await tick(tab, /public\.people/);
    await tick(tab, /^Existing rows/);
    await press(tab, 'Add a rule for a column');
    await type(tab, 'Table of rule 1', 'public.people');
    await type(tab, 'Column of rule 1', 'name');
    await tab.getByLabel('Rule 1', {exact: true}).selectOption('Mask');
    await sees(tab, '"name": "Ada"');
    await sees(tab, '"name": "***"');
    await tick(tab, /^Sink/);
    await type(tab, 'Database', `${copy}_misspelt`);
    await press(tab, 'Test the connection');
    await sees(tab, /does not exist/);
    await type(tab, 'Database', copy);
    await press(tab, 'Test the connection');
    await sees(tab.getByRole('alert'), 'people');
    assert.doesNotMatch(await tab.getByRole('alert').innerText(), /invoices/);
    await tab.getByText('More settings').press('Enter');
    await tick(tab, /^Create tables/);
    await press(tab, 'Test the connection');
    await sees(tab, 'accepts the settings');
    assert.doesNotMatch(await tab.locator('main').textContent() ?? '', /hunter2/);
    await assertAccessible(tab);
    await press(tab, 'Create the group');
    await until('the copied row', async () => (await sql(copy, 'select name from people').catch(() => []))[0]?.name === '***');

    await press(tab, 'Open the group');
    await sees(tab, 'masks name');
    await press(tab, 'Edit the destination');
    await tab.getByText('More settings').press('Enter');
    await type(tab, 'Batch size', '10');
    await press(tab.getByRole('dialog'), 'Save');
    await sees(tab, 'penstock sinks update copy --batch-size 10');
    await assertAccessible(tab);
    await visit(tab, '#/consumers/copy?tab=attempts');
    await sees(tab, 'Accepted');
}

/** @param {Tab} tab */
async function addTable(tab) {
    await visit(tab, '#/sources/main?tab=tables');
    await press(tab, 'Add public.notes');
    await press(tab, 'Add the table');
    await press(tab, 'Backfill public.notes');
    await press(tab, 'Start the backfill');
    await sees(tab.getByRole('row', {name: /public\.notes/}), 'Done');
}

/** @param {World} world */
export function walkSuite(world) {
    /** @type {Awaited<ReturnType<typeof startNode>>} */
    let node;
    const url = () => world.demo().postgres.replace('postgres@', 'walker:hunter2@').replace(/\w+$/, 'walk');
    /** @param {(tab: Tab) => Promise<void>} use */
    const signedIn = async (use) => signIn(world, await node.address(), use);

    before(async () => {
        node = await startNode(join(world.directory, 'single'), world.port + 10);
        await sql(world.demo().postgres, 'create role walker login password \'hunter2\'', 'create database walk owner walker');
        await sql(url(), 'create table invoices (id int primary key, amount int)', 'create table people (id int primary key, name text)',
            'create table notes (id int primary key)', 'insert into people values (1, \'Ada\')');
    });
    after(() => node.stop());

    it('should lead from a connection string to an acknowledged event', () => signedIn(async (tab) => {
        await sees(tab, 'Penstock is ready for a database');
        await connect(tab, url());
        await consume(tab, url());
    }));

    it('should create a webhook that gets the existing rows with its secret header', async (context) => {
        /** @type {string[]} */
        const requests = [];
        const endpoint = createServer(async (request, response) => {
            requests.push(`${request.headers['x-token']} ${(await request.toArray()).join('')}`);
            response.writeHead(204).end();
        });
        const port = await listen(endpoint);
        context.after(() => endpoint.close().closeAllConnections());
        await signedIn((tab) => push(tab, `http://127.0.0.1:${port}/hook`, requests));
    });

    it('should create a sink that copies a table with a masked column', async () => {
        await sql(world.demo().postgres, 'create database walk_copy owner walker');
        await signedIn((tab) => copyTable(tab, `${url()}_copy`));
    });

    it('should add a table and backfill it', () => signedIn(addTable));

    it('should limit the retention, edit groups, rotate a key, resync after a gap and accept a loss',
        () => signedIn(async (tab) => operate(tab, await node.address(), url())));
}
