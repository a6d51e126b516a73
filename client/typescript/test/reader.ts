// Follows a stream from each node and consumes a group until standard input ends. ClientsClusterIT starts it and kills a node.
// Environment: PENSTOCK_URL, PENSTOCK_TOKEN, PENSTOCK_GROUP, and PENSTOCK_STREAM. Prints a line for each event:
// `followed-0 <offset> <note>`, with the number of the stream, and `handled <offset> <note>`.
import {PenstockClient, type PenstockError} from '../src/index.js';

interface Tables {
    'public.orders': {id: number; note: string};
}

const urls = (process.env.PENSTOCK_URL ?? '').split(',');
const stop = new AbortController();
const options = {signal: stop.signal, onRetry: (error: PenstockError) => { console.error(error.message); }};

/** A client begins with a random node. Here each begins with another one, so that one of them loses its node. */
function clientOfNode(index: number): PenstockClient<Tables> {
    Math.random = () => index / urls.length;
    return new PenstockClient({url: urls});
}

async function follow(client: PenstockClient<Tables>, name: string): Promise<void> {
    const stream = process.env.PENSTOCK_STREAM ?? '';
    for await (const event of client.stream(stream, {...options, from: 'earliest', tables: ['public.orders'], actions: ['update']})) {
        if (event.action === 'update') {
            console.log(name, event.offset, event.record.note);
        }
    }
}

async function consume(client: PenstockClient<Tables>): Promise<void> {
    await client.consume(process.env.PENSTOCK_GROUP ?? '', (event, {deliveryCount}) => {
        if (event.action !== 'update') {
            return;
        }
        if (deliveryCount === 1 && event.offset.endsWith('0')) {
            throw new Error('this handler fails at the first delivery');
        }
        console.log('handled', event.offset, event.record.note);
    }, {...options, concurrency: 4, onError: () => undefined});
}

const clients = urls.map((_, i) => clientOfNode(i));
process.stdin.on('end', () => { stop.abort(); }).resume();
await Promise.all([consume(clientOfNode(0)), ...clients.map((client, i) => follow(client, `followed-${i}`))]);
