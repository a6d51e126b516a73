import assert from 'node:assert/strict';
import {execFile} from 'node:child_process';
import {createHash} from 'node:crypto';
import {EventEmitter, once} from 'node:events';
import type {ServerResponse} from 'node:http';
import {createServer, type AddressInfo, type Socket} from 'node:net';
import {test, type TestContext} from 'node:test';
import {promisify} from 'node:util';
import {noAnswer} from '../src/errors.js';
import {PenstockClient} from '../src/index.js';
import {Liveness} from '../src/liveness.js';
import {Nodes} from '../src/nodes.js';
import {Transport} from '../src/transport.js';
import {TcpProxy} from './proxy.js';
import {json, problem, serve} from './server.js';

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

test('waits for a node that answers probes, also with an error', PATIENCE, async (context) => {
    const waiting: ServerResponse[] = [];
    let probes = 0;
    const url = await serve(context, (_, response) => waiting.push(response), (_, response) => {
        response.writeHead(404).end('no such page');
        if (++probes === 4) {
            json(waiting.at(-1) ?? assert.fail(), {});
        }
    });

    await new Transport(() => new Nodes(url, 0), () => token).json(CALL, WATCHED);

    assert.equal(waiting.length, 1);
});

test('is served in the end by a node that is slow to answer anything', PATIENCE, async (context) => {
    const late = (_: unknown, response: ServerResponse): unknown => setTimeout(() => { json(response, {name: 'work'}); }, 1_300);
    const url = await serve(context, late, late);

    assert.deepEqual(await new Transport(() => new Nodes(url, 0), () => token).json(CALL, WATCHED), {name: 'work'});
});

test('does not take a blocked event loop for a silent node', PATIENCE, async (context) => {
    const probed = new EventEmitter();
    const liveness = new Liveness(await serve(context, () => undefined, () => probed.emit('probe')));
    context.after(liveness.watch(() => undefined));
    await once(probed, 'probe');

    for (let allowance = 0; allowance < 3; allowance++) {
        Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
        await new Promise((resolve) => setTimeout(resolve, 1));
    }

    assert.equal(liveness.isSilent, false);
});

test('avoids a silent node that others name as the leader, until it answers a probe', PATIENCE, async (context) => {
    const probed = new EventEmitter();
    const leader = await serve(context, () => undefined, (_, response) => probed.emit('probe', response));
    const follower = await serve(context, () => undefined);
    const nodes = new Nodes([leader, follower], 0);
    nodes.answered(leader, 'a', 'a');

    await new Promise<void>((resolve) => nodes.liveness(leader).watch(resolve));
    nodes.answered(follower, 'b', 'a');
    nodes.failed(follower);
    assert.deepEqual([nodes.leader, nodes.current], [follower, follower]);

    ((await once(probed, 'probe')) as [ServerResponse])[0].end();
    while (nodes.leader !== leader) {
        await new Promise(setImmediate);
    }
});

test('uses none of the idle connections that led to a silent node behind a balancer', PATIENCE, async (context) => {
    const proxy = await TcpProxy.before(context, await serve(context, (_, response) => { json(response, {}); }));
    const transport = new Transport(() => new Nodes(proxy.url, 0), () => token);
    await Promise.all(Array.from({length: 8}, () => transport.json(CALL, WATCHED)));
    proxy.silence();
    const faults: string[] = [];

    await transport.json(CALL, {...WATCHED, onRetry: ({message}) => faults.push(message)});

    assert.deepEqual(new Set(faults), new Set([`no answer from ${proxy.url}: it has fallen silent`]));
    assert.equal(proxy.links.filter(({isSilent, sent}) => isSilent && sent.split(CALL.path).length > 2).length, 1);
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
