// The tutorials of Sequin and of Prisma Pulse, each on an empty node and on a database such as a provider gives.
import assert from 'node:assert/strict';
import {json} from 'node:stream/consumers';
import {api, PORT, serve, sql, until} from './programs.js';
import {Project} from './project.js';
import {onANode} from './suite.js';
import {assertAccessible, connectTo, generateKey, press, sees, snippet, tick, type, unfold, visit, wasTold} from './tab.js';

/** @typedef {{tab: Tab, node: Target, url: string, context: import('node:test').TestContext}} Walk */

const VISIT = 'insert into visits default values';
const WRITE_PAUSE_SECONDS = 0.2;

/** Removes what the scene before has left, which costs far less than the start of another node. @param {Target} node */
async function empty(node) {
    for (const kind of ['groups', 'sources', 'streams']) {
        for (const {name} of (await api(node, 'GET', kind))[kind]) {
            await api(node, 'DELETE', `${kind}/${name}`);
        }
    }
}

/**
 * The role owns the database and is no superuser. Another table is written all the time, until the table the_end exists.
 * @param {string} database @param {...((walk: Walk) => Promise<void>)} steps @returns {Scene}
 */
const follow = (database, ...steps) => async (tab, node, context) => {
    const url = node.postgres.replace('postgres@', `${database}_owner:hunter2@`).replace(/\w+$/, database);
    await empty(node);
    await sql(node.postgres, `create role ${database}_owner login replication password 'hunter2'`,
        `create database ${database} owner ${database}_owner`);
    await sql(url, 'create table orders (id bigint primary key, status text, note text, amount numeric(10, 2))',
        'create table visits (id serial primary key)');
    const writer = sql(url, `do $$ begin while not exists (select from pg_tables where tablename = 'the_end') loop
        ${VISIT}; commit; perform pg_sleep(${WRITE_PAUSE_SECONDS}); end loop; end $$`);
    context.after(() => Promise.all([writer, sql(url, 'create table the_end ()')]));
    await sees(tab, 'Penstock is ready for a database');
    for (const step of steps) {
        await step({tab, node, url, context});
    }
};

/** @param {Walk} walk */
async function connectWithAnOlderSlot({tab, url}) {
    await sql(url, 'select pg_create_logical_replication_slot(\'sequin_slot\', \'pgoutput\')', VISIT,
        'create publication sequin_pub for table orders');
    await connectTo(tab, url, 'neondb');
    await tick(tab, /^Use the slot sequin_slot/);
    await sees(tab.locator('.notice'), 'Name the publication that you made for this slot.');
    await type(tab, 'Publication', 'sequin_pub');
    await sees(tab, '1 thing must be fixed first.');
    assert.equal(await tab.getByText('The database is ready.').count(), 0);
    await assertAccessible(tab);
    await press(tab, 'Move the slot to the present');
    await press(tab, 'Run the SQL');
    await sees(tab, 'The database is ready.');
    await press(tab, 'Capture 1 table');
}

/** @param {Tab} tab @param {string} name of the group */
async function chooseOrders(tab, name) {
    await type(tab, 'Name', name);
    for (const label of [/public\.orders/, /^insert/, /^update/, /^delete/]) {
        await tick(tab, label);
    }
}

/** @param {Tab} tab @param {string} column @param {string} operator @param {string} value */
async function pick(tab, column, operator, value) {
    await press(tab, 'Add a condition');
    await tab.getByLabel('Column 1').selectOption(column);
    await tab.getByLabel('Operator 1').selectOption({label: operator});
    await type(tab, 'Value 1', value);
}

/** The life of a large order, after a small one. @param {string} url @param {number} id */
const order = (url, id) => sql(url, `insert into orders values (${-id}, 'new', null, 5), (${id}, 'new', null, 150)`,
    `update orders set amount = 200 where id = ${id}`, `delete from orders where id = ${id}`);

/** @param {Api.Event[]} events */
const assertLifeOfTheOrder = (events) => assert.deepEqual(
    events.toSorted((one, other) => Number(one.offset) - Number(other.offset))
        .map(({action, record, changes}) => [action, record?.amount, changes]),
    [['insert', '150.00', {}], ['update', '200.00', {amount: '150.00'}], ['delete', '200.00', {}]]);

/** @param {Walk} walk */
async function pull({tab, url}) {
    const warning = tab.getByText('Postgres sends no old values of public.orders.');
    await chooseOrders(tab, 'large');
    await unfold(tab, 'More settings');
    await tick(tab, /^It needs old values/);
    await warning.waitFor();
    await tick(tab, /^It needs old values/);
    await warning.waitFor({state: 'detached'});
    await pick(tab, 'amount', 'is above', '100');
    await sees(tab, '--where \'record.amount > 100\'');
    await press(tab, 'Set REPLICA IDENTITY FULL…');
    await sees(tab.locator('aside pre'), /^ALTER TABLE .*orders.* REPLICA IDENTITY FULL/);
    await sees(tab.locator('aside'), /WAL/);
    await assertAccessible(tab);
    await press(tab, 'Run the SQL');
    await warning.waitFor({state: 'detached'});
    await sees(tab, 'The updates and deletes of these tables have them.');
    await sees(tab, 'It gets no deletes');
    await press(tab, 'Create the group');

    await generateKey(tab);
    const receive = new Project().paste('curl', await snippet(tab, 'curl'));
    await order(url, 1);
    const events = [];
    while (events.length < 3) {
        const response = await receive().until('an acknowledged message', (output) => /^(.*)\n./.exec(output)?.[1]);
        events.push(JSON.parse(response).messages[0].event);
    }
    assertLifeOfTheOrder(events);
    await sees(tab, 'It works.');
    await assertAccessible(tab);
}

