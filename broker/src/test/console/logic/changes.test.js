import assert from 'node:assert/strict';
import {test} from 'node:test';
import {replacing} from '../../../main/resources/console/logic/changes.js';

test('should name each part that a form has removed', () => {
    const present = {exclude: {'a.t': ['x'], 'a.u': ['y']}, format: 'row'};

    assert.deepEqual(replacing(present, {exclude: {'a.t': ['z']}, context: false}),
        {exclude: {'a.t': ['z'], 'a.u': null}, context: false, format: null});
    assert.deepEqual(replacing(present, {}), {});
});
