import assert from 'node:assert/strict';
import {test} from 'node:test';
import {redeliveryMillis, retryMillis} from '../src/backoff.js';
import {Nodes} from '../src/nodes.js';
import {isAfter, positionOf, startOf} from '../src/position.js';

test('pauses are random, and grow only when an outage lasts', () => {
    assert.deepEqual([0, 5_000, 7_000, 9_000, 60_000].map((outage) => retryMillis(outage, 0, 1)), [200, 200, 1_000, 2_000, 5_000]);
    assert.equal(retryMillis(0, 0, 0), 100);
});

test('a pause that the server asks for is kept, up to a second', () => {
    assert.equal(retryMillis(1, 700, 0.5), 700);
    assert.equal(retryMillis(1, 60_000, 0.5), 1_000);
});

test('a message that fails again and again comes less and less often', () => {
    assert.deepEqual([1, 2, 3, 40].map(redeliveryMillis), [1_000, 2_000, 4_000, 300_000]);
});

test('one node is used until it fails, then the next', () => {
    const nodes = new Nodes('http://n1:7800/, https://n2:7800,http://n3:7800/penstock', 0.4);
    assert.equal(nodes.current, 'https://n2:7800');
    nodes.failed('https://n2:7800');
    nodes.failed('https://n2:7800');
    assert.equal(nodes.current, 'http://n3:7800/penstock');
    nodes.failed('http://n3:7800/penstock');
    assert.equal(nodes.current, 'http://n1:7800');
});

test('what the leader handles goes to its URL while that answers', () => {
    const [first, second, third] = ['http://n1:7800', 'http://n2:7800', 'http://n3:7800'];
    const nodes = new Nodes([first, second, third], 0);
    nodes.answered(second, null, null);
    assert.deepEqual(nodes.toAsk(0), []);
    nodes.answered(first, 'a', 'b');
    assert.equal(nodes.leader, first);
    assert.deepEqual([0, 9_999, 10_000].map((now) => nodes.toAsk(now)), [[second, third], [], [second, third]]);

    nodes.answered(third, 'b', 'b');
    assert.deepEqual([nodes.leader, nodes.current, nodes.toAsk(99_999)], [third, first, []]);
    nodes.answered(second, 'c', null);
    assert.equal(nodes.leader, third);

    nodes.failed(third);
    assert.equal(nodes.leader, first);
    nodes.answered(third, 'b', 'b');
    nodes.answered(third, 'b', null);
    assert.equal(nodes.leader, first);
});

test('a single URL is the only one', () => {
    const nodes = new Nodes('http://balancer', 0);
    nodes.answered('http://balancer', 'a', 'b');
    assert.deepEqual([nodes.leader, nodes.toAsk(0)], ['http://balancer', []]);
});

test('a URL that is none is refused', () => {
    for (const url of ['', 'n1:7800', 'ftp://n1', 'http://user:secret@n1', 'http://n1?x', ['http://n1', 'n2']]) {
        assert.throws(() => new Nodes(url, 0), /expected the URL of a node such as http:\/\/127\.0\.0\.1:7800, but got/);
    }
    assert.throws(() => new Nodes([], 0), /expected at least one URL/);
});

test('a reader begins at an offset or after it', () => {
    assert.deepEqual([{at: 42}, {after: 41}, {from: 41}].map(startOf), Array(3).fill('0000000000000041'));
    assert.deepEqual([{}, {at: 'latest'}, {at: 0}].map(startOf), ['-1', 'now', '-000000000000001']);
    assert.throws(() => startOf({at: 1, after: 1}), /only one of/);
});

test('a position is the beginning, the end or an offset', () => {
    assert.deepEqual(['earliest', 'latest', '42'].map(positionOf), ['-1', 'now', '0000000000000042']);
    assert.deepEqual([42, 42n, '42\n'].map(positionOf), Array(3).fill('0000000000000042'));
    for (const wrong of ['soon', '', '1 2', 1.5, -1, NaN]) {
        assert.throws(() => positionOf(wrong), (error: Error) => error.message.endsWith(`but got '${wrong}'`));
    }
});

test('what was read is not after its position', () => {
    assert.equal(isAfter('0000000000000010', '0000000000000009'), true);
    assert.equal(isAfter('0000000000000009', '0000000000000009'), false);
    assert.equal(isAfter('0000000000000000', '-1'), true);
    assert.equal(isAfter('0000000000000003', 'now'), true);
    assert.equal(isAfter('-1', '0000000000000003'), false);
});
