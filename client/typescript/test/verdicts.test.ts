import assert from 'node:assert/strict';
import {test, type TestContext} from 'node:test';
import {PenstockClient, Reject, RetryLater} from '../src/index.js';
import {failureOf} from '../src/verdicts.js';
import {json, problem, serve} from './server.js';

/** Has a handler throw each of the errors for one message. Returns the requests that a node has accepted, and what `onError` got. */
async function thrown(context: TestContext, errors: Error[], takesVerdicts: boolean): Promise<{requests: string[]; told: unknown[]}> {
    const stop = new AbortController();
    const requests: string[] = [];
    const told: unknown[] = [];
    let delivered = 0;
    const url = await serve(context, ({url: {pathname}, body}, response) => {
        const request = pathname.split('/')[4];
        if (request === undefined) {
            json(response, {name: 'work', visibility_timeout: '3600s', ordering: 'none'});
        } else if (request === 'receive' && delivered < errors.length) {
            json(response, {messages: [{receipt: String(delivered++), delivery_count: 3, first_delivered_at: '2026-11-21T10:00:01Z', event: {}}]});
        } else if (request !== 'receive' && request !== 'nack' && !takesVerdicts) {
            problem(response, 400, 'INVALID_REQUEST');
        } else if (request !== 'receive') {
            json(response, {results: [{ok: true}]});
            if (requests.push([request, body.delay ?? '-', body.error].map(String).join(' ')) === errors.length) {
                stop.abort();
            }
        } else if (stop.signal.aborted) {
            json(response, {messages: []});
        }
    });
    await new PenstockClient({url, token: 'id.secret'}).consume('work', (_, {receipt}) => {
        throw errors[Number(receipt)] ?? new Error(receipt);
    }, {batch: 1, signal: stop.signal, onError: (error) => told.push(error)});
    return {requests: requests.sort(), told};
}

test('sends the verdict of a handler, also a wrapped one, and takes only a rejection for a failure', async (context) => {
    const wrapped = new Error('transaction failed', {cause: new Reject('no such customer')});

    const {requests, told} = await thrown(context, [wrapped, new RetryLater(60_000, 'busy')], true);

    assert.deepEqual(requests, ['reject - no such customer', 'retry-later 60000ms busy']);
    assert.deepEqual(told, [wrapped]);
});

test('reports an ordinary failure if the cluster refuses a verdict', async (context) => {
    const {requests} = await thrown(context, [new Reject(''), new RetryLater(60_000)], false);

    assert.deepEqual(requests, ['nack 4000ms Reject', 'nack 60000ms RetryLater']);
});

test('keeps a delay within its limits, and refuses one that is no number', () => {
    assert.deepEqual([-5, 0, 1_001, Infinity].map((millis) => new RetryLater(millis).delayMillis), [1_000, 1_000, 2_000, 43_200_000]);
    assert.throws(() => new RetryLater(Number('soon')), /but got NaN/);
    assert.throws(() => new RetryLater('60' as unknown as number), /but got string/);
});

test('ends at a circle of causes', () => {
    const error = new Error('first');
    error.cause = new Error('second', {cause: error});

    assert.deepEqual(failureOf(error, 1), {request: 'nack', delayMillis: 1_000, error: 'Error: first'});
});
