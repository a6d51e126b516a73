// What the console says is what has happened. The scenes share a source of their own, which the last one empties and pauses.
import assert from 'node:assert/strict';
import {join} from 'node:path';
import {api, DIRECTORY, serve, sql, until} from './programs.js';
import {onANode} from './suite.js';
import {assertAccessible, confirm, press, sees, tick, type, visit, wasTold} from './tab.js';

const STREAM = 'said';

/** @type {Promise<string> | undefined} */
let added;

/** Returns the URL of the source's database. @param {Target} node */
const database = (node) => (added ??= (async () => {
    const url = node.postgres.replace(/\w+$/, STREAM);
    await sql(node.postgres, `create database ${STREAM}`);
    await sql(url, 'create table notes (id int primary key, a text, b text)');
    await api(node, 'POST', 'sources', {name: STREAM, url, tables: ['public.notes']});
    await until('the source', async () => (await api(node, 'GET', `sources/${STREAM}`)).code === 'ok');
    return url;
})());

/** Runs a statement that changes rows, and returns the offset of its first event once that is stored. */
async function change(/** @type {Target} */ node, /** @type {string} */ statement) {
    const url = await database(node);
    const end = async () => Number((await api(node, 'GET', `streams/${STREAM}`)).latest);
    const first = await end();
    await sql(url, statement);
    await until('the event', async () => await end() > first);
    return first;
}

/** @param {Target} node @param {string} name @param {object} [settings] */
const group = (node, name, settings) => database(node).then(() => api(node, 'POST', 'groups', {name, stream: STREAM, ...settings}));

/** @param {Target} node @param {string} name @returns {Promise<{receipt: string, event: {offset: string}}[]>} */
const receive = async (node, name) => (await api(node, 'POST', `groups/${name}/receive`, {max: 10, wait: '30s'})).messages;

