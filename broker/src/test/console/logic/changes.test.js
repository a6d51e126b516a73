import assert from 'node:assert/strict';
import {test} from 'node:test';
import {overwritten, replacing} from '../../../main/resources/console/logic/changes.js';

test('should name each part that a form has removed', () => {
    const present = {exclude: {'a.t': ['x'], 'a.u': ['y']}, format: 'row'};

    assert.deepEqual(replacing(present, {exclude: {'a.t': ['z']}, context: false}),
        {exclude: {'a.t': ['z'], 'a.u': null}, context: false, format: null});
    assert.deepEqual(replacing(present, {}), {});
});

test('should find only the changes of others that a save would undo', () => {
    const seen = {mode: 'rows', rate: 1, backoff: '1s', filter: {tables: ['a'], where: 'x'}, most: 3};
    const present = {mode: 'changes', rate: 2, backoff: '5s', filter: {where: 'x', tables: ['a']}};

    assert.deepEqual(overwritten(seen, present, {rate: 3, backoff: '5s', filter: {}, most: 4}), [['rate', 2], ['most', undefined]]);
});
