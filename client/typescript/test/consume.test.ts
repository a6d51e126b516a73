import assert from 'node:assert/strict';
import {EventEmitter, getEventListeners, once} from 'node:events';
import {test, type TestContext} from 'node:test';
import {setFlagsFromString} from 'node:v8';
import {runInNewContext} from 'node:vm';
import {PenstockClient, PenstockError, type Message} from '../src/index.js';
import {json, problem, serve} from './server.js';

/** So handlers are quick and no message waits too long, whatever the load is. */
function stopClock(context: TestContext): void {
    performance.now = () => 0;
    context.after(() => Reflect.deleteProperty(performance, 'now'));
}

/** A group with these messages; the receive after the last one waits. Emits what is asked of it. The clock stands still. */
async function group(context: TestContext, numbers: number[], visibility = '30s', ordering = 'none', lanes?: number[]): Promise<{client: PenstockClient; asked: EventEmitter; log: string[]}> {
    const asked = new EventEmitter();
    const log: string[] = [];
    const waiting = [...numbers];
    stopClock(context);
    const url = await serve(context, ({url: {pathname}, body}, response) => {
        const request = pathname.split('/')[4];
        if (request === undefined) {
            json(response, {name: 'work', visibility_timeout: visibility, ordering});
        } else if (request === 'receive') {
            log.push(...(ordering === 'key' ? [`receive ${String(body.max)}`] : []));
            const messages = waiting.splice(0, Number(body.max)).map((number) => ({
                receipt: `r${number}`,
                delivery_count: number,
                first_delivered_at: '2026-11-21T10:00:01.5Z',
                ...(number === 3 && {replay: true}),
                event: {id: `e${number}`, offset: String(number), action: 'insert', record: {}},
            }));
            if (messages.length > 0) {
                json(response, {messages, lanes});
            } else {
                asked.emit('idle');
            }
        } else {
            const receipts = body.receipts as string[];
            log.push([request, ...receipts, ...(request === 'nack' ? [body.delay] : [])].join(' '));
            json(response, {results: receipts.map(() => ({ok: true}))});
            asked.emit(request);
        }
    });
    return {client: new PenstockClient({url, token: 'id.secret'}), asked, log};
}

test('acknowledges what succeeds, and releases what fails for longer each time', async (context) => {
    const {client, asked, log} = await group(context, [1, 2, 3]);
    const stop = new AbortController();
    asked.once('idle', () => { stop.abort(); });
    const failed: unknown[] = [];

    await client.consume('work', (event) => {
        if (event.id !== 'e2') {
            throw new Error(`no ${event.id}`);
        }
    }, {signal: stop.signal, onError: (error, {event, replay}) => failed.push(String(error), event.id, replay)});

    assert.deepEqual(log.sort(), ['ack r2', 'nack r1 1000ms', 'nack r3 4000ms']);
    assert.deepEqual(failed, ['Error: no e1', 'e1', false, 'Error: no e3', 'e3', true]);
});

test('acknowledges only what has succeeded inside its wrapper', async (context) => {
    const {client, asked, log} = await group(context, [1, 2, 3, 4]);
    const stop = new AbortController();
    asked.once('idle', () => { stop.abort(); });
    const failed: string[] = [];
    const wrappers: ((next: () => Promise<void>) => unknown)[] =
        [(next) => next(), (next) => next().catch(String), (next) => { void next(); }, (next) => next];

    await client.consume('work', async (event) => {
        await new Promise(setImmediate);
        if (event.id !== 'e1') {
            throw new Error(event.id);
        }
    }, {
        around: (message, next) => wrappers[message.deliveryCount - 1]?.(next),
        signal: stop.signal,
        onError: (error) => failed.push(String(error)),
    });

    assert.deepEqual(log.filter((line) => line.startsWith('ack')), ['ack r1']);
    assert.deepEqual(failed, ['Error: e2', 'Error: e3', 'Error: around has returned without calling next()']);
});

test('extends the leases of all messages at hand while a handler runs, and begins none after a stop', async (context) => {
    const {client, asked, log} = await group(context, [1, 2, 3], '60ms');
    const stop = new AbortController();

    await client.consume('work', async (event) => {
        if (event.id === 'e2') {
            while (log.filter((line) => line === 'extend r2 r3').length < 2) {
                await once(asked, 'extend');
            }
            stop.abort();
        }
    }, {signal: stop.signal});

    assert.deepEqual(log.filter((line) => !line.startsWith('extend')).sort(), ['ack r1', 'ack r2', 'release r3']);
});

test('refuses options beyond their limits', async (context) => {
    const {client} = await group(context, []);

    await assert.rejects(client.consume('work', () => undefined, {batch: 1_001}), /a batch of 1 to 1000/);
    await assert.rejects(client.consume('work', () => undefined, {timeoutMillis: -1}), /a timeoutMillis of 0 to/);
});

test('handles as many messages at once as it may', async (context) => {
    const {client} = await group(context, [1, 2, 3, 4, 5, 6, 7]);
    const stop = new AbortController();
    let running = 0;
    let most = 0;
    let done = 0;

    await client.consume('work', async () => {
        most = Math.max(most, ++running);
        await new Promise(setImmediate);
        running--;
        if (++done === 7) {
            stop.abort();
        }
    }, {signal: stop.signal, concurrency: 3});

    assert.equal(most, 3);
});

