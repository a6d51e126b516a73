import {Attempt, randomId} from './attempt.js';
import {findConnection, inBackground, isBrowser, type TcpSocket} from './runtime.js';
import type {Witness} from './watchdog.js';

/** The constructor of Node.js and Bun. That of a browser takes no header fields. */
type WebSocketWithHeaders = new (url: string, options: {headers: Record<string, string>}) => WebSocket;

/** Asks for the compact form. */
export const COMPACT = {prefer: 'compact, compact-2'};

const UTF8 = new TextDecoder();

/** A node limits the connections from one address, and a consumer without a backlog needs no socket. */
const IDLE_MILLIS = 5_000;

/** The time for a node to confirm the end of a socket. Node.js would wait for ever. */
const CLOSE_MILLIS = 1_000;

/** Where a socket leads. */
export interface Endpoint {
    url: string;
    token(): Promise<string>;
    /** Whether requests still belong to this node. */
    isCurrent(): boolean;
    witness: Witness;
    /** How long the handshake or a response may take. */
    answerMillis: number;
    /** Learns that a response took longer. */
    onSilence(): void;
}

/** A WebSocket that carries requests, several at a time, and their responses in the same order. After a fault it stays closed. */
export class RequestSocket {
    readonly #endpoint: Endpoint;
    readonly #id = randomId();
    readonly #leaveWitness: () => void;
    readonly #pending: ((response: unknown) => void)[] = [];
    /** Closes the socket if the handshake takes too long, or if it is idle. */
    #closing: ReturnType<typeof setTimeout>;
    #socket: WebSocket | undefined;
    /** Known once the socket is open. The connection of a handshake that is refused goes back to the pool of `fetch`. */
    #connection: TcpSocket | undefined;
    #endSearch = (): void => undefined;
    #sent = 0;
    #isClosed = false;

    /** Connects in the background. */
    constructor(endpoint: Endpoint) {
        this.#endpoint = endpoint;
        this.#closing = setTimeout(() => { this.close(); }, endpoint.answerMillis);
        this.#leaveWitness = endpoint.witness.watch(() => { this.close(); });
        this.#connect().catch(() => { this.close(); });
    }

    static get isSupported(): boolean {
        return !isBrowser() && typeof WebSocket === 'function';
    }

    async #connect(): Promise<void> {
        const headers = {authorization: `Bearer ${await this.#endpoint.token()}`, 'penstock-attempt-id': this.#id, ...COMPACT};
        if (this.#isClosed) {
            return;
        }
        let connection: TcpSocket | undefined;
        this.#endSearch = findConnection(this.#id, (found) => { connection = found; });
        const socket = new (WebSocket as unknown as WebSocketWithHeaders)(this.#endpoint.url, {headers});
        this.#socket = socket;
        socket.binaryType = 'arraybuffer';
        socket.onopen = () => {
            this.#connection = connection;
            this.#endSearch();
            this.#endpoint.witness.heard();
            this.#closeWhenIdle();
        };
        socket.onmessage = ({data}: MessageEvent<ArrayBuffer>) => { this.#take(data); };
        socket.onerror = socket.onclose = () => { this.close(); };
    }

    #take(data: ArrayBuffer): void {
        this.#endpoint.witness.heard();
        try {
            const response: unknown = JSON.parse(UTF8.decode(data));
            this.#pending.shift()?.(response);
            this.#closeWhenIdle();
        } catch {
            this.close();
        }
    }

    #closeWhenIdle(): void {
        clearTimeout(this.#closing);
        if (this.#pending.length === 0 && !this.#isClosed) {
            this.#closing = setTimeout(() => { this.close(); }, IDLE_MILLIS);
        }
    }

    get isOpen(): boolean {
        return this.#socket?.readyState === WebSocket.OPEN;
    }

    /** Whether another socket has to take its place. */
    get isOver(): boolean {
        return this.#isClosed || !this.#endpoint.isCurrent();
    }

    /**
     * The response resolves to its body, which may be a problem, or to undefined if none comes. It never rejects. With the attempt, an
     * ordinary request repeats this one.
     */
    request(body: object): {response: Promise<unknown>; attempt: Attempt} {
        return {response: this.#send(body), attempt: new Attempt(`${this.#id}.${++this.#sent}`, 1)};
    }

    #send(body: object): Promise<unknown> {
        return new Promise((resolve) => {
            if (!this.isOpen) {
                resolve(undefined);
                return;
            }
            clearTimeout(this.#closing);
            const timer = setTimeout(() => {
                this.#endpoint.onSilence();
                this.close();
            }, this.#endpoint.answerMillis);
            this.#pending.push((response) => {
                clearTimeout(timer);
                resolve(response);
            });
            this.#socket?.send(JSON.stringify(body));
        });
    }

    close(): void {
        // Closing a socket that still connects reports an error, which leads here again.
        if (this.#isClosed) {
            return;
        }
        this.#isClosed = true;
        this.#leaveWitness();
        clearTimeout(this.#closing);
        this.#endSearch();
        this.#socket?.close();
        this.#connection?.unref();
        void inBackground(CLOSE_MILLIS).then(() => this.#connection?.destroy());
        this.#pending.splice(0).forEach((respond) => { respond(undefined); });
    }
}
