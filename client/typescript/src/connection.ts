import {SseParser, type ServerSentEvent} from './sse.js';
import type {Transport} from './transport.js';
import {Watchdog} from './watchdog.js';

/** Three times the interval at which the server shows that it is there. */
const SILENCE_MILLIS = 45_000;

/** One response with server-sent events. A piece is read when it is asked for, so a slow reader slows the server. */
export class Connection {
    readonly #reader: ReadableStreamDefaultReader<Uint8Array>;
    readonly #watchdog: Watchdog;
    readonly #parser = new SseParser();

    private constructor(reader: ReadableStreamDefaultReader<Uint8Array>, watchdog: Watchdog) {
        this.#reader = reader;
        this.#watchdog = watchdog;
    }

    static async open(transport: Transport, node: string, path: string, signal?: AbortSignal): Promise<Connection> {
        const watchdog = new Watchdog(signal, transport.nodes.liveness(node));
        try {
            const response = await transport.open(node, {method: 'GET', path, accept: 'text/event-stream'}, watchdog);
            if (response.body === null) {
                throw new Error('an empty response');
            }
            return new Connection(response.body.getReader(), watchdog);
        } catch (error) {
            watchdog.close();
            throw error;
        }
    }

    /** Resolves to the events that the next piece completes, often none. Rejects when the response has ended. */
    async read(): Promise<ServerSentEvent[]> {
        const {done, value} = await this.#watchdog.within(SILENCE_MILLIS, this.#reader.read());
        if (done) {
            throw new Error('the node has ended the stream');
        }
        return this.#parser.push(value);
    }

    close(): void {
        this.#watchdog.close();
    }
}
