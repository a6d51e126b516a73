import type {Attempt} from './attempt.js';
import {retryMillis} from './backoff.js';
import {noAnswer, PenstockError, refusal, unexpectedAnswer} from './errors.js';
import type {Nodes} from './nodes.js';
import {RequestSocket} from './socket.js';
import {sleep, Watchdog} from './watchdog.js';

/** Longer than a node needs for any answer. */
const ANSWER_MILLIS = 15_000;

/** How long a node may take to name itself. Until then the request keeps a process of Node.js running. */
const ASK_MILLIS = 2_000;

/** After this time without a failure the next one counts as the first. Longer than the longest pause. */
const FORGOTTEN_MILLIS = 10_000;

const UTF8 = new TextDecoder();

/** Returns the key, or a token for one stream. */
export type TokenSource = () => string | Promise<string>;

/** Learns of faults that pass, such as a node that stops; the request is then repeated. */
export type OnRetry = (error: PenstockError) => void;

export interface Call {
    method: 'GET' | 'POST';
    /** From `/` on, encoded. */
    path: string;
    accept?: string;
    headers?: Record<string, string>;
    /** Becomes JSON. */
    body?: unknown;
    /** Takes the place of the body after a fault. */
    repeatedBody?: unknown;
    /** Of a receive. */
    attempt?: Attempt;
}

export interface RequestOptions {
    signal?: AbortSignal | undefined;
    onRetry?: OnRetry | undefined;
    /** Learns that the request has succeeded. */
    onAnswer?: () => void;
    /** How long the server may hold the request. */
    holdMillis?: number;
    /** Whether the request is cut short when its node falls silent. It must be safe to repeat. */
    leavesSilentNode?: boolean;
    /** How long the request is repeated. */
    retryMillis: number;
}

/** Sends requests to the nodes of a cluster. */
export class Transport {
    #nodes: Nodes | undefined;

    constructor(
        private readonly findNodes: () => Nodes,
        private readonly token: TokenSource,
    ) {}

    get nodes(): Nodes {
        return (this.#nodes ??= this.findNodes());
    }

    /** Sends a request to one node, once. Resolves to a response with success whose body is to be read. */
    async open(node: string, call: Call, watchdog: Watchdog, holdMillis = 0): Promise<Response> {
        const accept = call.accept ?? 'application/json';
        const token = await this.#checkedToken();
        const url = new URL(node + call.path);
        const headers: Record<string, string> = {accept, ...call.headers, ...call.attempt?.next()};
        if (isStreamToken(token)) {
            url.searchParams.set('token', token);
        } else {
            headers.authorization = `Bearer ${token}`;
        }
        // Next.js keeps responses unless it is told not to: a receive would return the same messages again.
        const init: RequestInit = {method: call.method, headers, cache: 'no-store', redirect: 'manual', signal: watchdog.signal};
        if (call.body !== undefined) {
            headers['content-type'] ??= 'application/json';
            init.body = JSON.stringify(call.body);
        }
        const response = await watchdog.within(holdMillis + ANSWER_MILLIS, fetch(url, init));
        this.nodes.liveness(node).heard();
        this.nodes.answered(node, response.headers.get('penstock-node'), response.headers.get('penstock-leader'));
        if (!response.ok) {
            throw await watchdog.within(ANSWER_MILLIS, refusal(node, response));
        }
        if (!/json|event-stream/.test(response.headers.get('content-type') ?? '')) {
            throw unexpectedAnswer(node, response);
        }
        return response;
    }

    /** Sends a request, and repeats it on other nodes while its fault may pass. */
    async json<T>(call: Call, options: RequestOptions): Promise<T> {
        const answer = await this.#repeated<T>(call, options);
        options.onAnswer?.();
        return answer;
    }

    async #repeated<T>(first: Call, options: RequestOptions): Promise<T> {
        const retries = new Retries(this.nodes, options);
        for (let call = first; ; call = {...first, body: first.repeatedBody ?? first.body}) {
            options.signal?.throwIfAborted();
            const node = isForLeader(call) ? this.nodes.leader : this.nodes.current;
            const watchdog = new Watchdog(options.signal, options.leavesSilentNode === true ? this.nodes.liveness(node) : undefined);
            try {
                const response = await this.open(node, call, watchdog, options.holdMillis);
                if (isForLeader(call)) {
                    this.nodes.toAsk(performance.now()).forEach((other) => void this.#ask(other));
                }
                return JSON.parse(await textOf(response, watchdog)) as T;
            } catch (error) {
                await retries.afterFailure(node, error, options.signal);
            } finally {
                watchdog.close();
            }
        }
    }

    /** Begins to connect to the node that gets the requests for the leader. */
    connect(path: string): RequestSocket {
        const node = this.nodes.leader;
        return new RequestSocket({
            url: node.replace(/^http/, 'ws') + path,
            token: () => this.#checkedToken(),
            isCurrent: () => this.nodes.leader === node,
            witness: this.nodes.liveness(node),
            answerMillis: ANSWER_MILLIS,
            onSilence: () => { this.nodes.failed(node); },
        });
    }

    async #checkedToken(): Promise<string> {
        // From a file or an environment it often ends with a line end.
        const token = (await this.token()).trim();
        if (!/^[\x21-\x7e]+$/.test(token)) {
            const seen = token === '' ? 'got none: set PENSTOCK_TOKEN, or pass token' : 'it has a blank or a character that no key has';
            throw new PenstockError(0, {code: 'UNAUTHENTICATED', detail: `expected a key such as <id>.<secret>, but ${seen}`});
        }
        return token;
    }

