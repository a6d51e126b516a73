import assert from 'node:assert/strict';
import {test} from 'node:test';
import {PenstockClient} from '../src/index.js';
import {json, problem, serve} from './server.js';

test('a long wait keeps its goal over several requests and a change of the leader', async (context) => {
    const bodies: unknown[] = [];
    const url = await serve(context, ({body}, response) => {
        const count = bodies.push(body);
        if (count === 1) {
            problem(response, 409, 'WAIT_TIMEOUT', {cursor: 'c1'});
        } else if (count === 2) {
            problem(response, 503, 'NO_LEADER');
        } else {
            json(response, {group: 'search', offset: '0000000000000007', warnings: []});
        }
    });

    const waited = await new PenstockClient({url, token: 'a.b'}).waitFor('search', {timeoutMillis: 600_000});

    assert.equal(waited.offset, '0000000000000007');
    assert.deepEqual(bodies, [{timeout: '20000ms'}, {timeout: '20000ms', cursor: 'c1'}, {timeout: '20000ms', cursor: 'c1'}]);
});

test('a wait fails when its time is over, and at once for a dead letter', async (context) => {
    const url = await serve(context, (request, response) => {
        problem(response, 409, request.url.pathname === '/v1/groups/slow/wait' ? 'WAIT_TIMEOUT' : 'WAIT_FAILED');
    });
    const client = new PenstockClient({url, token: 'a.b'});

    await assert.rejects(client.waitFor('slow', {timeoutMillis: 0}), {code: 'WAIT_TIMEOUT'});
    await assert.rejects(client.waitFor('dead', {timeoutMillis: 600_000}), {code: 'WAIT_FAILED'});
    await assert.rejects(client.waitFor('slow', {timeoutMillis: NaN}), RangeError);
});
