// Tests against real nodes, which TypeScriptReadAheadClusterIT runs. Environment: PENSTOCK_URL, PENSTOCK_TOKEN, and PENSTOCK_FROM and
// PENSTOCK_ROWS, the first offset and the number of the last events of `public.orders`.
import assert from 'node:assert/strict';
import {randomUUID} from 'node:crypto';
import {EventEmitter, once} from 'node:events';
import {test, type TestContext} from 'node:test';
import type {Leased} from '../src/groups.js';
import {PenstockClient, type ConsumeOptions, type GroupSettings, type Message} from '../src/index.js';
import {Liveness} from '../src/liveness.js';
import {RequestSocket} from '../src/socket.js';
import {TcpProxy} from './proxy.js';
import {problem, serve} from './server.js';

const {PENSTOCK_URL: NODE = '', PENSTOCK_TOKEN: TOKEN = '', PENSTOCK_FROM: FROM = ''} = process.env;
const ALL = Array.from({length: Number(process.env.PENSTOCK_ROWS)}, (_, i) => Number(FROM) + i);
const BATCH = 10;
/** The first receive takes one message for each handler. */
const FIRST = 1;
const PATIENCE = {timeout: 60_000};

/** A message that stays leased fails its test. */
const LEASE_MILLIS = 7_200_000;

const {fetch: realFetch, setTimeout: realSetTimeout, WebSocket: RealWebSocket} = globalThis;

function receiptsOf(range: string): string[] {
    const [, run, first, last] = /^(.*\.)(\d+)-(\d+)$/.exec(range) ?? [];
    return run === undefined ? [range] : Array.from({length: Number(last) - Number(first) + 1}, (_, i) => `${run}${Number(first) + i}`);
}

/** A group with a backlog, and a record of what its consumers send. Their clock moves only if the test moves it. */
class Backlog {
    readonly client = new PenstockClient();
    readonly group = `ahead-${randomUUID()}`;
    readonly handled: number[] = [];
    readonly socketAcks: string[] = [];
    readonly httpAcks: string[] = [];
    readonly handshakes: Promise<unknown>[] = [];
    /** Emits the last segment of the path, with the receipts. */
    readonly requests = new EventEmitter();
    /** Resolves when the last receive over a socket has its response. */
    responded = Promise.resolve();
    socketsTo = NODE;
    alter = (request: string): string => request;
    now = 0;

    private constructor(private readonly testEnd: AbortSignal) {}

