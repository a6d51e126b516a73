// The packaged program, started as a user starts it.
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import {appendFileSync, existsSync, readFileSync} from 'node:fs';
import {createServer} from 'node:net';
import {join} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {promisify} from 'node:util';
import pg from 'pg';

export const PATIENCE_MILLIS = 120_000;

const LAUNCHER = fileURLToPath(new URL('../../../../../penstock', import.meta.url));

/** Nodes use a record of their classes if there is one. To make it takes longer than it saves here. */
const ENVIRONMENT = {...process.env, PENSTOCK_NO_BUILD: '1', PENSTOCK_NO_RECORDING: '1',
    PENSTOCK_JAVA_OPTS: '-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m'};

/** @typedef {{postgres: string, token: string, console_url: string, nodes: {id: string, http: string, pid: number}[]}} DemoInfo */

/** @typedef {Pick<DemoInfo, 'console_url' | 'token'>} Address */

/** Asks until there is an answer. @template T @param {string} what @param {() => T | Promise<T>} look */
export async function until(what, look) {
    for (const end = Date.now() + PATIENCE_MILLIS; Date.now() < end; await setTimeout(100)) {
        const found = await look();
        if (found) {
            return found;
        }
    }
    throw new Error(`gave up waiting for ${what}`);
}

/** @param {import('node:net').Server} server @returns {Promise<number>} its port on the loopback address */
export async function listen(server, port = 0) {
    await once(server.listen(port, '127.0.0.1'), 'listening');
    return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
}

/**
 * A port with all the neighbours that the demo, a single node and an endpoint take. Some are bound minutes later, so they lie above
 * those that FreePorts.java gives to the tests beside these, and below those of outgoing connections.
 */
export async function freePorts() {
    for (let first = 30_400; ; first += 200) {
        const probes = [0, 1, 2, 10, 20, 50, 100, 101, 102, 110].map((distance) => ({server: createServer(), port: first + distance}));
        const results = await Promise.allSettled(probes.map(({server, port}) => listen(server, port)));
        await Promise.all(probes.map(({server}) => new Promise((closed) => server.close(closed))));
        if (results.every(({status}) => status === 'fulfilled')) {
            return first;
        }
    }
}

/** @param {string[]} words */
export const penstock = async (words) => (await promisify(execFile)(LAUNCHER, words, {env: ENVIRONMENT})).stdout;

/** @param {string[]} words @param {{program?: string, cwd?: string, env?: NodeJS.ProcessEnv}} [options] */
export function start(words, {program = LAUNCHER, cwd, env = ENVIRONMENT} = {}) {
    const child = spawn(program, words, {cwd, env, stdio: ['ignore', 'pipe', 'pipe']});
    const ended = once(child, 'exit');
    let output = '';
    [child.stdout, child.stderr].forEach((stream) => stream.on('data', (text) => (output += text)));
    return {
        /** @template T @param {string} what @param {(output: string) => T | Promise<T>} look */
        until: (what, look) => until(what, () => {
            if (child.exitCode) {
                throw new Error(`${program} ${words[0]} has failed`);
            }
            return look(output);
        }).catch((cause) => Promise.reject(new Error(`${cause.message}: ${output}`))),
        /** @param {NodeJS.Signals} [signal] */
        async stop(signal) {
            child.kill(signal);
            await ended;
        },
    };
}

/** Postgres and three nodes, which are started again when they end. @param {string} directory @param {number} port */
export function startDemo(directory, port) {
    const file = join(directory, 'info.json');
    const demo = start(['demo', '--no-load', '--http-port', `${port}`, '--pg-port', `${port + 50}`,
        '--data-dir', join(directory, 'demo'), '--info-file', file]);
    /** @returns {DemoInfo} */
    const info = () => JSON.parse(readFileSync(file, 'utf8'));
    return {stop: demo.stop, info, ready: () => demo.until('the demo', () => existsSync(file))};
}

/** One node without a source, as the README starts it. @param {string} directory @param {number} port */
export async function startNode(directory, port, settings = '') {
    await penstock(['init', '--nodes', `localhost:${port}`, '--dir', directory]);
    const config = join(directory, 'localhost', 'penstock.yaml');
    appendFileSync(config, `\n${settings}`);
    const node = start(['start', '--config', config]);
    const token = /PENSTOCK_TOKEN='?([^'\s]*)/.exec(readFileSync(join(directory, 'client.env'), 'utf8'))?.[1] ?? '';
    const link = () => node.until('the link to the console', (output) => /http:\S+\/console\//.exec(output)?.[0]);
    return {stop: node.stop, address: async () => ({console_url: await link(), token})};
}

/**
 * Runs each statement in a transaction of its own, and returns the rows of the last.
 * @param {string} url @param {...string} statements
 */
export async function sql(url, ...statements) {
    const client = new pg.Client(url);
    await client.connect();
    try {
        let rows = [];
        for (const statement of statements) {
            ({rows} = await client.query(statement));
        }
        return rows;
    } finally {
        await client.end();
    }
}

/** @param {Address} demo @param {string} method @param {string} path @param {object} [body] @returns {Promise<any>} */
export async function api(demo, method, path, body) {
    const response = await fetch(new URL(`../v1/${path}`, demo.console_url),
        {method, body: body && JSON.stringify(body), headers: {Authorization: `Bearer ${demo.token}`}});
    const text = await response.text();
    if (!response.ok) {
        throw new Error(`${method} ${path}: ${text}`);
    }
    return text && JSON.parse(text);
}
