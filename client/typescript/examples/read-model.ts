// Keeps a copy of a table in a file, together with the position in the stream: a restart neither misses nor repeats a change.
// Environment: PENSTOCK_URL, PENSTOCK_TOKEN; MODEL_FILE
import {existsSync, readFileSync, renameSync, writeFileSync} from 'node:fs';
import {PenstockClient} from 'penstock-client';

interface Order {
    id: number | string;
    status: string | null;
    amount: string;
}

const {MODEL_FILE = 'orders.json'} = process.env;
const saved = existsSync(MODEL_FILE) ? readFileSync(MODEL_FILE, 'utf8') : '{"position":"earliest","orders":[]}';
const model = JSON.parse(saved) as {position: string; orders: [string, Order][]};
const orders = new Map(model.orders);

function save(position: string): void {
    writeFileSync(`${MODEL_FILE}.new`, JSON.stringify({position, orders: [...orders]}));
    renameSync(`${MODEL_FILE}.new`, MODEL_FILE);
}

const client = new PenstockClient<{'public.orders': Order}>();
for await (const event of client.stream('main', {from: model.position, onPosition: save, tables: ['public.orders']})) {
    if (event.action === 'truncate') {
        orders.clear();
    } else if (event.action === 'gap' || event.action === 'message') {
        console.error('changes may be missing: delete the file, and run penstock backfill', event.record);
    } else {
        const id = String(event.changes.id ?? event.record.id);     // the old one, if an update has changed it
        const old = orders.get(id);
        orders.delete(id);
        if (event.action !== 'delete') {
            orders.set(String(event.record.id), {...old, ...event.record});     // large values that did not change are only in the old row
        }
    }
}
