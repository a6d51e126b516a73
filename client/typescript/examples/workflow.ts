// Starts a workflow for each order that is paid, through a workflow engine's HTTP API. Create the group first:
//   ./penstock groups create workflows --table public.orders --action insert,update --where "record.status == 'paid'"
// Environment: PENSTOCK_URL, PENSTOCK_TOKEN; WORKFLOW_URL, below which the engine starts a workflow under the id in the path
import {PenstockClient} from 'penstock-client';

interface Tables {
    'public.orders': {id: number | string; amount: string};
}

const {WORKFLOW_URL = ''} = process.env;
const client = new PenstockClient<Tables>();
const stop = new AbortController();
['SIGINT', 'SIGTERM'].forEach((signal) => process.once(signal, () => { stop.abort(); }));

await client.consume('workflows', async (event) => {
    if (event.action !== 'insert' && event.action !== 'update') {
        return;
    }
    const {id, amount} = event.record;
    const response = await fetch(`${WORKFLOW_URL}/order-${id}`, {
        method: 'POST',
        headers: {'content-type': 'application/json'},
        body: JSON.stringify({workflow: 'ship-order', input: {order: id, amount}}),
    });
    // 409: it has been started, by an earlier change of this order, or before this message was delivered again.
    if (!response.ok && response.status !== 409) {
        throw new Error(`the workflow engine answered ${response.status}`);
    }
}, {concurrency: 5, signal: stop.signal});
