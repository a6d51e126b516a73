import assert from 'node:assert/strict';
import type {ServerResponse} from 'node:http';
import {test} from 'node:test';
import {PenstockClient, PenstockError, type StreamOptions} from '../src/index.js';
import {problem, serve} from './server.js';

const token = 'id.secret';
const offset = (number: number): string => String(number).padStart(16, '0');

/** As a node sends them: an array of events, with the offset of the last one it looked at. */
function data(numbers: number[], next = numbers.at(-1) ?? 0): string {
    const events = numbers.map((number) => ({id: `e${number}`, offset: offset(number), action: 'insert', record: {}}));
    return `id: ${offset(next)}\nevent: data\ndata: ${JSON.stringify(events)}\n\n`;
}

function begin(response: ServerResponse): ServerResponse {
    return response.writeHead(200, {'content-type': 'text/event-stream'});
}

async function read(client: PenstockClient, count: number, options: StreamOptions<string, 'insert'> = {}): Promise<number[]> {
    const numbers = [];
    for await (const event of client.stream('main', options)) {
        if (numbers.push(Number(event.offset)) === count) {
            break;
        }
    }
    return numbers;
}

test('goes on after the last event when a connection breaks within the next one', async (context) => {
    const asked: (string | null)[] = [];
    const url = await serve(context, (request, response) => {
        asked.push(request.url.searchParams.get('offset'));
        if (asked.length === 1) {
            begin(response).write(data([1, 2, 3]) + data([4, 5]).slice(0, -9), () => response.destroy());
        } else {
            // This node sends again what the other one has sent.
            begin(response).write(data([2, 3]) + data([4, 5, 6]));
        }
    });

    assert.deepEqual(await read(new PenstockClient({url, token}), 6), [1, 2, 3, 4, 5, 6]);
    assert.deepEqual(asked, ['-1', offset(3)]);
});

test('yields messages of any form, and goes on after them', async (context) => {
    const asked: (string | null)[] = [];
    const messages = [{offset: offset(9)}, {offset: offset(1)}, [1], 'text', {id: 1}];
    const url = await serve(context, (request, response) => {
        const first = asked.push(request.url.searchParams.get('offset')) === 1;
        const items = JSON.stringify(first ? messages.slice(0, 3) : messages.slice(3));
        begin(response).end(`id: ${offset(first ? 3 : 5)}\nevent: data\ndata: ${items}\n\n`);
    });

    const got = [];
    for await (const message of new PenstockClient({url, token}).shaped<unknown>().stream('main', {from: 0})) {
        if (got.push(message) === messages.length) {
            break;
        }
    }

    assert.deepEqual(got, messages);
    assert.deepEqual(asked, [offset(0), offset(3)]);
});

test('reports each position once the events before it are handled, and begins after any of them', async (context) => {
    const asked: (string | null)[] = [];
    const control = (id: string): string => `id: ${id}\nevent: control\ndata: {}\n\n`;
    const [empty, proven] = ['-000000000000001', `${offset(7)}_proof`];
    const url = await serve(context, (request, response) => {
        asked.push(request.url.searchParams.get('offset'));
        begin(response).write(control(empty) + control(empty) + data([1, 2]) + control(offset(2)) + control(proven) + data([8]));
    });
    const client = new PenstockClient({url, token});
    const seen: (string | number)[] = [];
    const onPosition = async (position: string): Promise<void> => {
        await new Promise(setImmediate);
        seen.push(position);
    };

    for await (const event of client.stream('main', {at: 'latest', onPosition})) {
        if (seen.push(Number(event.offset)) === 6) {
            break;
        }
    }

    assert.deepEqual(seen, [empty, 1, 2, offset(2), proven, 8]);
    assert.deepEqual([await read(client, 1, {after: empty}), await read(client, 1, {after: proven})], [[1], [8]]);
    assert.deepEqual(asked, ['now', empty, proven]);
});

test('does not ask again for events that the filter rejected', async (context) => {
    const asked: string[] = [];
    const url = await serve(context, (request, response) => {
        asked.push(request.url.search);
        if (asked.length === 1) {
            begin(response).write(`id: ${offset(90)}\nevent: control\ndata: {}\n\n`, () => response.destroy());
        } else {
            begin(response).write(data([91]));
        }
    });
    const options = {from: 'latest', tables: ['public.orders', 'audit.*'], actions: ['insert'], where: 'record.a > 1'} as const;

    assert.deepEqual(await read(new PenstockClient({url, token}), 1, options), [91]);
    const filter = '&tables=public.orders%2Caudit.*&actions=insert&where=record.a+%3E+1';
    assert.deepEqual(asked, [`?live=sse&offset=now${filter}`, `?live=sse&offset=${offset(90)}${filter}`]);
});

