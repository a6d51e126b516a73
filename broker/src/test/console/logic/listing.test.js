import assert from 'node:assert/strict';
import {it} from 'node:test';
import {merged, PAGE, wantsMore} from '../../../main/resources/console/logic/listing.js';

/** A page with every event of its range. @param {number} from @param {number} to @returns {Api.EventPage} */
const page = (from, to) => ({
    events: Array.from({length: to - from}, (_, index) => /** @type {Api.Event} */ ({offset: `${from + index}`})),
    next: null, scan: {from: `${from}`, to: `${to}`, earliest: '0', end: '500', complete: false},
});

/** @param {'newest' | 'oldest'} keep @param {Api.EventPage} first @param {Api.EventPage} second */
function range(keep, first, second) {
    const {events, from, to} = merged(merged(undefined, first, keep), second, keep);
    assert.deepEqual(events, page(from, to).events.reverse());
    return [from, to];
}

it('should join pages that touch or overlap, each event once', () => {
    assert.deepEqual(range('newest', page(10, 20), page(15, 30)), [10, 30]);
    assert.deepEqual(range('newest', page(10, 20), page(0, 10)), [0, 20]);
});

it('should narrow its range to the events that it keeps', () => {
    assert.deepEqual(range('newest', page(0, 40), page(40, 80)), [80 - PAGE, 80]);
    assert.deepEqual(range('oldest', page(0, 40), page(40, 80)), [0, PAGE]);
});

it('should never hide a hole', () => {
    assert.deepEqual(range('newest', page(0, 10), page(100, 110)), [100, 110]);
    assert.deepEqual(range('newest', page(100, 110), page(0, 10)), [100, 110]);
});

it('should search until the list is full or the stream ends', () => {
    const wants = (/** @type {Api.EventPage} */ first) => wantsMore(merged(undefined, first, 'newest'), 'newest');
    assert.deepEqual([page(5, 10), page(0, 10), page(5, 5 + PAGE)].map(wants), [true, false, false]);
});
