import assert from 'node:assert/strict';
import {it} from 'node:test';
import {endpointFieldsOf, endpointOf, testedEndpointOf} from '../../../main/resources/console/logic/endpoint.js';

const url = 'https://app.example/api/?key=1';
const stored = /** @type {Api.Webhook} */ (
    {url, path: '\'/orders\'', method: 'PUT', timeout: '5s', batch_size: 10, concurrency: 16, headers: ['x-token']});
const fields = endpointFieldsOf(stored);

it('should send only what changes, and the default for an emptied field', () => {
    assert.deepEqual(endpointOf(fields, stored), {url, headers: undefined});
    assert.deepEqual(endpointOf({...fields, path: '', batchSize: '', headers: []}, stored),
        {url, path: '', batch_size: 1, headers: {'x-token': null}});
});

it('should test the address that the events go to, if that is fixed', () => {
    assert.equal(testedEndpointOf({...fields, path: '/orders?a=b'}).url, 'https://app.example/api/orders?key=1&a=b');
    assert.equal(testedEndpointOf({...fields, path: '\'/orders/\' + record.id'}).url, url);
});
