import {createServer, type IncomingMessage, type ServerResponse} from 'node:http';
import type {AddressInfo} from 'node:net';
import type {TestContext} from 'node:test';
import {text} from 'node:stream/consumers';

export interface Received {
    url: URL;
    authorization: string | undefined;
    cacheControl: string | undefined;
    /** Its id and its number. */
    attempt: unknown[];
    body: Record<string, unknown>;
}

type Answer = (request: Received, response: ServerResponse) => void;

/**
 * Starts a server on loopback that answers as the test says, until the test ends. Returns its URL.
 *
 * @param probe answers the probes, which come whenever a response takes a while
 */
export async function serve(context: TestContext, answer: Answer, probe: Answer = (_, response) => response.end()): Promise<string> {
    const take = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
        const body = await text(request);
        const url = new URL(request.url ?? '', 'http://node');
        const content = (body === '' ? {} : JSON.parse(body)) as Record<string, unknown>;
        const {authorization, 'cache-control': cacheControl} = request.headers;
        const attempt = [request.headers['penstock-attempt-id'], request.headers['penstock-attempt-number']];
        const isProbe = url.pathname === '/health/live' && authorization === undefined;
        (isProbe ? probe : answer)({url, authorization, cacheControl, attempt, body: content}, response);
    };
    const server = createServer((request, response) => void take(request, response));
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    context.after(() => {
        server.close();
        server.closeAllConnections();
    });
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

export function json(response: ServerResponse, body: object): void {
    response.writeHead(200, {'content-type': 'application/json'}).end(JSON.stringify(body));
}

export function problem(response: ServerResponse, status: number, code: string, more = {}): void {
    response.writeHead(status, {'content-type': 'application/problem+json'});
    response.end(JSON.stringify({status, code, detail: `this is ${code}`, request_id: '9f0c', ...more}));
}