    static async create(context: TestContext, settings: Partial<GroupSettings> = {}): Promise<Backlog> {
        const backlog = new Backlog(context.signal);
        await backlog.client.createGroup({
            name: backlog.group,
            start: {offset: FROM},
            filter: {tables: ['public.orders']},
            visibility_timeout: `${LEASE_MILLIS}ms`,
            ordering: 'none',
            ...settings,
        });
        context.mock.method(performance, 'now', () => backlog.now);
        globalThis.fetch = (url, init) => {
            const {receipts = [], acks = []} = JSON.parse((init?.body ?? '{}') as string) as {receipts?: string[]; acks?: string[]};
            const request = new URL(url as URL | string).pathname.split('/').at(-1) ?? '';
            backlog.httpAcks.push(...(request === 'ack' ? receipts : acks.flatMap(receiptsOf)));
            backlog.requests.emit(request, receipts);
            return realFetch(url, init);
        };
        globalThis.WebSocket = class extends RealWebSocket {
            readonly #waiting: (() => void)[] = [];

            constructor(url: string | URL, options?: string | string[]) {
                super(String(url).replace(new URL(NODE).host, new URL(backlog.socketsTo).host), options);
                backlog.handshakes.push(Promise.race([once(this, 'open'), once(this, 'error')]));
                this.addEventListener('message', () => { this.#waiting.shift()?.(); });
            }

            override send(request: string): void {
                backlog.socketAcks.push(...(JSON.parse(request) as {acks: string[]}).acks.flatMap(receiptsOf));
                backlog.responded = new Promise((resolve) => { this.#waiting.push(resolve); });
                super.send(backlog.alter(request));
            }
        };
        return backlog;
    }

    /** Waits for a handshake that has begun, so that the next receive finds its outcome. */
    async handle({event}: Message): Promise<void> {
        await this.handshakes.at(-1);
        this.handled.push(Number(event.offset));
    }

    /** Stops when that many different messages are handled. */
    async consume(count: number, afterEach?: (message: Message) => unknown, options: ConsumeOptions = {}): Promise<void> {
        const stop = new AbortController();
        this.testEnd.onabort = () => { stop.abort(); };
        await this.client.consume(this.group, async (_, message) => {
            await this.handle(message);
            await afterEach?.(message);
            if (new Set(this.handled).size === count) {
                stop.abort();
            }
        }, {batch: BATCH, signal: stop.signal, onError: (error) => { throw error; }, ...options});
    }

    /** Asks the node about the group, past the client. */
    async ask(path: string, body?: object): Promise<Leased[]> {
        const headers = {authorization: `Bearer ${TOKEN}`, 'content-type': 'application/json'};
        const response = await realFetch(`${NODE}/v1/groups/${this.group}/${path}`, {headers, ...(body && {method: 'POST', body: JSON.stringify(body)})});
        return ((await response.json()) as {messages: Leased[]}).messages;
    }

    async assertAllAcknowledged(): Promise<void> {
        assert.deepEqual(await this.ask('messages'), []);
        assert.deepEqual(new Set(this.handled), new Set(ALL));
    }

    async assertAllHandledOnce(): Promise<void> {
        await this.assertAllAcknowledged();
        assert.equal(this.handled.length, ALL.length);
    }
}

for (const concurrency of [1, 4]) {
    test(`handles a backlog once, and acknowledges it over one socket (concurrency ${concurrency})`, PATIENCE, async (context) => {
        const backlog = await Backlog.create(context);

        await backlog.consume(ALL.length, undefined, {concurrency});

        await backlog.assertAllHandledOnce();
        assert.equal(backlog.handshakes.length, 1);
        assert.equal(backlog.socketAcks.length + backlog.httpAcks.length, ALL.length);
        assert.ok(backlog.socketAcks.length > (concurrency === 1 ? ALL.length / 2 : 0), `${backlog.socketAcks.length} over the socket`);
    });
}

test('loses no message and no acknowledgement when the socket is cut, and connects again', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    const proxy = await TcpProxy.before(context, NODE);
    backlog.socketsTo = proxy.url;

    await backlog.consume(ALL.length, async () => {
        if (backlog.handled.length === FIRST + 4 * BATCH) {
            await backlog.responded;
            proxy.cut();
        }
    });

    await backlog.assertAllHandledOnce();
    assert.ok(backlog.socketAcks.some((receipt) => backlog.httpAcks.includes(receipt)));
    assert.equal(backlog.handshakes.length, 2);
});

test('completes compact messages to the events of an ordinary receive', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    const ordinary = await backlog.ask('receive', {max: ALL.length});
    await backlog.ask('release', {receipts: ordinary.map(({receipt}) => receipt)});
    const events: string[] = [];

    await backlog.consume(ALL.length, ({event}) => events.push(JSON.stringify(event)));

    assert.deepEqual(events, ordinary.map(({event}) => JSON.stringify(event)));
    assert.ok(backlog.socketAcks.some((receipt) => receipt.endsWith('.1')));
});

test('stays on the socket while batches are not full', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    let waiting = 0;
    backlog.alter = (request) => {
        waiting += Number(request.includes('"wait":"250ms"'));
        return request.replace(`"max":${BATCH}`, `"max":${BATCH - 1}`);
    };

    await backlog.consume(ALL.length);

    await backlog.assertAllHandledOnce();
    assert.ok(waiting > ALL.length / BATCH / 2, `${waiting} receives have waited`);
});

test('sends the acknowledgements of a refused receive again', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    backlog.alter = (request) => (backlog.handled.length === FIRST + 5 * BATCH ? request.replace('"max":', '"max":-') : request);

    await backlog.consume(ALL.length);

    await backlog.assertAllHandledOnce();
    assert.equal(backlog.handshakes.length, 2);
});

test('stays on HTTP if the handshake is refused, and tries it again after 10 seconds', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    backlog.socketsTo = await serve(context, (_, response) => { problem(response, 405, 'METHOD_NOT_ALLOWED'); });
    const faults: unknown[] = [];

    await backlog.consume(ALL.length, () => {
        backlog.now = backlog.handled.length < 5 * BATCH ? 0 : 10_000;
    }, {onRetry: (fault) => faults.push(fault.status)});

    await backlog.assertAllHandledOnce();
    assert.equal(backlog.handshakes.length, 2);
    assert.ok(!faults.includes(405));
});

