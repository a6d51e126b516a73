/// <reference types="node" />
import {spawn} from 'node:child_process';
import {existsSync} from 'node:fs';
import {mkdtemp, readFile, rm, writeFile} from 'node:fs/promises';
import {tmpdir} from 'node:os';
import {join} from 'node:path';
import {setTimeout} from 'node:timers/promises';
import {wrapped, type Around, type Handler} from '../around.js';
import type {ChangeEvent} from '../events.js';
import type {Received} from '../groups.js';
import type {Message} from '../leases.js';
import {Nodes} from '../nodes.js';
import {Transport} from '../transport.js';
import {bodyOfFailure, failureOf} from '../verdicts.js';

/** The node gives up after this time, and says why. A request is never repeated. */
const ONCE = {holdMillis: 30_000, retryMillis: -1};

export interface NodeOptions {
    /** The test database, which has its tables. */
    databaseUrl: string | undefined;
    /** The application's resource file. Default: `resources.yaml`. */
    resources?: string;
    /** Further options of `penstock dev`, such as `--destination=orders=http://localhost:8000/hook`. */
    options?: readonly string[];
}

export interface DrainOptions<E = ChangeEvent> {
    around?: Around<E> | undefined;
    /** Whether to fail if the test has committed nothing at all. Default: true. */
    requireCommit?: boolean;
}

/**
 * Starts a throw-away node with `PENSTOCK_LAUNCHER`, or else with `penstock` on the PATH. This process and the workers that it starts later find the
 * node through their environment. It resolves to a function that ends the node, after which the database can be dropped.
 */
export async function startNode({databaseUrl, resources = 'resources.yaml', options = []}: NodeOptions): Promise<() => Promise<void>> {
    if (!databaseUrl) {
        throw new TypeError('expected the URL of the test database as databaseUrl, but got none');
    }
    const directory = await mkdtemp(join(tmpdir(), 'penstock-'));
    try {
        const file = join(directory, 'node.env');
        // Any user can read the arguments of a process, and these have passwords.
        const argumentFile = join(directory, 'arguments');
        const given = [`--database-url=${databaseUrl}`, `--apply=${resources}`, ...options];
        await writeFile(argumentFile, given.map((one) => JSON.stringify(one)).join('\n'));
        const stop = await launch(file, argumentFile);
        const text = await readFile(file, 'utf8');
        const [url = '', token = ''] = ['URL', 'TOKEN'].map((name) => new RegExp(`^PENSTOCK_${name}=(.*)$`, 'm').exec(text)?.[1]);
        // The tests have a variable of their own, because an application may load those of a real cluster from its .env.
        Object.assign(process.env, {PENSTOCK_URL: url, PENSTOCK_TOKEN: token, THROWAWAY_PENSTOCK: `${url} ${token}`});
        return stop;
    } finally {
        await rm(directory, {recursive: true, force: true});
    }
}

/** The node also ends when its input closes, so it does not outlive a process that is killed. */
async function launch(file: string, argumentFile: string): Promise<() => Promise<void>> {
    const launcher = process.env.PENSTOCK_LAUNCHER ?? 'penstock';
    const child = spawn(launcher, ['dev', '--throwaway', '--http-port=0', `--env-file=${file}`, `@${argumentFile}`], {stdio: ['pipe', 'ignore', 'pipe']});
    let errors = '';
    child.stderr.setEncoding('utf8').on('data', (text: string) => { errors += text; });
    child.on('error', () => { errors += `cannot run ${launcher}: put penstock on the PATH, or its path in PENSTOCK_LAUNCHER`; });
    const ended = new Promise<boolean>((resolve) => child.on('close', () => { resolve(true); }));
    while (!existsSync(file)) {
        if (await Promise.race([ended, setTimeout(50, false)])) {
            throw new Error(`the node has not started: ${errors}`);
        }
    }
    for (const warning of errors.match(/(?<=^warning: ).*/gm) ?? []) {
        process.emitWarning(warning, 'PenstockWarning');
    }
    process.stderr.write((errors.match(/^note: .*\n/gm) ?? []).join(''));
    return async () => {
        child.kill();
        await ended;
    };
}

/** Forgets all messages, dead letters and fired rows. Call it before each test, after the tables have been emptied. */
export async function resetNode(): Promise<void> {
    await post('/v1/tests/reset', {});
}

/**
 * Calls the handler for each message that is committed or due, and resolves to the messages. It throws what the handler throws. The next drain
 * repeats that message, unless `Reject` has made it a dead letter.
 */
export async function drain<E = ChangeEvent>(group: string, handler: Handler<E>, options: DrainOptions<E> = {}): Promise<Message<E>[]> {
    const work = wrapped(handler, options.around);
    const handled: Message<E>[] = [];
    for (;;) {
        const body = {ack: handled.at(-1)?.receipt, require_commit: options.requireCommit};
        const {messages: [leased]} = await post<Received<E>>(`/v1/tests/drain/${encodeURIComponent(group)}`, body);
        if (leased === undefined) {
            return handled;
        }
        const {event, receipt, delivery_count: deliveryCount, first_delivered_at: first, replay = false} = leased;
        const message = {event, receipt, deliveryCount, firstDeliveredAt: new Date(first), replay, signal: new AbortController().signal};
        try {
            await work(event, message);
        } catch (error) {
            const failure = {...failureOf(error, deliveryCount), delayMillis: 0};
            await Promise.allSettled([post(`/v1/groups/${group}/${failure.request}`, bodyOfFailure([receipt], failure))]);
            throw error;
        }
        handled.push(message);
    }
}

function post<T>(path: string, body: object): Promise<T> {
    const [url, token] = process.env.THROWAWAY_PENSTOCK?.split(' ') ?? [];
    if (url === undefined || token === undefined) {
        throw new Error('no node was started for the tests: call startNode() in the global setup');
    }
    return new Transport(() => new Nodes(url, 0), () => token).json({method: 'POST', path, body}, ONCE);
}
