// What an operator changes later, on the node of the walk.
import assert from 'node:assert/strict';
import {api, sql, until} from './programs.js';
import {assertAccessible, confirm, connectTo, press, pressAndConfirm, sees, tick, type, visit, wasTold} from './tab.js';

/** @param {Tab} tab @param {Target} node */
async function edit(tab, node) {
    await api(node, 'POST', 'groups', {name: 'edited', filter: {where: 'record.amount > 1'}, accept: ['missing_old_values']});
    await visit(tab, '#/consumers/edited');
    await press(tab, 'Edit the settings');
    await type(tab, 'Visibility timeout', '2m');
    await type(tab, 'Expression', '');
    await type(tab, 'Backoff', '5s');
    await type(tab, 'Messages a second', '0.5');
    await type(tab, 'Limit in flight', '3');
    await sees(tab, 'penstock groups update edited --visibility-timeout 2m --backoff 5s --max-rate 0.5 --max-in-flight 3 --clear where');
    await confirm(tab, 'Save');
    await wasTold(tab, 'The settings of edited are saved.');
    const group = await api(node, 'GET', 'groups/edited');
    assert.deepEqual([group.visibility_timeout, group.filter.where ?? ''], ['120s', '']);
    assert.deepEqual([group.backoff, group.max_rate, group.max_in_flight], ['5s', 0.5, 3]);

    await api(node, 'POST', 'webhooks',
        {name: 'moved', url: 'http://127.0.0.1:1/old', headers: {'X-Token': 'sesame'}, filter: {tables: ['*.*'], actions: ['truncate']}});
    await visit(tab, '#/consumers/moved');
    await press(tab, 'Edit the endpoint');
    await type(tab, 'URL', 'http://127.0.0.1:1/new');
    await confirm(tab, 'Save');
    await sees(tab, 'POST http://127.0.0.1:1/new');
    assert.equal((await api(node, 'GET', 'webhooks/moved')).headers.length, 1);
}

/** @param {Tab} tab @param {Target} node */
async function rotateKey(tab, node) {
    const {token} = await api(node, 'POST', 'keys', {id: 'rotated', scopes: ['monitor']});
    await visit(tab, '#/keys');
    await press(tab, 'Rotate rotated');
    await type(tab, 'Overlap', '0s');
    await confirm(tab, 'Rotate');
    const fresh = await tab.getByRole('dialog').getByText(/^rotated\./).innerText();
    assert.equal((await api({...node, token: fresh}, 'GET', 'me')).id, 'rotated');
    await assert.rejects(api({...node, token}, 'GET', 'me'));
}

/** @param {Tab} tab @param {Target} node @param {string} url of the database */
async function limitRetention(tab, node, url) {
    await api(node, 'POST', 'groups', {name: 'late'});
    await sql(url, 'insert into invoices values (11, 1)', 'insert into invoices values (12, 1)');
    await visit(tab, '#/sources/main');
    await press(tab, 'Change the retention');
    await type(tab, 'Age', '1s');
    await sees(tab, 'This deletes the events of main that are older than 1s, even if they are not acknowledged.');
    await sees(tab, 'penstock streams retention main --disk-share 70 --time 1s');
    await assertAccessible(tab);
    await confirm(tab, 'Save and delete');
    await until('the new retention', async () => (await api(node, 'GET', 'streams/main')).retention?.time);
    await wasTold(tab, 'limited to 1 s and 70 % of the disk');
}

/** @param {Tab} tab @param {Target} node */
async function acceptLoss(tab, node) {
    await visit(tab, '#/consumers/late');
    await press(tab, 'Accept the loss of late');
    await api(node, 'PATCH', 'streams/main', {retention: {disk_share: 70}});
    await confirm(tab, 'Accept the loss');
    await tab.getByText('messages_lost').waitFor({state: 'detached'});
    await sees(tab, 'Lost to retention');
}

/** @param {Tab} tab @param {string} url of the database */
async function loseTheSlot(tab, url) {
    await visit(tab, '#/sources/second');
    await pressAndConfirm(tab, 'Pause');
    await until('the end of the slot', () => sql(url, 'select pg_drop_replication_slot(\'own\')').then(() => true, () => false));
    await sees(tab, 'Slot missing');
    await press(tab, 'Resume');
    await sees(tab, 'The stream has a gap, so the source waits for your decision.');
}

/**
 * A second source, with a slot and a publication that exist, loses that slot twice.
 * @param {Tab} tab @param {Target} node @param {string} url of the database
 */
async function crossAGap(tab, node, url) {
    await sql(url, 'create table parcels (id int primary key)', 'create publication own for table parcels',
        'select pg_create_logical_replication_slot(\'own\', \'pgoutput\')', 'insert into parcels values (4711)');
    await visit(tab, '#/sources');
    await connectTo(tab, url, 'second');
    await tick(tab, /^Use the slot own/);
    await type(tab, 'Publication', 'own');
    await press(tab, 'Capture 1 table');
    await sees(tab, 'Your filter on real events');
    await visit(tab, '#/events?stream=second');
    await sees(tab.getByRole('table'), '4711');

    await loseTheSlot(tab, url);
    await press(tab, 'Resync');
    await tab.getByLabel('Who gets the rows').selectOption('*');
    await confirm(tab, 'Resync');
    await visit(tab, '#/events?stream=second');
    await sees(tab.getByRole('row', {name: /read/i}), '4711');

    await loseTheSlot(tab, url);
    await pressAndConfirm(tab, 'Accept the gap');
    await until('the source', async () => (await api(node, 'GET', 'sources/second')).code === 'ok');
    await sees(tab, /^Streaming$/);
    await sql(url, 'insert into parcels values (4712)');
    await visit(tab, '#/events?stream=second');
    await sees(tab.getByRole('row', {name: /insert/i}), '4712');
}

/** @param {Tab} tab */
async function chooseAnotherStream(tab) {
    await visit(tab, '#/new-destination?purpose=endpoint');
    await type(tab, 'Name', 'kept');
    await tab.getByLabel('Stream', {exact: true}).selectOption('second');
    await sees(tab, 'penstock webhooks add kept URL --stream second');
    await sees(tab, 'public.parcels');
}

/**
 * The scenes share a tab, and the alert about the loss is raised while the others run, because that saves time.
 * @param {Tab} tab @param {Target} node @param {string} url of the database
 */
export async function operate(tab, node, url) {
    await limitRetention(tab, node, url);
    await edit(tab, node);
    await rotateKey(tab, node);
    await crossAGap(tab, node, url);
    await chooseAnotherStream(tab);
    await acceptLoss(tab, node);
}
