import assert from 'node:assert/strict';
import {it} from 'node:test';
import {deletedBy, fieldsOf, retentionOf} from '../../../main/resources/console/logic/retention.js';

const GIB = 2 ** 30;

it('should save a retention as it was, without rounding', () => {
    assert.deepEqual(retentionOf(fieldsOf({time: '604800s', bytes: 1536 * 2 ** 20, hold_bytes: 11 * GIB, disk_share: 70})),
        {disk_share: 70, time: '7d', bytes: '1536MiB', hold_bytes: '11GiB'});
    assert.deepEqual(retentionOf(fieldsOf({time: '1500ms', bytes: 1_000_001})), {time: '1500ms', bytes: '1000001B'});
    assert.equal(retentionOf(fieldsOf(null)), null);
});

it('should let the default size for holding consumers follow the limit', () => {
    assert.equal(fieldsOf({bytes: 20 * GIB, hold_bytes: 40 * GIB}).hold, '');
    assert.equal(fieldsOf({disk_share: 70, hold_bytes: 10 * GIB}).hold, '');
    assert.deepEqual(retentionOf({share: '70', time: '', size: ' ', hold: '5GiB'}), {disk_share: 70});
});

it('should name only the limits that delete unacknowledged events', () => {
    assert.equal(deletedBy({disk_share: 70}), '');
    assert.equal(deletedBy({disk_share: 70, time: '7d', bytes: '1GiB'}), 'older than 7d or beyond the newest 1GiB');
});
