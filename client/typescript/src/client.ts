import type {Handler} from './around.js';
import {consume, messages, type ConsumeOptions, type ReceiveOptions} from './consume.js';
import type {Action, AnyAction, ChangeEvent, EventOf, Row, TablePattern} from './events.js';
import {ExactlyOnce, type ExactlyOnceOptions, type SqlConnection, type SqlPool} from './exactly-once.js';
import {follow, type FollowOptions} from './follow.js';
import {GroupRequests, type Duration, type Filter, type Group, type GroupSettings, type Risk} from './groups.js';
import type {Message} from './leases.js';
import {Nodes} from './nodes.js';
import {createQueue, send, type SendOptions} from './queues.js';
import {eventPath, history, search, transaction, type Get, type GroupTrace, type SearchOptions, type Version} from './search.js';
import type {Transform} from './transforms.js';
import {Transport, type Call, type TokenSource} from './transport.js';
import {waitFor, type Waited, type WaitOptions} from './wait.js';

/** For single requests: repeated for longer than an election or the restart of a node takes. */
const RETRY = {retryMillis: 10_000};

export interface ClientOptions {
    /** URLs of nodes, as a list or with commas between. Default: the environment variable `PENSTOCK_URL`. */
    url?: string | readonly string[] | undefined;
    /** A key, or a token for one stream, or a function that returns one. Default: `PENSTOCK_TOKEN`. */
    token?: string | TokenSource | undefined;
}

export interface StreamOptions<P extends string, A extends AnyAction> extends FollowOptions {
    tables?: readonly P[] | undefined;
    actions?: readonly A[] | undefined;
}

export interface StreamToken {
    token: string;
    expires_at: string;
    /** Why the filter may select less than it should. Absent if there are none. */
    warnings?: string[];
}

/** The methods of the client with the same names, for messages that are not native events. */
export interface Shaped<M> {
    stream(stream: string, options?: FollowOptions): AsyncGenerator<M, void, undefined>;
    consume(group: string, handler: Handler<M>, options?: ConsumeOptions<M>): Promise<void>;
    messages(group: string, options?: ReceiveOptions): AsyncGenerator<Message<M>, void, undefined>;
}

/** A message that a group has given up. */
export interface DeadLetter<E = ChangeEvent> {
    dead_letter: string;
    offset: string;
    id: string;
    table: string | null;
    action: Action;
    reason: string;
    delivery_count: number;
    first_delivered_at: string;
    last_delivered_at: string;
    died_at: string;
    /** True if a replay has sent it. */
    replay?: boolean;
    /** The last error that a consumer has reported. */
    last_error?: string;
    event: E;
}

/**
 * A client of one cluster. Make one and keep it.
 *
 * @typeParam T types of rows by table, such as `{'public.orders': {id: number}}`
 */
export class PenstockClient<T extends object = Record<string, Row>> {
    readonly #transport: Transport;
    readonly #get: Get = (path) => this.#json({method: 'GET', path});

    /** Takes what is not given from the environment at the first request: `next build` loads a program without it. */
    constructor({url, token}: ClientOptions = {}) {
        const random = Math.random();
        const given = url === undefined ? undefined : new Nodes(url, random);
        const source = typeof token === 'function' ? token : () => token ?? environment('PENSTOCK_TOKEN');
        this.#transport = new Transport(() => given ?? new Nodes(environment('PENSTOCK_URL'), random), source);
    }