test('stays on HTTP if WebSockets take no header fields', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    globalThis.WebSocket = class extends RealWebSocket {
        constructor(url: string | URL, protocol?: string | string[]) {
            super(url, String(protocol));
        }
    };

    await backlog.consume(3 * BATCH);

    assert.equal(backlog.httpAcks.length, 3 * BATCH);
});

test('does not read ahead for slow handlers', PATIENCE, async (context) => {
    const slow = await Backlog.create(context);
    await slow.consume(3 * BATCH, () => (slow.now += 200));

    assert.equal(slow.handshakes.length, 0);
});

test('acknowledges, and extends what it has read ahead, while a handler hangs', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    context.mock.method(globalThis, 'setTimeout', (call: () => void, millis: number, ...rest: []) =>
        realSetTimeout(call, millis === LEASE_MILLIS / 3 ? 50 : millis, ...rest));
    let previous = '';

    await backlog.consume(FIRST + 4 * BATCH, async ({receipt}) => {
        let extended: string[] = [];
        while (backlog.handled.length === FIRST + 4 * BATCH && !(extended.length > BATCH && backlog.httpAcks.includes(previous))) {
            [extended] = (await once(backlog.requests, 'extend')) as [string[]];
        }
        previous = receipt;
    });
});

test('releases what it has read ahead when it is stopped, and leaves nothing leased', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);

    await backlog.consume(FIRST + 4 * BATCH + 1);
    assert.equal(backlog.handled.length, FIRST + 4 * BATCH + 1);

    await backlog.consume(ALL.length);
    await backlog.assertAllHandledOnce();
});

test('a loop that is left releases what it has read ahead', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context);
    const released = once(backlog.requests, 'release') as Promise<[string[]]>;

    for await (const message of backlog.client.messages(backlog.group, {batch: BATCH})) {
        if (backlog.handled.length === FIRST + 4 * BATCH) {
            break;
        }
        await backlog.handle(message);
    }
    assert.equal((await released)[0].length, 2 * BATCH - 1);

    await backlog.consume(ALL.length);
    await backlog.assertAllHandledOnce();
});

for (const [ordering, limit, concurrency] of [['none', 1, 4], ['none', 2, 1], ['none', 2, 4], ['key', 2, 4]] as const) {
    test(`takes each last delivery alone after a lease has run out (ordering ${ordering}, limit ${limit}, concurrency ${concurrency})`, PATIENCE, async (context) => {
        const backlog = await Backlog.create(context, {ordering, max_deliveries: limit});
        const receipts = (await backlog.ask('receive', {max: BATCH})).map(({receipt}) => receipt);
        const seen: string[] = [];
        let begun = 0;
        let running = 0;

        await backlog.consume(ALL.length, async ({deliveryCount}) => {
            running++;
            if (++begun === 4 * BATCH) {
                await (limit === 1 ? backlog.ask('release', {receipts}) : backlog.ask('extend', {receipts, visibility_timeout: '1ms'}));
            }
            if (begun >= 4 * BATCH && deliveryCount === limit) {
                const atRisk = (await backlog.ask('messages')).filter((message) => message.delivery_count === limit);
                seen.push(`${atRisk.length} at risk, ${running} running`);
            }
            running--;
        }, {concurrency});

        await backlog.assertAllHandledOnce();
        assert.deepEqual(new Set(seen), new Set(['1 at risk, 1 running']));
    });
}

test('reads nothing ahead in a group that delivers a message only once', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context, {max_deliveries: 1});

    await backlog.consume(3 * BATCH);

    assert.equal(backlog.handshakes.length, 0);
});

test('closes a socket that is idle, but not while a receive waits', PATIENCE, async (context) => {
    const backlog = await Backlog.create(context, {filter: {tables: ['public.nothing']}});
    const [connection, requests] = await new Promise<[WebSocket, RequestSocket]>((resolve) => {
        globalThis.WebSocket = class extends RealWebSocket {
            constructor(url: string | URL, options?: string | string[]) {
                super(url, options);
                this.addEventListener('open', () => { resolve([this, socket]); });
            }
        };
        const socket = new RequestSocket({
            url: `ws://${new URL(NODE).host}/v1/groups/${backlog.group}/receive`,
            token: () => Promise.resolve(TOKEN),
            isCurrent: () => true,
            witness: new Liveness(NODE),
            answerMillis: 30_000,
            onSilence: () => undefined,
        });
    });

    assert.notEqual(await requests.request({wait: '6s'}).response, undefined);

    await once(connection, 'close');
    assert.equal(requests.isOver, true);
});
