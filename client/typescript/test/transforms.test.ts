import assert from 'node:assert/strict';
import {test} from 'node:test';
import {isTransformError, PenstockClient} from '../src/index.js';
import {serve} from './server.js';

test('asks for a transform, and tells an error from an event', async (context) => {
    const transform = {exclude: {'public.users': ['password_hash']}};
    const items = [
        {id: 'e1', offset: '0000000000000001', action: 'error', error: {code: 'TRANSFORM_FAILED', detail: 'division by zero'}},
        {id: 'e2', offset: '0000000000000002', action: 'insert', record: {}},
    ];
    const asked: (string | null)[] = [];
    const url = await serve(context, (request, response) => {
        asked.push(request.url.searchParams.get('transform'));
        response.writeHead(200, {'content-type': 'text/event-stream'});
        response.write(`id: 0000000000000002\nevent: data\ndata: ${JSON.stringify(items)}\n\n`);
    });

    const errors = [];
    for await (const item of new PenstockClient({url, token: 'id.secret'}).stream('main', {transform})) {
        if (errors.push(isTransformError(item)) === items.length) {
            break;
        }
    }

    assert.deepEqual(errors, [true, false]);
    assert.deepEqual(asked, [JSON.stringify(transform)]);
});