    /**
     * Follows a stream. The position is yours to keep: `offset` of the last event is the `after` of the next time.
     * Connections that end are replaced; an error that does not pass, such as `OFFSET_TRIMMED`, is thrown.
     */
    stream<P extends TablePattern<T> = keyof T & string, A extends AnyAction = Action>(
        stream: string,
        options: StreamOptions<P, A> = {},
    ): AsyncGenerator<EventOf<T, P, A>, void, undefined> {
        return follow(this.#transport, stream, options);
    }

    /** The stored events of a stream, newest first unless the options say otherwise. */
    search<P extends TablePattern<T> = keyof T & string, A extends AnyAction = Action>(
        stream: string,
        options: SearchOptions<P, A> = {},
    ): AsyncGenerator<EventOf<T, P, A> & {filter_error?: string}, void, undefined> {
        return search(this.#get, stream, options);
    }

    /** One event, by its id or its offset. */
    event(stream: string, event: string): Promise<EventOf<T>> {
        return this.#get(eventPath(stream, event));
    }

    /**
     * The events that were committed together with this one, oldest first. It waits for those that are not stored yet, and ends with
     * the error `TRANSACTION_INCOMPLETE` if some are missing.
     */
    transaction(stream: string, event: string): AsyncGenerator<EventOf<T>, void, undefined> {
        return transaction(this.#get, stream, event);
    }

    /** The events of one row, newest first. The key is its value, or an object such as `metadata.key` of an event. */
    history<P extends keyof T & string>(
        stream: string,
        table: P,
        key: string | number | bigint | Row,
    ): AsyncGenerator<Version<EventOf<T, P>>, void, undefined> {
        return history(this.#get, stream, table, typeof key === 'object' ? JSON.stringify(key) : String(key));
    }

    /** What became of an event in each group that the key may see. */
    async trace(stream: string, event: string): Promise<GroupTrace[]> {
        const {groups} = await this.#get<{groups: GroupTrace[]}>(`${eventPath(stream, event)}/trace`);
        return groups;
    }

    /** Handles the messages of a group until the signal is aborted. */
    consume<P extends TablePattern<T> = keyof T & string>(
        group: string,
        handler: Handler<EventOf<T, P>>,
        options: ConsumeOptions<EventOf<T, P>> = {},
    ): Promise<void> {
        return consume(this.#group(group), handler, options);
    }

    /**
     * Prepares handlers whose work in Postgres takes effect once for each event of the group. Creates the table `penstock_processed`
     * if it is missing. Give `once.handler(work)` to `consume`.
     */
    exactlyOnce<C extends SqlConnection>(group: string, pool: SqlPool<C>, options: ExactlyOnceOptions = {}): Promise<ExactlyOnce<EventOf<T>, C>> {
        return ExactlyOnce.open(this.#group(group), RETRY, pool, options);
    }

    /** The messages of a group. One is acknowledged when the loop asks for the next; `break` counts as its failure. */
    messages<P extends TablePattern<T> = keyof T & string>(
        group: string,
        options: ReceiveOptions = {},
    ): AsyncGenerator<Message<EventOf<T, P>>, void, undefined> {
        return messages(this.#group(group), options);
    }

    /** Reads messages that the `format` or the `body` of a transform has given the type `M`. Nothing checks that type. */
    shaped<M>(): Shaped<M> {
        return {
            stream: (stream, options = {}) => follow(this.#transport, stream, options),
            consume: (group, handler, options = {}) => consume(this.#group(group), handler, options),
            messages: (group, options = {}) => messages(this.#group(group), options),
        };
    }

    /** Creates a group. If it exists with the same settings, nothing changes. */
    createGroup(settings: GroupSettings): Promise<Group> {
        return this.#json({method: 'POST', path: '/v1/groups', body: settings});
    }

    /**
     * Resolves when a group, a webhook or a sink has finished everything that was committed before this call. It fails with the code
     * `WAIT_TIMEOUT` when the time is over, and with `WAIT_FAILED` if one of the events is a dead letter.
     */
    waitFor(group: string, options: WaitOptions = {}): Promise<Waited> {
        return waitFor(this.#transport, group, options);
    }

    /** Creates a queue for messages of your own, which is also a group. If it exists, nothing changes. */
    createQueue(name: string): Promise<void> {
        return createQueue(this.#transport, name, RETRY);
    }

    /** Sends a message to a queue; resolves to its id. If a connection is lost, the message can be sent twice. */
    send(queue: string, body: string, options: SendOptions = {}): Promise<string> {
        return send(this.#transport, queue, body, options, RETRY);
    }

    /** The dead letters of a group with their events, oldest first unless the order is `desc`. */
    async *deadLetters<P extends TablePattern<T> = keyof T & string>(
        group: string,
        {order = 'asc'}: {order?: 'asc' | 'desc'} = {},
    ): AsyncGenerator<DeadLetter<EventOf<T, P>>, void, undefined> {
        const path = `/v1/groups/${encodeURIComponent(group)}/dead-letters?events=true${order === 'desc' ? '&order=desc' : ''}`;
        let next: string | null = '';
        while (next !== null) {
            const page: {dead_letters: DeadLetter<EventOf<T, P>>[]; next: string | null} = await this.#json({
                method: 'GET',
                path: next === '' ? path : `${path}&offset=${next}`,
            });
            yield* page.dead_letters;
            next = page.next;
        }
    }

    /** A token with which a browser can follow a stream, as far as the filter selects it and the transform shows it. The filter must name tables. */
    createStreamToken(
        stream: string,
        options: {
            expires_in?: Duration;
            filter?: Filter;
            transform?: Transform;
            /** The first event that it shows. By default it begins at its creation, or where the page's earlier token began. */
            start?: 'earliest' | 'latest' | {at: string} | {after: string} | {time: string};
            /** With false, a row that enters the filter comes with all its old values. */
            hide_unmatched?: boolean;
            accept?: readonly Risk[];
        } = {},
    ): Promise<StreamToken> {
        return this.#json({method: 'POST', path: `/v1/streams/${encodeURIComponent(stream)}/tokens`, body: options});
    }

    #group(name: string): GroupRequests {
        return new GroupRequests(this.#transport, name);
    }

    #json<R>(call: Call): Promise<R> {
        return this.#transport.json(call, RETRY);
    }
}

/** Empty where there is no such variable, or no environment, as in a browser. */
function environment(name: string): string {
    const {process} = globalThis as {process?: {env?: Record<string, string | undefined>}};
    return process?.env?.[name] ?? '';
}
