// Tests against real nodes, which TypeScriptReadAheadClusterIT runs with the environment of read-ahead.cluster.ts.
import assert from 'node:assert/strict';
import {randomUUID} from 'node:crypto';
import {once} from 'node:events';
import {test, type TestContext} from 'node:test';
import type {Leased} from '../src/groups.js';
import {PenstockClient, type PenstockError} from '../src/index.js';
import {TcpProxy} from './proxy.js';

const {PENSTOCK_URL: NODE = '', PENSTOCK_TOKEN: TOKEN = '', PENSTOCK_FROM: FROM = ''} = process.env;
const ALL = Array.from({length: Number(process.env.PENSTOCK_ROWS)}, (_, i) => Number(FROM) + i);

/** Far less than a lease, so a test fails if one has to run out. */
const PATIENCE = {timeout: 60_000};

const {setTimeout: realSetTimeout, WebSocket: RealWebSocket} = globalThis;

/** Handlers wait for it, so that the rows do not run out before a socket is open. */
let handshake: Promise<unknown> | undefined;
globalThis.WebSocket = class extends RealWebSocket {
    constructor(url: string | URL, options?: string | string[]) {
        super(url, options);
        handshake = Promise.race([once(this, 'open'), once(this, 'close')]).catch(() => undefined);
    }
};

const FAULTS = {
    'its connection breaks': (proxy: TcpProxy) => { proxy.cut(); },
    'its node vanishes': (proxy: TcpProxy) => { proxy.vanish(); },
};

async function createGroup(ordering: 'none' | 'key'): Promise<string> {
    const name = `failover-${randomUUID()}`;
    await new PenstockClient().createGroup({name, start: {offset: FROM}, filter: {tables: ['public.orders']}, visibility_timeout: '5m', ordering});
    return name;
}

/**
 * A client that begins with a proxy, and also knows the node itself. The fault comes with the first piece that is chosen. Until then the
 * clock stands still, so that handlers are quick and the proxy is not left, whatever the load is.
 */
async function clientWith(context: TestContext, fault: (proxy: TcpProxy) => void, isChosen: TcpProxy['onResponse']): Promise<PenstockClient> {
    const proxy = await TcpProxy.before(context, NODE);
    const clock = performance.now.bind(performance);
    let faultAt = Infinity;
    context.mock.method(performance, 'now', () => Math.max(0, clock() - faultAt));
    proxy.onResponse = (piece, link) => {
        if (isChosen(piece, link) === true) {
            proxy.onResponse = () => undefined;
            faultAt = clock();
            fault(proxy);
        }
    };
    const random = context.mock.method(Math, 'random', () => 0);
    const client = new PenstockClient({url: [proxy.url, NODE]});
    random.mock.restore();
    return client;
}

function hasMessages(piece: string): boolean {
    return piece.includes('"receipt"');
}

/** Asks the node about the group, past the client. */
async function ask(group: string, path: string, body?: object): Promise<Leased[]> {
    const headers = {authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json'};
    const response = await fetch(`${NODE}/v1/groups/${group}/${path}`, {headers, ...(body && {method: 'POST', body: JSON.stringify(body)})});
    return ((await response.json()) as {messages: Leased[]}).messages;
}

for (const [what, fault] of Object.entries(FAULTS)) {
    for (const [way, ordering] of [['an ordinary request', 'key'], ['a socket', 'none'], ['a socket', 'key']] as const) {
        test(`the response to ${way} costs no delivery if ${what} (ordering ${ordering})`, PATIENCE, async (context) => {
            const group = await createGroup(ordering);
            let hasFailed = false;
            const client = await clientWith(context, fault, (piece, {sent}) =>
                (hasFailed = hasMessages(piece) && (way === 'a socket') === /^upgrade:/im.test(sent)));
            const stop = new AbortController();
            context.after(() => { stop.abort(); });
            const handled: [number, number][] = [];

            await client.consume(group, async ({offset}, {deliveryCount}) => {
                await handshake;
                if (handled.push([Number(offset), deliveryCount]) === ALL.length) {
                    stop.abort();
                }
            }, {batch: 4, signal: stop.signal, onRetry: () => undefined});

            assert.ok(hasFailed);
            assert.deepEqual(handled.sort(([one], [other]) => one - other), ALL.map((offset) => [offset, 1]));
            assert.deepEqual(await ask(group, 'messages'), []);
        });
    }
}

test('a consumer that stops releases the messages of a response that it has lost', PATIENCE, async (context) => {
    const group = await createGroup('none');
    const stop = new AbortController();
    // It stops before it can have noticed the fault.
    const client = await clientWith(context, (proxy) => { proxy.vanish(); stop.abort(); }, hasMessages);
    // A stop has a few seconds, which a loaded machine can miss.
    context.mock.method(globalThis, 'setTimeout', (call: () => void, millis: number, ...rest: []) =>
        realSetTimeout(call, millis === 2_000 || millis === 5_000 ? PATIENCE.timeout : millis, ...rest));

    await client.consume(group, () => undefined, {signal: stop.signal, onRetry: () => undefined});

    assert.deepEqual((await ask(group, 'receive', {max: ALL.length})).map((message) => message.delivery_count), ALL.map(() => 1));
});

test('a stream goes on at another node when its node vanishes', PATIENCE, async (context) => {
    const client = await clientWith(context, FAULTS['its node vanishes'], (piece) => piece.includes('"record"'));
    const faults: PenstockError[] = [];
    const offsets: number[] = [];

    for await (const {offset} of client.stream('main', {at: FROM, tables: ['public.orders'], onRetry: (fault) => faults.push(fault)})) {
        if (offsets.push(Number(offset)) === ALL.length) {
            break;
        }
    }

    assert.deepEqual(offsets, ALL);
    assert.match(String(faults[0]), /it has fallen silent/);
});
