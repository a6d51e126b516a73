// Uses the types that openapi-typescript makes. The table orders has one row, with the note 'generated'.
import assert from 'node:assert/strict';
import createClient from 'openapi-fetch';
import type {components, paths} from './api.js';

type Schemas = components['schemas'];

const client = createClient<paths>({
    baseUrl: process.env.PENSTOCK_URL?.split(',')[0],
    headers: {authorization: `Bearer ${process.env.PENSTOCK_TOKEN}`},
});

async function consume(group: string, transform: Schemas['NewGroup']['transform']) {
    const filter = {tables: ['public.orders'], where: "record.note == 'generated'"};
    await client.POST('/v1/groups', {body: {name: group, start: 'earliest', visibility_timeout: 60, filter, transform}});
    const params = {path: {group}};
    const received = await client.POST('/v1/groups/{group}/receive', {params, body: {wait: '20s'}});
    const message = received.data?.messages[0];
    assert.ok(message, JSON.stringify(received.error));
    const acknowledged = await client.POST('/v1/groups/{group}/ack', {params, body: {receipts: [message.receipt]}});
    assert.equal(acknowledged.data?.results[0]?.ok, true);
    return message.event;
}

const created = await client.POST('/v1/groups', {body: {name: 'typescript'}});
assert.equal(created.data?.stream, 'main');

const event = await consume('typescript-native', {format: 'native'}) as Schemas['Event'];
assert.equal(event.metadata.table, 'orders');
assert.deepEqual(await consume('typescript-row', {format: 'row'}), event.record);
assert.ok(await consume('typescript-text', {body: 'record.note'}) === 'generated');

// @ts-expect-error A group needs a name.
const refused = await client.POST('/v1/groups', {body: {}});
assert.equal(refused.error?.code, 'INVALID_REQUEST');
