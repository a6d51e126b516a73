// Adds each new order to the balance of its customer, exactly once.
import {PenstockClient} from 'penstock-client';
import pg from 'pg';

interface Tables {
    // A numeric is a string, so that it keeps all its digits.
    'public.orders': {id: number | string; customer_id: number | string | null; amount: string};
}

const GROUP = 'example-balances';
const BOOK = `insert into balances values ($1, $2)
    on conflict (customer_id) do update set total = balances.total + excluded.total`;

if (!process.env.DATABASE_URL) {
    throw new Error('set DATABASE_URL to the database for the balances');
}
const pool = new pg.Pool({connectionString: process.env.DATABASE_URL, idle_in_transaction_session_timeout: 60_000});
pool.on('error', (error) => { console.warn('lost an idle connection:', error.message); });
await pool.query('create table if not exists balances (customer_id bigint primary key, total numeric not null)');

const stop = new AbortController();
['SIGINT', 'SIGTERM'].forEach((signal) => process.once(signal, () => { stop.abort(); }));

const client = new PenstockClient<Tables>();    // takes PENSTOCK_URL and PENSTOCK_TOKEN from the environment
const once = await client.exactlyOnce(GROUP, pool);
await client.consume(GROUP, once.handler(async (event, transaction) => {
    if (event.action === 'gap') {
        console.error('orders may be missing:', event.record.reason);
    } else if (event.action === 'insert' && event.record.customer_id !== null) {
        await transaction.query(BOOK, [event.record.customer_id, event.record.amount]);
        console.log('booking order', event.record.id);
    }
}), {concurrency: 4, signal: stop.signal});
await pool.end();