    /** Learns which node this is. In the background: no request waits for a node that may be down. */
    async #ask(node: string): Promise<void> {
        const watchdog = new Watchdog(undefined);
        try {
            await watchdog.within(ASK_MILLIS, this.open(node, {method: 'GET', path: '/health/live'}, watchdog));
        } catch {
            // It is asked again later.
        } finally {
            watchdog.close();
        }
    }
}

/** Reads piece by piece, so that a large response that trickles in is not taken for silence. */
async function textOf({body}: Response, watchdog: Watchdog): Promise<string> {
    const reader = body?.getReader();
    const pieces: Uint8Array[] = [];
    while (reader !== undefined) {
        const {done, value} = await watchdog.within(ANSWER_MILLIS, reader.read());
        if (done) {
            break;
        }
        pieces.push(value);
    }
    const bytes = new Uint8Array(pieces.reduce((length, piece) => length + piece.length, 0));
    let length = 0;
    for (const piece of pieces) {
        bytes.set(piece, length);
        length += piece.length;
    }
    return UTF8.decode(bytes);
}

/** Requests about groups, and those of SQS. What else the leader handles is rare, and may be forwarded. */
function isForLeader({path}: Call): boolean {
    return path.startsWith('/v1/groups') || path === '/';
}

/** A token for a stream has three parts and stands in the URL, so that browsers need no preflight request. A key has two parts. */
function isStreamToken(token: string): boolean {
    return token.split('.').length === 3;
}

/** Next.js has `fetch` throw an error with a digest to learn, by getting it back, that a page must not be rendered while it builds. */
function isForNext(cause: unknown): boolean {
    return cause instanceof Error && 'digest' in cause;
}

/** Decides after a failed request whether there is another one, and waits for it. */
export class Retries {
    readonly #nodes: Nodes;
    readonly #options: RequestOptions;
    readonly #begin = performance.now();
    /** Since the last pause. */
    #failures = 0;
    #firstFailure = 0;
    #lastFailure = -Infinity;

    constructor(nodes: Nodes, options: RequestOptions) {
        this.#nodes = nodes;
        this.#options = options;
    }

    /** The next failure counts as the first. */
    reset(): void {
        this.#lastFailure = -Infinity;
    }

    /** Throws the error if it does not pass or the time is over. An abort ends the pause, and is for the caller to notice. */
    async afterFailure(node: string, cause: unknown, signal: AbortSignal | undefined): Promise<void> {
        if (signal?.aborted === true) {
            return;
        }
        if (isForNext(cause)) {
            throw cause;
        }
        const error = cause instanceof PenstockError ? cause : noAnswer(node, cause);
        const now = performance.now();
        if (!error.passes || now - this.#begin > this.#options.retryMillis) {
            throw error;
        }
        this.#options.onRetry?.(error);
        this.#nodes.failed(node);
        if (now - this.#lastFailure > FORGOTTEN_MILLIS) {
            this.#firstFailure = now;
            this.#failures = 0;
        }
        this.#lastFailure = now;
        // A node without a leader asks for a second too, but the election may end at any moment.
        const askedMillis = error.status === 429 || error.code === 'OVERLOADED' ? error.retryAfterMillis : 0;
        if (++this.#failures >= this.#nodes.count || askedMillis > 0) {
            this.#failures = 0;
            await sleep(retryMillis(now - this.#firstFailure, askedMillis, Math.random()), signal);
        }
    }
}
