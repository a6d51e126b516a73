// ExactlyOnceClusterIT runs this with PENSTOCK_URL, PENSTOCK_TOKEN and DATABASE_URL.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import pg from 'pg';
import {PenstockClient} from '../src/index.js';

const pool = new pg.Pool({connectionString: process.env.DATABASE_URL ?? assert.fail('DATABASE_URL is not set'), allowExitOnIdle: true});
const client = new PenstockClient();

/** Creates a group with one message, whose first delivery has failed. */
async function given(name: string, maxDeliveries = 0) {
    const filter = {tables: ['public.orders'], where: `record.note == '${name}'`};
    await client.createGroup({name, max_deliveries: maxDeliveries, filter, accept: ['missing_old_values']});
    await pool.query('insert into orders (note) values ($1)', [name]);
    for await (const message of client.messages(name)) {
        return {message, once: await client.exactlyOnce(name, pool, {keepMillis: 3_600_000})};
    }
    return assert.fail('no message');
}

test('undoes work that fails in any way, and then does it once', async () => {
    const {message, once} = await given('ts-once');
    await pool.query('create table ts_work (id text)');
    const handle = async (then: (transaction: pg.PoolClient) => unknown) => {
        await once.handler(async (event, transaction) => {
            await transaction.query('insert into ts_work values ($1)', [event.id]);
            await then(transaction);
        })(message.event, message);
    };

    await assert.rejects(handle(() => assert.fail('thrown')), /thrown/);
    await assert.rejects(handle((transaction) => transaction.query('select 1 / 0').catch(() => undefined)), {code: '25P02'});
    await assert.rejects(handle((transaction) => transaction.query('rollback')), /rolled the transaction back/);
    await assert.rejects(handle((transaction) => transaction.query('select pg_terminate_backend(pg_backend_pid())')));
    await Promise.all([1, 2, 3].map(() => handle(() => undefined)));

    assert.equal((await pool.query('table ts_work')).rowCount, 1);
});

test('deletes old ids, but not that of a dead letter', async () => {
    const {message, once} = await given('ts-clean', 1);
    while ((await client.deadLetters('ts-clean').next()).done) {
        // Each request takes its time.
    }
    await pool.query(
        `insert into penstock_processed select 'ts-clean', id, now() - interval '1 day'
            from (select generate_series(1, 10001)::text union all select $1) ids (id)`,
        [message.event.id],
    );

    assert.equal(await once.cleanUp(), 10_001);
});

test('takes no column for an id, and does not feed on its own table', async () => {
    const {message, once} = await given('ts-guards');
    await client.createGroup({name: 'ts-rows', transform: {format: 'row'}});
    const handler = once.handler(() => assert.fail('handled'));

    await assert.rejects(client.exactlyOnce('ts-rows', pool), /has a format or a body/);
    await assert.rejects(Promise.resolve(handler({id: '1'} as typeof message.event, message)), /has a format or a body/);
    message.event.metadata.table = 'penstock_processed';
    await handler(message.event, message);
});

test('undoes the work of a handler that returns after its signal', async () => {
    const {message, once} = await given('ts-signalled');
    let calls = 0;
    const handler = once.handler(() => calls++);

    await assert.rejects(Promise.resolve(handler(message.event, {...message, signal: AbortSignal.abort()})));
    await handler(message.event, message);

    assert.equal(calls, 2);
});

test('repeats in a replay to the present only the work that a late event has undone', async () => {
    const name = 'ts-present';
    const filter = {tables: ['public.orders'], where: "record.note.startsWith('ts-present')"};
    await client.createGroup({name, filter, accept: ['missing_old_values']});
    const {rows} = await pool.query<{id: string}>("insert into orders (note) values ('ts-present new') returning id");
    for (const note of ['ts-present paid', 'ts-present shipped']) {
        await pool.query('update orders set note = $1 where id = $2', [note, rows[0]?.id]);
    }
    const notes: unknown[] = [];
    const handler = (await client.exactlyOnce(name, pool)).handler((event) => notes.push((event.record as {note: string}).note));
    const offsets: string[] = [];
    const handleThree = async (missed: number) => {
        const stop = new AbortController();
        let count = 0;
        await client.consume(name, async (event, message) => {
            offsets.push(event.offset);
            if (++count !== missed) {
                await handler(event, message);
            }
            if (count === 3) {
                stop.abort();
            }
        }, {signal: stop.signal});
    };

    await handleThree(2);
    const response = await fetch(`${process.env.PENSTOCK_URL?.split(',')[0] ?? ''}/v1/groups/${name}/replays`, {
        method: 'POST',
        headers: {authorization: `Bearer ${process.env.PENSTOCK_TOKEN ?? ''}`, 'content-type': 'application/json'},
        body: JSON.stringify({start: {at: offsets[0]}, changed_rows: 'to_present'}),
    });
    assert.equal(response.status, 202);
    await handleThree(0);

    assert.deepEqual(notes, ['new', 'shipped', 'paid', 'shipped'].map((note) => `ts-present ${note}`));
});