/** @param {Walk} walk */
async function push({tab, url, node, context}) {
    /** @type {{line: string, events: Api.Event[]}[]} */
    const requests = [];
    const port = await serve(context, async (request, response) => {
        const events = /** @type {Api.Event[]} */ (await json(request));
        requests.push({line: `${request.method} ${request.url} ${request.headers.authorization}`, events});
        response.writeHead(204).end();
    });
    await visit(tab, '#/new-destination?purpose=endpoint');
    await chooseOrders(tab, 'hook');
    await type(tab, 'Expression', 'record.amount > 100 AND record.status = \'new\' AND record.id IS NOT NULL');
    await tab.getByLabel('Method').selectOption('PUT');
    await press(tab, 'Add a header');
    const fields = {'URL': `http://localhost:${port}/api`, 'Path': '/orders', 'Timeout': '40s', 'Batch size': '5',
        'Concurrency': '2', 'Name of header 1': 'Authorization', 'Value of header 1': 'Bearer sesame'};
    for (const [label, text] of Object.entries(fields)) {
        await type(tab, label, text);
    }
    await press(tab, 'Send a test request');
    await sees(tab, 'The endpoint answered with the status 204');
    await assertAccessible(tab);
    await press(tab, 'Add the destination');
    await sees(tab, /^whsec_/);

    await order(url, 2);
    const delivered = () => requests.slice(1).flatMap(({events}) => events);
    await until('three events', () => delivered().length >= 3);
    assertLifeOfTheOrder(delivered());
    assert.deepEqual([...new Set(requests.map(({line}) => line))], ['PUT /api/orders Bearer sesame']);
    const webhook = await api(node, 'GET', 'webhooks/hook');
    assert.deepEqual([webhook.timeout, webhook.batch_size, webhook.concurrency], ['40s', 5, 2]);
    await sees(tab, 'It works.');
}

/** The page says why nothing arrives, until its program runs. @param {Walk} walk */
async function runTheEndpoint({tab, url, node, context}) {
    await api(node, 'PATCH', 'webhooks/hook', {url: `http://localhost:${PORT + 20}`});
    await sees(tab, `listen(${PORT + 20}`);
    await sql(url, 'insert into orders values (3, \'new\', \'signed\', 300)');
    await sees(tab, 'The last request failed');
    const program = new Project().paste('JavaScript', await snippet(tab, 'JavaScript'))();
    context.after(() => program.stop());
    await program.until('a verified request', (output) => /^PUT \/orders .*signed/m.test(output));
    await tab.getByText('The last request failed').waitFor({state: 'detached'});
}

/** @param {Walk} walk */
async function changeThePassword({tab, url, node}) {
    await visit(tab, '#/sources/neondb?tab=tables');
    await press(tab, 'Edit the source');
    const stored = await tab.getByLabel('Connection string').inputValue();
    await type(tab, 'Connection string', url.replace('neondb_owner', 'nobody'));
    await press(tab, 'Save');
    await sees(tab.getByRole('dialog').getByRole('alert'), 'nobody');
    await type(tab, 'Connection string', stored);
    await type(tab, 'Password', 'hunter3');
    await tab.getByLabel('Values of numeric').selectOption('number');
    await assertAccessible(tab);
    assert.doesNotMatch(stored + await tab.locator('body').textContent(), /hunter/);
    await press(tab, 'Save');
    await wasTold(tab, 'The source neondb is saved.');
    const {bigint, numeric, slot} = await api(node, 'GET', 'sources/neondb');
    assert.deepEqual([bigint, numeric, slot], ['safe', 'number', 'sequin_slot']);
}

/** @param {Walk} walk */
async function streamWithPulse({tab, url, node, context}) {
    await connectTo(tab, url, 'prisma');
    await tick(tab, /public\.orders/);
    await tick(tab, /public\.visits/);
    await press(tab, 'Capture 2 tables');
    await type(tab, 'Name', 'paid');
    await tick(tab, /public\.orders/);
    await pick(tab, 'status', 'is', 'paid');
    await unfold(tab, 'More settings');
    await tick(tab, /^Prisma Pulse/);
    await press(tab, 'Create the group');
    await sees(tab, 'Before it is saved, Postgres has to send the old values of public.orders.');
    await press(tab, 'Run the SQL and save');
    await generateKey(tab);
    await type(tab, 'Prisma model', 'Order');
    await sees(tab, 'prisma.order.stream');

    const project = new Project();
    const text = await snippet(tab, 'TypeScript');
    const start = project.paste('TypeScript', text);
    project.write('commonjs.cts', text);
    await project.compile();
    const program = start({DATABASE_URL: url});
    context.after(() => program.stop());
    await sql(url, 'insert into orders values (1, \'new\', \'unwanted\'), (2, \'paid\', \'chosen\')');

    assert.doesNotMatch(await program.until('the event', (output) => (/create.*chosen/s.test(output) ? output : '')), /unwanted/);
    await sees(tab, 'It works.');
    assert.equal((await api(node, 'GET', 'groups')).groups.length, 1);
    await assertAccessible(tab);
}

onANode('the console with the tutorials of others', {
    'should follow the tutorial of Sequin': follow('neondb', connectWithAnOlderSlot, pull, push, runTheEndpoint, changeThePassword),
    'should follow the tutorial of Prisma Pulse': follow('prisma', streamWithPulse),
});
