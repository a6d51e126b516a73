import {existsSync, readFileSync, writeFileSync} from 'node:fs';
import {PenstockClient} from 'penstock-client';

interface Tables {
    'public.orders': {id: number | string; status: string | null; amount: string};
}

const saved = 'orders.position';
const start = existsSync(saved) ? {after: readFileSync(saved, 'utf8')} : {at: 'latest'};
const onPosition = (position: string): void => {
    writeFileSync(saved, position);
};

const client = new PenstockClient<Tables>();    // takes PENSTOCK_URL and PENSTOCK_TOKEN from the environment
for await (const event of client.stream('main', {...start, onPosition, tables: ['public.orders']})) {
    if (event.action === 'insert') {
        console.log(`order ${event.record.id} for ${event.record.amount}`);
    } else if (event.action === 'update') {
        console.log(`order ${event.record.id} is ${event.record.status}`);
    }
}
