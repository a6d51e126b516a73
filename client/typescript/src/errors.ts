/** What the server says of a refused request, as `application/problem+json`. */
interface Problem {
    code?: string;
    detail?: string;
    request_id?: string;
    earliest?: string;
    latest?: string;
    cursor?: string;
}

/** Conflicts with a change at the same moment: nothing was applied, and the same request works next time. */
const PASSING_CONFLICTS = ['GROUP_CHANGED', 'KEY_CHANGED'];

/** The codes of Node.js for a certificate that has failed verification. Any other fault of a connection may pass, also within a handshake. */
const BAD_CERTIFICATE = /^(CERT_|UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF)|(DEPTH_ZERO_)?SELF_SIGNED_CERT|INVALID_(CA|PURPOSE)$|ERR_TLS_CERT_ALTNAME)/;

/** Marks the errors of both builds of this module, because a program can load both. */
const MARK = Symbol.for('penstock-client.PenstockError');

/** A request without success. The message names the cause and what to do. */
export class PenstockError extends Error {
    static {
        Object.defineProperty(this.prototype, MARK, {value: true});
    }

    static override [Symbol.hasInstance](value: unknown): boolean {
        // A subclass inherits this method, and must not claim all errors.
        return this === PenstockError
            ? typeof value === 'object' && value !== null && MARK in value
            : Function.prototype[Symbol.hasInstance].call(this, value);
    }

    override readonly name = 'PenstockError';

    /** For programs: a code of the HTTP API such as `OFFSET_TRIMMED`, or `NO_ANSWER`, `UNEXPECTED_ANSWER` or `TLS`. */
    readonly code: string;

    /** Of HTTP; 0 without an answer. */
    readonly status: number;

    /** Names the request in the node's log. */
    readonly requestId: string | undefined;

    /** Of `OFFSET_TRIMMED` and `OFFSET_ABANDONED`: the first event with which a reader can continue. */
    readonly earliest: string | undefined;

    /** Of the same codes: the end of the stream. */
    readonly latest: string | undefined;

    /** Of `WAIT_TIMEOUT`: the value with which a request of the HTTP API continues the wait. */
    readonly cursor: string | undefined;

    /** How long the server asks to wait. */
    readonly retryAfterMillis: number;

    constructor(status: number, problem: Problem, options: {cause?: unknown; retryAfterMillis?: number} = {}) {
        super(problem.detail, 'cause' in options ? {cause: options.cause} : undefined);
        this.status = status;
        this.code = problem.code ?? 'UNEXPECTED_ANSWER';
        this.requestId = problem.request_id;
        this.earliest = problem.earliest;
        this.latest = problem.latest;
        this.cursor = problem.cursor;
        this.retryAfterMillis = options.retryAfterMillis ?? 0;
    }

    /** Whether the same request can succeed later. */
    get passes(): boolean {
        return (
            this.code === 'NO_ANSWER' ||
            this.status >= 500 ||
            this.status === 408 ||
            this.status === 429 ||
            PASSING_CONFLICTS.includes(this.code)
        );
    }
}

/** The node did not answer, or not to the end, or could not prove who it is. */
export function noAnswer(node: string, cause: unknown): PenstockError {
    const code = (cause as {cause?: {code?: unknown}} | undefined)?.cause?.code;
    if (typeof code === 'string' && BAD_CERTIFICATE.test(code)) {
        const detail = `cannot trust the certificate of ${node}: ${reason(cause)}; check the URL, or name its authority in NODE_EXTRA_CA_CERTS`;
        return new PenstockError(0, {code: 'TLS', detail}, {cause});
    }
    return new PenstockError(0, {code: 'NO_ANSWER', detail: `no answer from ${node}: ${reason(cause)}`}, {cause});
}

/** Something answered, but not as a node does. */
export function unexpectedAnswer(node: string, response: Response): PenstockError {
    const type = response.headers.get('content-type') ?? 'no content type';
    const detail = `expected a node of Penstock at ${node}, but got status ${response.status} with ${type}: check the URL`;
    return new PenstockError(response.status, {detail});
}

/** The error that a response stands for. */
export async function refusal(node: string, response: Response): Promise<PenstockError> {
    const type = response.headers.get('content-type') ?? '';
    if (type.startsWith('application/x-amz-json')) {
        const {__type, message} = (await response.json()) as {__type: string; message: string};
        return new PenstockError(response.status, {code: __type.replace(/.*#/, ''), detail: message});
    }
    if (!type.startsWith('application/problem+json')) {
        return unexpectedAnswer(node, response);
    }
    const seconds = Number(response.headers.get('retry-after') ?? 0);
    const retryAfterMillis = Number.isFinite(seconds) ? seconds * 1_000 : 0;
    return new PenstockError(response.status, (await response.json()) as Problem, {retryAfterMillis});
}

/** Node.js hides the cause of a failed `fetch` one level down. */
function reason(cause: unknown): string {
    if (!(cause instanceof Error)) {
        return String(cause);
    }
    return cause.cause instanceof Error && cause.cause.message !== '' ? cause.cause.message : cause.message;
}
