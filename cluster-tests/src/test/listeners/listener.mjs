// A loop or a stream of the client for TypeScript. The class Listener describes what it reads and prints.
import {createInterface} from 'node:readline';
import {PenstockClient} from '../../../target/typescript/dist/index.js';

const [role, name] = process.argv.slice(2);

/** The client begins at a node by chance, and here at the first. */
function clientAt(urls) {
    const random = Math.random;
    Math.random = () => 0;
    try {
        return new PenstockClient({url: urls});
    } finally {
        Math.random = random;
    }
}

async function listen(client, offset, signal) {
    const onRetry = (error) => console.error(new Date(), String(error));
    if (role === 'loop') {
        await client.consume(name, (event, message) => console.log(`${event.record.v} ${message.deliveryCount}`), {concurrency: 10, signal, onRetry});
    } else {
        for await (const event of client.stream('main', {at: offset, tables: [name], signal, onRetry})) {
            console.log(`${event.record.v} 1`);
        }
    }
}

let stop = new AbortController();
let running;
for await (const line of createInterface({input: process.stdin})) {
    const [urls, offset] = line.split(' ');
    stop.abort();
    await running;
    stop = new AbortController();
    running = listen(clientAt(urls), offset, stop.signal);
    console.log('moved');
}
process.exit();
