import assert from 'node:assert/strict';
import {test} from 'node:test';
import {isOfTable} from '../src/index.js';

const of = (schema: string | null, table: string | null, pattern: string): boolean => isOfTable({metadata: {schema, table}}, pattern);

test('a name selects one table of one schema', () => {
    assert.equal(of('public', 'orders', 'public.orders'), true);
    assert.equal(of('audit', 'orders', 'public.orders'), false);
    assert.equal(of('public', 'orders_old', 'public.orders'), false);
    assert.equal(of('public', 'a.b', 'public.a.b'), true);
    assert.equal(of('public.a', 'b', 'public.a.b'), false);
});

test('a name in double quotes is taken as it is', () => {
    assert.equal(of('my.schema', '"t', '"my.schema"."""t"'), true);
    assert.equal(of('public', 'a*', 'public."a*"'), true);
    assert.equal(of('public', 'ab', 'public."a*"'), false);
});

test('a pattern selects tables, but no gaps or messages', () => {
    assert.equal(of('tenant_7', 'orders', 'tenant_*.orders'), true);
    assert.equal(of('old_tenant_7', 'orders', 'tenant_*.orders'), false);
    assert.equal(of('a+b', 'orders', 'a+*.*'), true);
    assert.equal(of('aab', 'orders', 'a+*.*'), false);
    assert.equal(of(null, null, '*.*'), false);
});

test('a name without its schema is refused', () => {
    assert.throws(() => of('public', 'orders', 'orders'), /expected a table as schema.table/);
});