onANode('the console with results that differ from the request', {
    async 'should not take a discarded message for a success'(tab, node) {
        await group(node, 'tried');
        await change(node, 'insert into notes values (1)');
        const [message] = await receive(node, 'tried');
        await api(node, 'POST', 'groups/tried/discard', {offset: message?.event.offset});
        await visit(tab, '#/try/tried');
        await sees(tab.getByRole('table'), 'It may have been discarded');
        assert.doesNotMatch(await tab.locator('main').innerText(), /It works|Acknowledged/);
        await assertAccessible(tab);
    },

    async 'should not report a dead letter as deleted that somebody else has redriven'(tab, node) {
        await group(node, 'raced', {max_deliveries: 1});
        await change(node, 'insert into notes values (2)');
        await api(node, 'POST', 'groups/raced/nack', {receipts: (await receive(node, 'raced')).map(({receipt}) => receipt)});
        await visit(tab, '#/consumers/raced?tab=dead-letters');
        await press(tab, /^Delete event/);
        await api(node, 'POST', 'groups/raced/redrive', {});
        await confirm(tab, 'Delete');
        await wasTold(tab, 'Nothing was changed, because the dead letter was redriven or deleted meanwhile.', 'info');
    },

    async 'should tell that a resumed destination is disabled again'(tab, node, context) {
        const port = await serve(context, (_request, response) => response.writeHead(410).end());
        await database(node);
        await api(node, 'POST', 'webhooks', {name: 'gone', stream: STREAM, url: `http://127.0.0.1:${port}/`, filter: {tables: ['*.*']}});
        await change(node, 'insert into notes values (3)');
        await visit(tab, '#/destinations/gone');
        await press(tab, 'Resume');
        await wasTold(tab, 'gone is resumed. Its next attempt shows whether the destination works.', 'info');
        await visit(tab, '#/keys');
        await wasTold(tab, 'gone is disabled again.', 'bad');
        await api(node, 'DELETE', 'webhooks/gone');
    },

    async 'should count all that a finished group gets after a seek'(tab, node) {
        const start = await change(node, 'insert into notes values (11), (12), (13), (14), (15)');
        await group(node, 'ended');
        await api(node, 'POST', 'groups/ended/seek', {to: {offset: `${start}`}, until: {offset: `${start + 2}`}});
        await api(node, 'POST', 'groups/ended/ack', {receipts: (await receive(node, 'ended')).map(({receipt}) => receipt)});
        await visit(tab, '#/consumers/ended');
        await press(tab, 'Seek');
        await tick(tab, /^The end/);
        await sees(tab, `No stored event will be delivered. The group ends before offset ${start + 2}`);
        await tab.getByRole('dialog').getByRole('combobox').selectOption('No end');
        await sees(tab, '3 events will be skipped');
        await tick(tab, /^A position/);
        await type(tab, 'Position', `${start}`);
        await sees(tab, '5 events will be delivered, 2 of them again.');
        await sees(tab, 'A dead letter whose event comes again is deleted');
        await assertAccessible(tab);
        await confirm(tab, 'Seek');
        await wasTold(tab, `ended continues at offset ${start}. An exactly-once handler`, 'warn');
        assert.equal((await receive(node, 'ended')).length, 5);
    },

    async 'should count the columns that an update has changed'(tab, node) {
        await change(node, 'insert into notes values (20, \'a\', \'b\')');
        const moved = await change(node, 'update notes set id = 21, a = \'c\', b = \'d\' where id = 20');
        const same = await change(node, 'update notes set a = a where id = 21');
        // The two updates are then beyond the first page of the row's history.
        await change(node, 'do $$ begin for n in 1..30 loop update notes set a = n where id = 21; end loop; end $$');
        await visit(tab, `#/events/${STREAM}/${moved}`);
        await sees(tab, /^3 columns changed/);
        await assertAccessible(tab);
        await visit(tab, `#/events/${STREAM}/${same}`);
        await sees(tab, 'No value changed.');
    },

    async 'should show the files of an archive, how far it reaches, and its fills'(tab, node) {
        const end = await change(node, 'insert into notes values (30)') + 1;
        await api(node, 'POST', 'sinks', {name: 'kept', stream: STREAM, type: 'archive', target: join(DIRECTORY, 'kept'),
            filter: {tables: ['*.*']}, start: 'earliest', file_age: '1s', backfill_every: '0s'});
        await visit(tab, '#/destinations/kept?tab=attempts');
        await sees(tab.getByRole('row', {name: /Written.*\.jsonl\.gz/}), `from 0 until ${end}`);
        await assertAccessible(tab);
        await api(node, 'POST', 'fills', {sink: 'kept'});
        await visit(tab, '#/destinations/kept');
        await sees(tab, `before offset ${end}`);
        await sees(tab.getByRole('row', {name: /said\.replay Done/}), `${end} of ${end} event`);
        await assertAccessible(tab);
    },

    async 'should call a revoked key revoked, and say that checks are audited'(tab, node) {
        const {token} = await api(node, 'POST', 'keys', {id: 'former', scopes: ['view']});
        await api(node, 'DELETE', 'keys/former');
        await assert.rejects(api({...node, token}, 'GET', 'me'));
        await visit(tab, '#/audit');
        await sees(tab.getByRole('row', {name: /Denied.*former/}), 'revoked key');
        await sees(tab, 'also when a page runs them by itself');
        await assertAccessible(tab);
    },

    async 'should tell an emptied stream from a new one, and a paused source from a live one'(tab, node) {
        const end = await change(node, 'insert into notes values (40)') + 1;
        await api(node, 'PATCH', `streams/${STREAM}`, {retention: {time: '1s'}});
        await until('an empty stream', async () => (await api(node, 'GET', `streams/${STREAM}`)).events === 0);
        await visit(tab, `#/events?stream=${STREAM}`);
        await sees(tab, `Retention has deleted all events before offset ${end}.`);
        await sees(tab, /^Live$/);
        await api(node, 'POST', `sources/${STREAM}/pause`);
        await sees(tab, 'The source is paused');
        assert.equal(await tab.getByText(/^Live$/).count(), 0);
        await assertAccessible(tab);
    },
});
