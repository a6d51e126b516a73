import assert from 'node:assert/strict';
import {test} from 'node:test';
import {Pace} from '../src/pace.js';

function handled(messages: number, millis: number, pace = new Pace()): Pace {
    for (let i = 0; i < messages; i++) {
        pace.handled(millis);
    }
    return pace;
}

test('asks for what the handlers can begin soon', () => {
    const paces = [handled(0, 0), handled(1, 0), handled(500, 0), handled(500, 10), handled(500, 3_000)];

    assert.deepEqual(paces.map((pace) => pace.size(3, 4, 1_000)), [3, 10, 1_000, 100, 3]);
    assert.equal(new Pace().size(Infinity, Infinity, 7), 7);
});

test('allows more receives only if the largest are too small', () => {
    const paces = [handled(500, 0), handled(150, 0), handled(10, 0), handled(500, 1)];

    assert.deepEqual(paces.map((pace) => pace.credit(4, 1_000)), [4, 3, 2, 2]);
    assert.equal(handled(500, 0).credit(4, 999), 2);
});

test('ignores rare slow messages, and follows more of them', () => {
    const pace = handled(100, 1);

    assert.equal(handled(2, 60_000, pace).size(1, 1, 1_000), 250);
    assert.equal(handled(1, 60_000, pace).size(1, 1, 1_000), 1);
    assert.equal(handled(30, 1, pace).size(1, 1, 1_000), 250);
});
