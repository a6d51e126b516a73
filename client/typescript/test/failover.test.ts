import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {createHash} from 'node:crypto';
import {once} from 'node:events';
import {createServer, type AddressInfo, type Socket} from 'node:net';
import {test, type TestContext} from 'node:test';
import {setTimeout} from 'node:timers/promises';
import {promisify} from 'node:util';
import {noAnswer} from '../src/errors.js';
import {PenstockClient} from '../src/index.js';
import {Nodes} from '../src/nodes.js';
import {Transport} from '../src/transport.js';
import {TcpProxy} from './proxy.js';
import {json, problem, serve} from './server.js';
import {SteppedWorld} from './world.js';

const token = 'id.secret';
const PATIENCE = {timeout: 60_000};
const CALL = {method: 'GET', path: '/v1/groups/work'} as const;
const WATCHED = {leavesSilentNode: true, retryMillis: Infinity};

async function listen(context: TestContext, take: (socket: Socket) => void): Promise<number> {
    const server = createServer({allowHalfOpen: true}, (socket) => {
        context.after(() => socket.destroy());
        take(socket.on('error', () => undefined));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    context.after(() => server.close());
    return (server.address() as AddressInfo).port;
}

async function until(context: TestContext, condition: () => boolean): Promise<void> {
    while (!condition()) {
        await setTimeout(1, undefined, {signal: context.signal});
    }
}

test('repeats a receive under its id, and gives the next one another', async (context) => {
    const attempts: unknown[][] = [];
    const url = await serve(context, ({url: {pathname}, attempt}, response) => {
        const turn = pathname.endsWith('/receive') ? attempts.push(attempt) : 0;
        if (turn === 1) {
            response.destroy();
        } else if (turn === 2 || turn === 4) {
            problem(response, turn === 2 ? 503 : 404, 'CODE');
        } else {
            json(response, {visibility_timeout: '30s', messages: []});
        }
    });

    await assert.rejects(new PenstockClient({url, token}).consume('work', () => undefined, {onRetry: () => undefined}), {status: 404});

    assert.deepEqual(attempts.map(([id, number]) => [id === attempts[0]?.[0], number]), [[true, '1'], [true, '2'], [true, '3'], [false, '1']]);
});

test('avoids a silent node that others name as the leader, until it answers a probe', PATIENCE, async (context) => {
    let isBack = false;
    const leader = await serve(context, () => undefined, (_, response) => isBack && response.writeHead(404).end('no such page'));
    const follower = await serve(context, () => undefined);
    const world = new SteppedWorld();
    const nodes = new Nodes([leader, follower], 0, world);
    nodes.answered(leader, 'a', 'a');

    nodes.liveness(leader).watch(() => undefined);
    await world.pass(1_000);
    nodes.answered(follower, 'b', 'a');
    nodes.failed(follower);
    assert.deepEqual([nodes.leader, nodes.current], [follower, follower]);

    isBack = true;
    await until(context, () => nodes.leader === leader);
});

test('uses none of the idle connections that led to a silent node behind a balancer', PATIENCE, async (context) => {
    const proxy = await TcpProxy.before(context, await serve(context, (_, response) => { json(response, {}); }));
    const world = new SteppedWorld();
    const transport = new Transport(() => new Nodes(proxy.url, 0, world), () => token);
    await Promise.all(Array.from({length: 8}, () => transport.json(CALL, WATCHED)));
    proxy.silence();
    const sentOverOld = (path: string): number => proxy.links.filter(({isSilent}) => isSilent).reduce((sum, {sent}) => sum + sent.split(path).length - 1, 0);
    const faults: string[] = [];

    const response = transport.json(CALL, {...WATCHED, onRetry: ({message}) => faults.push(message)});
    await until(context, () => sentOverOld(CALL.path) === 9);
    await world.pass(300);
    await until(context, () => sentOverOld('/health/live') === 1);
    await world.pass(700);
    await response;

    assert.deepEqual(faults, [`no answer from ${proxy.url}: it has fallen silent`]);
    assert.equal(sentOverOld(CALL.path), 9);
});

test('a WebSocket to a silent node is closed, and does not keep the program running', PATIENCE, async (context) => {
    const port = await listen(context, (socket) => socket.once('data', (head) => {
        const key = /^sec-websocket-key: (\S+)/im.exec(String(head))?.[1];
        if (key !== undefined) {
            const accept = createHash('sha1').update(`${key}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`).digest('base64');
            socket.write(`HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: upgrade\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`);
        }
    }));
    const program = `
        import {Nodes} from '${import.meta.resolve('../src/nodes.js')}';
        import {Transport} from '${import.meta.resolve('../src/transport.js')}';
        const transport = new Transport(() => new Nodes('http://127.0.0.1:${port}', 0), () => '${token}');
        const socket = transport.connect('/');
        while (!socket.isOpen && !socket.isOver) {
            await new Promise(setImmediate);
        }
        console.log(await socket.request({}).response, transport.nodes.liveness(transport.nodes.current).isSilent);`;

    const {stdout} = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], {signal: context.signal, env: {}});

    assert.equal(stdout, 'undefined true\n');
});

test('tries again when a connection is closed during the handshake of TLS', PATIENCE, async (context) => {
    let connections = 0;
    const port = await listen(context, (socket) => socket.once('data', () => (++connections % 2 === 0 ? socket.end() : socket.resetAndDestroy())));
    const stop = new AbortController();
    const codes: string[] = [];

    await new PenstockClient({url: `https://127.0.0.1:${port}`, token}).consume('work', () => undefined, {
        signal: stop.signal,
        onRetry: ({code}) => {
            if (codes.push(code) === 3) {
                stop.abort();
            }
        },
    });

    assert.deepEqual(codes, Array(3).fill('NO_ANSWER'));
});

test('a certificate that fails verification is a fault that lasts', () => {
    const passes = (code: string): boolean => noAnswer('https://n1', new TypeError('fetch failed', {cause: {code}})).passes;

    assert.deepEqual(['CERT_HAS_EXPIRED', 'DEPTH_ZERO_SELF_SIGNED_CERT', 'UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'ERR_TLS_CERT_ALTNAME_INVALID'].filter(passes), []);
    assert.ok(['ECONNRESET', 'ENOTFOUND', 'ERR_SSL_TLSV1_ALERT_INTERNAL_ERROR'].every(passes));
});