test('handles lanes at the same time, and releases the rest of one after a failure', async (context) => {
    const {client, asked, log} = await group(context, [1, 2, 3, 4, 5], '30s', 'key', [0, 1, 0, 0, 1]);
    const stop = new AbortController();
    asked.once('release', () => { stop.abort(); });
    const handled: string[] = [];

    await client.consume('work', async ({id}) => {
        if (id === 'e1') {
            await once(asked, 'idle');
        }
        handled.push(id);
        assert.notEqual(id, 'e3');
    }, {signal: stop.signal, concurrency: 5, onError: () => undefined});

    assert.deepEqual(handled, ['e2', 'e5', 'e1', 'e3']);
    assert.deepEqual(log.filter((line) => /^(nack|release)/.test(line)).sort(), ['nack r3 4000ms', 'release r4']);
});

test('leases the messages of an ordered group one by one for each handler if the batch is 1', async (context) => {
    const {client, log} = await group(context, [1, 2, 3, 4], '30s', 'key');
    const stop = new AbortController();
    let running = 0;
    let most = 0;

    await client.consume('work', async (event) => {
        most = Math.max(most, ++running);
        await new Promise((resolve) => setTimeout(resolve, 20));
        running--;
        if (event.id === 'e4') {
            stop.abort();
        }
    }, {signal: stop.signal, concurrency: 2, batch: 1});

    assert.equal(most, 2);
    assert.deepEqual(new Set(log.filter((line) => line.startsWith('receive'))), new Set(['receive 1']));
});

for (const ordering of ['none', 'key']) {
    test(`ends with the error that onError throws, and handles nothing after it (ordering ${ordering})`, async (context) => {
        const {client} = await group(context, [1, 2, 3, 4, 5, 6, 7, 8, 9], '30s', ordering);
        let handled = 0;
        const consumer = client.consume('work', async (event) => {
            handled++;
            await new Promise(setImmediate);
            if (event.id === 'e2') {
                throw new Error('no e2');
            }
        }, {concurrency: 3, onError: (error) => { throw error; }});

        await assert.rejects(consumer, /no e2/);
        const then = handled;
        await new Promise((resolve) => setTimeout(resolve, 50));
        assert.equal(handled, then);
    });
}

test('acknowledges the changes of a row that came together in one round trip', async (context) => {
    const {client, asked, log} = await group(context, [1, 2, 3, 4, 5], '30s', 'key', [0, 0, 0, 0]);
    const stop = new AbortController();
    asked.once('idle', () => { stop.abort(); });

    await client.consume('work', () => undefined, {signal: stop.signal});

    assert.deepEqual(log.filter((request) => request.startsWith('ack')).sort(), ['ack r1', 'ack r2 r3 r4 r5']);
});

test('has one listener at the signal that stops many consumers', async (context) => {
    const {client, asked} = await group(context, []);
    const stop = new AbortController();
    const consumers = [1, 2].map(() => client.consume('work', () => undefined, {signal: stop.signal}));
    await once(asked, 'idle');
    await once(asked, 'idle');

    assert.equal(getEventListeners(stop.signal, 'abort').length, 1);
    stop.abort();
    await Promise.all(consumers);
});

test('keeps nothing of the messages that are finished', async (context) => {
    setFlagsFromString('--expose_gc');
    const collect = runInNewContext('gc') as () => void;
    const {client} = await group(context, Array.from({length: 40_000}, (_, i) => i + 1));
    const stop = new AbortController();
    const heap: number[] = [];
    let handled = 0;

    await client.consume('work', () => {
        if (++handled % 20_000 === 0) {
            collect();
            heap.push(process.memoryUsage().heapUsed);
            if (heap.length === 2) {
                stop.abort();
            }
        }
    }, {signal: stop.signal, batch: 1_000});

    const [first = 0, second = 0] = heap;
    assert.ok(second - first < 4_000_000, `${second - first} more bytes for 20,000 messages`);
});

test('a loop acknowledges a message when it asks for the next, and fails only the one at which it is left', async (context) => {
    const {client, log} = await group(context, [1, 2, 3]);

    for await (const {event} of client.messages('work')) {
        if (event.id === 'e2') {
            break;
        }
    }

    assert.deepEqual(log.sort(), ['ack r1', 'nack r2 0ms', 'release r3']);
});

for (const form of ['consume', 'messages']) {
    test(`${form} aborts the signal of a lost lease, also if it is first read afterwards, and begins no lost message`, async (context) => {
        const asked = new EventEmitter();
        stopClock(context);
        const batches = [['lost1', 'lost2', 'kept']];
        const url = await serve(context, ({url: {pathname}, body: {receipts = []}}, response) => {
            const messages = pathname.endsWith('/receive') ? batches.shift()?.map((receipt) => ({receipt, event: {}})) : [];
            json(response, {visibility_timeout: '60ms', messages, results: (receipts as string[]).map((receipt) => ({ok: receipt === 'kept'}))});
            asked.emit(String(receipts));
        });
        const client = new PenstockClient({url, token: 'id.secret'});
        const stop = new AbortController();
        const begun: unknown[] = [];
        const handle = async (message: Message): Promise<void> => {
            // The second extension has only this receipt.
            await once(asked, 'kept');
            begun.push([message.receipt, {...message}.signal.aborted]);
            if (message.receipt === 'kept') {
                stop.abort();
            }
        };

        if (form === 'consume') {
            await client.consume('work', (_, message) => handle(message), {signal: stop.signal});
        } else {
            for await (const message of client.messages('work', {signal: stop.signal})) {
                await handle(message);
            }
        }

        assert.deepEqual(begun, [['lost1', true], ['kept', false]]);
    });
}

test('rejects when the group is unknown', async (context) => {
    const url = await serve(context, (_, response) => { problem(response, 404, 'UNKNOWN_GROUP'); });
    await assert.rejects(
        new PenstockClient({url, token: 'id.secret'}).consume('work', () => undefined),
        (error) => error instanceof PenstockError && error.code === 'UNKNOWN_GROUP',
    );
});
