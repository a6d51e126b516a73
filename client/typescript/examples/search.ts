// Keeps an index of Elasticsearch or OpenSearch up to date with a table. Create the group first; it also sends the existing rows:
//   ./penstock groups create search --table public.orders --paced-backfill
// Environment: PENSTOCK_URL, PENSTOCK_TOKEN; SEARCH_URL of the index, such as http://localhost:9200/orders
import {PenstockClient} from 'penstock-client';

interface Tables {
    'public.orders': {id: number | string; status: string | null; amount: string};
}

const {SEARCH_URL = ''} = process.env;
const client = new PenstockClient<Tables>();
const stop = new AbortController();
['SIGINT', 'SIGTERM'].forEach((signal) => process.once(signal, () => { stop.abort(); }));

await client.consume('search', async (event) => {
    if (event.action === 'gap' || event.action === 'message' || event.action === 'truncate') {
        console.error(`empty the index and run penstock backfill: there was a ${event.action}`, event.record);
        return;
    }
    const {id, status, amount} = event.record;
    // The index refuses what is older than its version. So messages may come twice, and in any order.
    const url = `${SEARCH_URL}/_doc/${id}?version_type=external&version=${Number(event.offset)}`;
    const response = event.action === 'delete'
        ? await fetch(url, {method: 'DELETE'})
        : await fetch(url, {method: 'PUT', headers: {'content-type': 'application/json'}, body: JSON.stringify({status, amount})});
    if (!response.ok && response.status !== 409 && response.status !== 404) {
        throw new Error(`the index answered ${response.status}`);
    }
}, {concurrency: 10, signal: stop.signal});
