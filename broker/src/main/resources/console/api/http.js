import {parse} from '../logic/json.js';
import {base, session, signOut} from './session.js';

/** A frozen node accepts connections and never answers. A read waits up to five seconds for a leader. */
const READ_TIMEOUT_MILLIS = 15_000;

/** An action may work in Postgres or at a destination, for which a node allows up to 90 seconds. */
const ACTION_TIMEOUT_MILLIS = 120_000;

/** @param {Api.Query<unknown> | Api.Action<unknown>} request */
export const timeoutOf = (request) => ('method' in request ? request.timeoutMillis ?? ACTION_TIMEOUT_MILLIS : READ_TIMEOUT_MILLIS);

export class ApiError extends Error {
    /** @param {number} status 0 if no node answered @param {string} code @param {string} detail @param {Api.RefusedRisk[]} [risks] */
    constructor(status, code, detail, risks = []) {
        super(detail);
        this.status = status;
        this.code = code;
        this.risks = risks;
    }

    /** Whether it ends by itself, as with an election or a restart. */
    get passes() {
        return this.status === 0 || this.status === 429 || (this.status > 501 && this.code !== 'SOURCE_UNAVAILABLE');
    }

    /** Whether the request may have been carried out all the same. */
    get isUndecided() {
        return ['UNREACHABLE', 'PROXY', 'OUTCOME_UNKNOWN'].includes(this.code);
    }
}

/** @param {unknown} thrown */
export const asApiError = (thrown) => (thrown instanceof ApiError ? thrown : new ApiError(500, 'CONSOLE', String(thrown)));

/** An error of SQS has other members than one of the HTTP API. @param {Response} response @param {string} doubt */
async function problemOf(response, doubt) {
    const problem = await response.json().catch(() => undefined);
    const [code, detail] = problem?.__type ? [problem.__type, problem.message] : [problem?.code, problem?.detail];
    return typeof detail === 'string'
        ? new ApiError(response.status, code, detail, problem.risks)
        : new ApiError(response.status, 'PROXY', `a proxy answered with the status ${response.status}, and no node did${doubt}`);
}

/**
 * @template T
 * @param {{method?: string, path: string, headers?: Record<string, string>, body?: object}} request
 * @param {(response: Response) => Promise<T>} read
 * @param {{signal?: AbortSignal, token?: string, onlyReads?: boolean}} options `token` replaces the key of the session
 */
async function exchange({method = 'GET', path, headers, body}, read, {signal, token = session.get().token, onlyReads = method === 'GET'}) {
    const doubt = onlyReads ? '' : ', so the request may or may not have been carried out';
    try {
        const response = await fetch(`${base}/${path}`, {
            method, signal, body: body && JSON.stringify(body), cache: 'no-store', credentials: 'same-origin',
            headers: {'Authorization': `Bearer ${token}`, ...(body && {'Content-Type': 'application/json'}), ...headers},
        });
        if (response.ok) {
            return await read(response);
        }
        if (response.status === 401 && token === session.get().token) {
            signOut(session.get().me
                ? 'Your key has stopped working, because it was revoked or its secret has expired.'
                : 'The cluster does not accept this key. It is mistyped, revoked, expired, or belongs to another cluster.');
        }
        throw await problemOf(response, doubt);
    } catch (thrown) {
        throw thrown instanceof ApiError ? thrown : new ApiError(0, 'UNREACHABLE', `the node did not answer${doubt}`);
    }
}

/**
 * @template T
 * @param {Api.Query<T> | Api.Action<T>} request
 * @param {{signal?: AbortSignal, token?: string, onlyReads?: boolean, timeoutMillis?: number}} [options]
 * @returns {Promise<T>}
 */
export function send(request, {signal, token, onlyReads, timeoutMillis = timeoutOf(request)} = {}) {
    const signals = [signal ?? [], AbortSignal.timeout(timeoutMillis)].flat();
    return exchange(request, async (response) => {
        const text = await response.text();
        const result = text === '' ? {} : request.rows ? parse(text) : JSON.parse(text);
        return 'creates' in request ? {...result, existed: response.status === 200} : result;
    }, {signal: AbortSignal.any(signals), token, onlyReads});
}

/** Saves a response as a file, without parsing it. @param {Api.Query<unknown>} query @param {string} name */
export async function download(query, name) {
    const url = URL.createObjectURL(await exchange(query, (response) => response.blob(), {}));
    Object.assign(document.createElement('a'), {href: url, download: name}).click();
    setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
