import assert from 'node:assert/strict';
import {test} from 'node:test';
import {PenstockClient} from '../src/index.js';
import {json, serve} from './server.js';

async function all<T>(items: AsyncIterable<T>): Promise<T[]> {
    const found: T[] = [];
    for await (const item of items) {
        found.push(item);
    }
    return found;
}

test('searches on past an empty page, with the filter and without the first position', async (context) => {
    const queries: string[] = [];
    const pages = [
        {events: [], next: '7', scan: {complete: false}},
        {events: [{offset: '8'}], next: '9', scan: {complete: true}},
    ];
    const url = await serve(context, ({url: {search}}, response) => {
        json(response, pages[queries.push(search) - 1] ?? {});
    });

    const events = await all(new PenstockClient({url, token: 'id.secret'}).search('main', {order: 'asc', from: {lsn: '0/1'}, where: 'a > 1'}));

    assert.deepEqual(events, [{offset: '8'}]);
    assert.deepEqual(queries, ['?order=asc&where=a%20%3E%201&lsn=0%2F1', '?order=asc&where=a%20%3E%201&offset=7']);
});

test('ends a transaction without an error only if it is whole', async (context) => {
    const pages = [
        {events: [{offset: '1'}], next: '2', scan: {complete: false}, transaction: {whole: false}},
        {events: [{offset: '2'}], next: null, scan: {complete: true}, transaction: {whole: true}},
        {events: [{offset: '7'}], next: null, scan: {complete: true}, transaction: {whole: false}},
    ];
    const url = await serve(context, (_request, response) => {
        json(response, pages.shift() ?? {});
    });
    const client = new PenstockClient({url, token: 'id.secret'});

    assert.deepEqual(await all(client.transaction('main', '1')), [{offset: '1'}, {offset: '2'}]);
    await assert.rejects(all(client.transaction('main', '7')), {code: 'TRANSACTION_INCOMPLETE'});
});

test('gives an update the differences that a later page has found', async (context) => {
    const queries: string[] = [];
    const differences = [{column: 'status', old: 'new', new: 'paid'}];
    const pages = [
        {versions: [{event: {offset: '9'}, differences: [], compared_with: 'nothing'}], revised: [], next: 'c'},
        {versions: [{event: {offset: '2'}}], revised: [{offset: '9', differences, compared_with: 'previous_version'}], next: null},
    ];
    const url = await serve(context, ({url: {search}}, response) => {
        json(response, pages[queries.push(search) - 1] ?? {});
    });

    const versions = await all(new PenstockClient({url, token: 'id.secret'}).history('main', 'orders', 9007199254740993n));

    assert.deepEqual(versions, [{event: {offset: '9'}, differences, compared_with: 'previous_version'}, {event: {offset: '2'}}]);
    assert.equal(queries[1], '?table=orders&key=9007199254740993&cursor=c');
});

test('reports what a handler has thrown', async (context) => {
    const stop = new AbortController();
    const errors: unknown[] = [];
    const waiting = [{receipt: 'r', delivery_count: 1, first_delivered_at: '2026-11-21T10:00:00Z', event: {id: 'e'}}];
    const url = await serve(context, ({url: {pathname}, body}, response) => {
        if (pathname.endsWith('/work')) {
            json(response, {visibility_timeout: '30s'});
        } else if (pathname.endsWith('/receive') && waiting.length > 0) {
            json(response, {messages: waiting.splice(0)});
        } else if (pathname.endsWith('/nack')) {
            errors.push(body.error);
            json(response, {results: [{ok: true}]});
            stop.abort();
        }
    });

    await new PenstockClient({url, token: 'id.secret'}).consume('work', () => {
        throw new TypeError('no customer');
    }, {signal: stop.signal, onError: () => undefined});

    assert.deepEqual(errors, ['TypeError: no customer']);
});
