import assert from 'node:assert/strict';
import {test} from 'node:test';
import {completed, ranges, type Abbreviated, type Whole} from '../src/compact.js';

test('counts offsets on exactly, also beyond the safe integers', () => {
    const row: Abbreviated = ['id', {}, {}, [], null];
    for (const first of [0n, 9_007_199_254_740_980n]) {
        const offsets: string[] = Array.from({length: 121}, (_, i) => String(first + BigInt(i)).padStart(16, '0'));
        const whole: Whole = {receipt: 'run.5', event: {offset: offsets[0] ?? '', metadata: {commit_ordinal: 0}}};

        const messages: Whole[] = completed([whole, ...offsets.slice(1).map(() => row)]);

        assert.deepEqual(messages.map(({event}) => event.offset), offsets);
        assert.deepEqual(messages.map(({receipt}) => receipt), offsets.map((_, i) => `run.${5 + i}`));
    }
});

test('joins only consecutive receipts of one run', () => {
    const receipts = ['a.8', 'a.9', 'a.10', 'b.11', 'b.13', 'b.12', '1', '2', 'a.0', 'a.1'];

    assert.deepEqual(ranges(receipts), ['a.8-10', 'b.11', 'b.13', 'b.12', '1', '2', 'a.0-1']);
});
