// The packaged program, started as a user starts it.
import assert from 'node:assert/strict';
import {execFile, spawn} from 'node:child_process';
import {once} from 'node:events';
import {appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync} from 'node:fs';
import {createServer} from 'node:http';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {promisify} from 'node:util';
import pg from 'pg';

export const PATIENCE_MILLIS = 180_000;

const LAUNCHER = fileURLToPath(new URL('../../../../../penstock', import.meta.url));

export const DIRECTORY = mkdtempSync(join(tmpdir(), 'penstock-console-'));

/** These JVMs end before the optimizing compiler, a concurrent collector or the verification of their classes would be of use. */
export const CHEAP_JVM = ['-XX:TieredStopAtLevel=1', '-XX:ReservedCodeCacheSize=240m', '-XX:+UseSerialGC', '-XX:-UsePerfData',
    '-XX:+UnlockDiagnosticVMOptions', '-XX:-BytecodeVerificationRemote'];

/**
 * Nodes use a record of their classes if there is one. To make it takes longer than it saves here. With these timeouts a busy machine
 * causes no election and no failed request. A killed leader is still replaced at once, because its followers find its port closed.
 */
const ENVIRONMENT = {...process.env, PENSTOCK_NO_BUILD: '1', PENSTOCK_NO_RECORDING: '1', PENSTOCK_JAVA_OPTS: CHEAP_JVM.join(' '),
    PENSTOCK_TIMEOUTS__ELECTION_MIN: '6s', PENSTOCK_TIMEOUTS__ELECTION_MAX: '10s', PENSTOCK_TIMEOUTS__STEP_DOWN_WAIT: '10s',
    PENSTOCK_TIMEOUTS__LEADER_WAIT: '60s', XDG_STATE_HOME: join(DIRECTORY, 'state')};

export const PORT = await freePorts();
const POSTGRES_PORT = PORT + 50;
const PORT_OPTIONS = ['--http-port', `${PORT}`, '--pg-port', `${POSTGRES_PORT}`];
const INFO_FILE = join(DIRECTORY, 'info.json');

/** Asks until there is an answer. @template T @param {string} what @param {() => T | Promise<T>} look */
export async function until(what, look, pauseMillis = 100) {
    for (const end = Date.now() + PATIENCE_MILLIS; Date.now() < end; await setTimeout(pauseMillis)) {
        const found = await look();
        if (found) {
            return found;
        }
    }
    throw new Error(`gave up waiting for ${what}`);
}

/** @param {import('node:net').Server} server @returns {Promise<number>} its port on the loopback address */
async function listen(server, port = 0) {
    await once(server.listen(port, '127.0.0.1'), 'listening');
    return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
}

/** An HTTP server for one test. @param {import('node:test').TestContext} context @param {import('node:http').RequestListener} answer */
export function serve(context, answer) {
    const server = createServer(answer);
    context.after(() => server.close().closeAllConnections());
    return listen(server);
}

/**
 * A port with all the neighbours that the demo, a single node and an endpoint take. Some are bound minutes later, so they lie above
 * those that FreePorts.java gives to the tests beside these, and below those of outgoing connections.
 */
async function freePorts() {
    for (let first = 30_400; ; first += 200) {
        const probes = [0, 1, 2, 10, 20, 50, 100, 101, 102, 110].map((step) => ({server: createServer(), port: first + step}));
        const results = await Promise.allSettled(probes.map(({server, port}) => listen(server, port)));
        await Promise.all(probes.map(({server}) => new Promise((closed) => server.close(closed))));
        if (results.every(({status}) => status === 'fulfilled')) {
            return first;
        }
    }
}

/** @param {string[]} words @param {{program?: string, cwd?: string, env?: NodeJS.ProcessEnv}} [options] */
export function start(words, {program = LAUNCHER, cwd, env = ENVIRONMENT} = {}) {
    const child = spawn(program, words, {cwd, env, stdio: ['ignore', 'pipe', 'pipe']});
    const ended = once(child, 'exit');
    let output = '';
    [child.stdout, child.stderr].forEach((stream) => stream.on('data', (text) => (output += text)));
    return {
        child,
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

/** @type {ReturnType<typeof start>[]} the programs that run until the suite ends */
const servers = [];

/** @param {...string} words */
function startServer(...words) {
    const server = start(words);
    servers.push(server);
    return server;
}

/** Ends Postgres and the nodes, and deletes their files. */
export async function stopAll() {
    for (const server of servers.splice(0).reverse()) {
        await server.stop();
    }
    rmSync(DIRECTORY, {recursive: true, force: true});
}

/** @type {ReturnType<typeof start> | undefined} */
let demo;

/** @returns {Target & {nodes: {id: string, http: string, pid: number}[]}} */
export const demoInfo = () => JSON.parse(readFileSync(INFO_FILE, 'utf8'));

/** Postgres and three nodes, which are started again when they end. */
export function startDemo() {
    demo = startServer('demo', '--no-load', ...PORT_OPTIONS, '--data-dir', join(DIRECTORY, 'demo'), '--info-file', INFO_FILE);
    return demo.until('the demo', () => existsSync(INFO_FILE)).then(demoInfo);
}

/**
 * Kills a node of the demo, and returns when it is ready again. The demo's own process is suspended during the observation, because
 * it could otherwise start the node again before a slow page has missed it.
 * @param {string} id @param {() => Promise<void>} observe
 */
export async function whileKilled(id, observe) {
    const pid = () => demoInfo().nodes.find((node) => node.id === id)?.pid ?? assert.fail(`the demo has no node ${id}`);
    const killed = pid();
    demo?.child.kill('SIGSTOP');
    try {
        process.kill(killed, 'SIGKILL');
        await observe();
    } finally {
        demo?.child.kill('SIGCONT');
    }
    await until(`the restart of ${id}`, () => pid() !== killed);
}

/**
 * One node without a source, as the README starts it. `penstock dev` only provides a Postgres, and costs less than the demo.
 * @param {string} settings @returns {Promise<Target>}
 */
export async function startNode(settings) {
    const dev = startServer('dev', ...PORT_OPTIONS, '--data-dir', join(DIRECTORY, 'dev'));
    const directory = join(DIRECTORY, 'node');
    await promisify(execFile)(LAUNCHER, ['init', '--nodes', `localhost:${PORT + 10}`, '--dir', directory], {env: ENVIRONMENT});
    const config = join(directory, 'localhost', 'penstock.yaml');
    appendFileSync(config, `\n${settings}`);
    const node = startServer('start', '--config', config);
    const token = /PENSTOCK_TOKEN='?([^'\s]*)/.exec(readFileSync(join(directory, 'client.env'), 'utf8'))?.[1] ?? '';
    const link = await node.until('the link to the console', (output) => /http:\S+\/console\//.exec(output)?.[0]);
    await dev.until('Postgres', (output) => output.includes('is ready'));
    return {console_url: link, token, postgres: `postgresql://postgres@127.0.0.1:${POSTGRES_PORT}/shop`};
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

/** @param {Target} demo @param {string} method @param {string} path @param {object} [body] @returns {Promise<any>} */
export async function api(demo, method, path, body) {
    const response = await fetch(new URL(`../v1/${path}`, demo.console_url),
        {method, body: body && JSON.stringify(body), headers: {Authorization: `Bearer ${demo.token}`}});
    const text = await response.text();
    if (!response.ok) {
        throw new Error(`${method} ${path}: ${text}`);
    }
    return text && JSON.parse(text);
}