test('goes on to another node while a fault may pass, and reports it', async (context) => {
    const codes: string[] = [];
    const faults = [503, 429];
    const url = await serve(context, (_, response) => {
        const status = faults.shift();
        if (status === undefined) {
            begin(response).write(data([1]));
        } else {
            problem(response, status, `FAULT_${status}`);
        }
    });
    const silent = await serve(context, (_, response) => response.destroy());
    const client = new PenstockClient({url: [url, silent], token});

    assert.deepEqual(await read(client, 1, {onRetry: (error) => codes.push(error.code)}), [1]);
    assert.deepEqual(codes.filter((code) => code !== 'NO_ANSWER'), ['FAULT_503', 'FAULT_429']);
});

test('ends with an error that does not pass', async (context) => {
    const url = await serve(context, (request, response) => {
        problem(response, Number(request.url.pathname.split('/').pop()), 'CODE', {earliest: offset(7), latest: offset(9)});
    });
    for (const status of [400, 401, 403, 404, 410]) {
        await assert.rejects(new PenstockClient({url, token}).stream(String(status)).next(), (error) => {
            assert.ok(error instanceof PenstockError);
            const {code, message, requestId, earliest, latest} = error;
            assert.deepEqual(
                {status: error.status, code, message, requestId, earliest, latest},
                {status, code: 'CODE', message: 'this is CODE', requestId: '9f0c', earliest: offset(7), latest: offset(9)},
            );
            return true;
        });
    }
});

test('says that a URL leads to something else', async (context) => {
    const url = await serve(context, (request, response) => {
        if (request.url.pathname.endsWith('moved')) {
            response.writeHead(302, {location: '/login'}).end();
        } else {
            response.writeHead(200, {'content-type': 'text/html'}).end('<h1>Welcome</h1>');
        }
    });
    for (const stream of ['main', 'moved']) {
        await assert.rejects(new PenstockClient({url, token}).stream(stream).next(), /expected a node of Penstock at .*check the URL/);
    }
});

test('sends a key as a header, and a token for a stream in the URL', async (context) => {
    const seen: unknown[] = [];
    const url = await serve(context, (request, response) => {
        seen.push([request.authorization, request.url.searchParams.get('token')]);
        begin(response).write(data([1]));
    });
    await read(new PenstockClient({url, token}), 1);
    await read(new PenstockClient({url, token: () => Promise.resolve('id.content.signature')}), 1);

    await read(new PenstockClient({url, token: `${token}\r\n`}), 1);

    assert.deepEqual(seen, [['Bearer id.secret', null], [undefined, 'id.content.signature'], ['Bearer id.secret', null]]);
    await assert.rejects(new PenstockClient({url, token: ''}).stream('main').next(), /expected a key/);
});

test('lets no cache answer', async (context) => {
    const seen: unknown[] = [];
    const url = await serve(context, (request, response) => {
        seen.push(request.cacheControl);
        begin(response).write(data([1]));
    });
    await read(new PenstockClient({url, token}), 1);
    assert.deepEqual(seen, ['no-cache']);
});

test('ends without an error when the signal is aborted', async (context) => {
    const url = await serve(context, (_, response) => begin(response).write(data([1, 2])));
    const stop = new AbortController();
    const seen = [];
    for await (const event of new PenstockClient({url, token}).stream('main', {signal: stop.signal})) {
        seen.push(event.id);
        // At the second event nothing more has been received: the request itself has to end.
        if (event.id === 'e2') {
            setImmediate(() => { stop.abort(); });
        }
    }
    assert.deepEqual(seen, ['e1', 'e2']);
});

test('looks for the URL in the environment at the first request', async (context) => {
    const client = new PenstockClient({token});
    delete process.env.PENSTOCK_URL;
    await assert.rejects(client.stream('main').next(), /set PENSTOCK_URL/);
    process.env.PENSTOCK_URL = await serve(context, (_, response) => begin(response).write(data([1])));
    assert.deepEqual(await read(client, 1), [1]);
});

test('hands on the error by which Next.js learns that a page is not static', async () => {
    const dynamic = Object.assign(new Error('Dynamic server usage'), {digest: 'DYNAMIC_SERVER_USAGE'});
    const client = new PenstockClient({url: 'http://127.0.0.1:1', token: () => { throw dynamic; }});
    await assert.rejects(client.createQueue('tasks'), (error) => error === dynamic);
    await assert.rejects(client.stream('main').next(), (error) => error === dynamic);
});
