import assert from 'node:assert/strict';
import {test} from 'node:test';
import {PenstockClient} from '../src/index.js';
import {json, serve} from './server.js';

test('requests that the leader handles go to its URL, also when it changes', async (context) => {
    const asked: string[] = [];
    let leader = 'b';
    const node = (id: string) => serve(context, ({url: {pathname}}, response) => {
        asked.push(`${id} ${pathname}`);
        response.setHeader('penstock-node', id).setHeader('penstock-leader', leader);
        json(response, {name: 'work', MessageId: 'm'});
    });
    const client = new PenstockClient({url: [await node('a'), await node('b'), await node('c')], token: 'id.secret'});
    const reaches = async (id: string): Promise<void> => {
        while (asked.at(-1) !== `${id} /`) {
            await client.send('tasks', '');
        }
    };

    await reaches('b');
    leader = 'c';
    await client.createGroup({name: 'work'});
    await reaches('c');

    asked.length = 0;
    await client.createGroup({name: 'work'});
    await client.createStreamToken('main', {filter: {tables: ['public.orders']}});
    await client.send('tasks', '');
    assert.deepEqual([asked[0], asked[2]], ['c /v1/groups', 'c /']);
});
