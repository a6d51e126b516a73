import assert from 'node:assert/strict';
import {it} from 'node:test';
import {endpointFieldsOf, endpointOf} from '../../../main/resources/console/logic/endpoint.js';

const url = 'https://app.example/api/?key=1';
const stored = /** @type {Api.Webhook} */ (
    {url, path: '\'/orders\'', method: 'PUT', timeout: '5s', batch_size: 10, concurrency: 16, headers: ['x-token']});
const fields = endpointFieldsOf(stored);
const definitions = /** @type {Api.SinkSetting[]} */ ([
    {name: 'path', kind: 'text', default: ''}, {name: 'batch_size', kind: 'integer', default: 1}, {name: 'event_headers', kind: 'json'},
]);

it('should send only what changes, and the default for an emptied field', () => {
    assert.deepEqual(endpointOf(definitions, fields, stored), {});
    assert.deepEqual(endpointOf(definitions, {sink: {path: '', batch_size: ''}, headers: []}, stored),
        {path: '', batch_size: 1, headers: {'x-token': null}});
});

it('should quote a plain path, and send any other setting by its kind', () => {
    assert.deepEqual(endpointOf(definitions, {...fields, sink: {path: '/new', event_headers: '{"a": "id"}'}}, stored),
        {path: '\'/new\'', event_headers: {a: 'id'}});
});
