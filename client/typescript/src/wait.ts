import {PenstockError} from './errors.js';
import {Retries, type Transport} from './transport.js';

/** As long as the longest receive, which a proxy in front of the nodes must allow anyway. */
const LONGEST_REQUEST_MILLIS = 20_000;

export interface WaitOptions {
    /** The longest time to wait. Default: a minute. */
    timeoutMillis?: number | undefined;
    /** For a source on a standby: `pg_current_wal_lsn()` of the primary after your commit. */
    lsn?: string | undefined;
    signal?: AbortSignal | undefined;
}

export interface Waited {
    group: string;
    /** The group has finished all events below it. */
    offset: string;
    /** Why the wait may cover less than you expect. */
    warnings: string[];
}

/** Waits in a series of short requests, which outlasts proxies and changes of the leader. */
export async function waitFor(transport: Transport, group: string, {timeoutMillis = 60_000, lsn, signal}: WaitOptions): Promise<Waited> {
    if (!(timeoutMillis >= 0)) {
        throw new RangeError(`expected 0 or more for timeoutMillis, but got ${timeoutMillis}`);
    }
    const path = `/v1/groups/${encodeURIComponent(group)}/wait`;
    const end = performance.now() + timeoutMillis;
    const retries = new Retries(transport.nodes, {retryMillis: timeoutMillis});
    let cursor: string | undefined;
    for (;;) {
        signal?.throwIfAborted();
        const node = transport.nodes.leader;
        const holdMillis = Math.ceil(Math.max(0, Math.min(end - performance.now(), LONGEST_REQUEST_MILLIS)));
        const body = {timeout: `${holdMillis}ms`, lsn, cursor};
        try {
            // The transport must not repeat the request, because it would give it the whole timeout again.
            return await transport.json<Waited>({method: 'POST', path, body}, {signal, holdMillis, retryMillis: 0});
        } catch (error) {
            if (error instanceof PenstockError && error.code === 'WAIT_TIMEOUT' && performance.now() < end) {
                cursor = error.cursor;
            } else {
                await retries.afterFailure(node, error, signal);
            }
        }
    }
}
