import assert from 'node:assert/strict';
import {it} from 'node:test';
import {expressionOf, selectedTables} from '../../../main/resources/console/logic/conditions.js';

const COLUMNS = [{name: 'amount', type: 'numeric(10,2)'}, {name: 'zip', type: 'text'}, {name: 'paid', type: 'boolean'}];

/** @param {string} column @param {string} operator */
const picked = (column, operator, value = '', typed = '') => expressionOf(typed, [{column, operator, value}], COLUMNS);

it('should write a value as the type of its column needs it', () => {
    assert.equal(picked('amount', 'in', '1, 2.5'), 'record.amount in [1, 2.5]');
    assert.equal(picked('zip', '==', '0123'), 'record.zip == \'0123\'');
    assert.equal(picked('paid', '!=', 'true'), 'record.paid != true');
    assert.equal(picked('last name', '==', 'O\'Hara'), String.raw`record['last name'] == 'O\'Hara'`);
});

it('should add only complete conditions to what is typed', () => {
    assert.equal(picked('zip', 'changed', '', 'record.a or record.b'), '(record.a or record.b) and has(changes.zip)');
    assert.equal(picked('zip', '==', '', 'record.a'), 'record.a');
});

it('should not take a ticked table with a star in its name for a pattern', () => {
    const tables = ['public."a*"', 'public."a.b"', 'public.ab'].map((name) => /** @type {Api.Table} */ ({name}));
    assert.deepEqual(selectedTables(tables, ['public."a*"']), [{name: 'public."a*"'}]);
    assert.deepEqual(selectedTables(tables, ['public.*']), tables);
});
