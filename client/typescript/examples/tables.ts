import {isOfTable, PenstockClient} from 'penstock-client';

interface Tables {
    'public.orders': {id: number | string; status: 'new' | 'paid'};
    'public.customers': {id: number | string; email: string};
}

const client = new PenstockClient<Tables>();
for await (const event of client.stream('main', {at: 'latest'})) {
    if (isOfTable(event, 'public.orders') && event.action === 'update') {
        console.log(`order ${event.record.id} is ${event.record.status}`);
    } else if (isOfTable(event, 'public.customers') && event.action === 'insert') {
        console.log(`welcome, ${event.record.email}`);
    }
}
