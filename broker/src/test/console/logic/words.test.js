import assert from 'node:assert/strict';
import {it} from 'node:test';
import {can, destinationStatus, groupStatus, showsDeadLetters} from '../../../main/resources/console/logic/consumers.js';
import {bytes, count, rate, seconds, UNKNOWN} from '../../../main/resources/console/logic/format.js';
import {agreement, happenings, health} from '../../../main/resources/console/logic/health.js';
import {ticking} from '../../../main/resources/console/logic/names.js';
import {allows} from '../../../main/resources/console/logic/scopes.js';

/** @param {string | null} leader @param {...Api.Node['role']} roles of n1, n2 and so on */
const cluster = (leader, ...roles) => /** @type {Api.Cluster} */ ({
    cluster_id: 'c', leader, term: 2, feature_level: 5, sources: [{name: 'main', state: 'streaming', code: 'ok', lag_bytes: 0}],
    nodes: roles.map((role, index) => ({id: `n${index + 1}`, http: '', role, term: 2, applied_index: 1, feature_level: 5})),
});

it('should never show an unknown figure as 0', () => {
    assert.deepEqual([count, rate, bytes, seconds].map((format) => format(null)), Array(4).fill(UNKNOWN));
    assert.deepEqual([count(0), rate(0.004), bytes(1536), seconds(0.012)], ['0', '0.004/s', '1.5 KiB', '12 ms']);
});

it('should offer what a kind can do, and everything if the leader names no abilities', () => {
    assert.deepEqual([can({abilities: ['seek']}, 'seek'), can({abilities: ['backfill']}, 'seek'), can({}, 'seek')], [true, false, true]);
    assert.deepEqual([0, 1].map((dead) => showsDeadLetters({abilities: [], dead_letters: dead})), [false, true]);
});

it('should tell an election from the loss of the majority', () => {
    assert.equal(health(cluster('n1', 'down', 'follower', 'candidate'), []).headline, 'The nodes are electing a leader');
    assert.equal(health(cluster(null, 'down', 'down', 'candidate'), []).headline, 'The cluster has no majority');
});

it('should call a cluster well only if its alerts are known', () => {
    const whole = cluster('n1', 'leader', 'follower', 'follower');
    assert.deepEqual([health(whole, []).tone, health(whole, undefined).tone], ['good', 'info']);
});

it('should report a change of the leader as two events', () => {
    const found = happenings(cluster('n1', 'leader', 'follower', 'follower'), cluster('n2', 'down', 'leader', 'follower'));
    assert.deepEqual(found.map(({text}) => text), ['n1, the leader, stopped answering.', 'n2 became the leader in term 2.']);
});

it('should compare digests only at the same offset', () => {
    const word = (/** @type {string[]} */ ...copies) =>
        agreement(copies.map((copy) => ({end_offset: copy.charAt(0), digest: copy.charAt(1)}))).word;
    assert.deepEqual([word('1a', '1a'), word('1a', '1b', '2c'), word('1a', '2b'), word('1a')],
        ['Identical', 'They differ', 'No difference', 'One copy']);
});

it('should warn of a backlog for which nobody asks', () => {
    const activity = {since: '', acknowledged_per_second: 0, last_receive_at: '2026-11-21T10:00:00Z', waiting_receives: 0};
    const group = /** @type {Api.Group} */ ({delivery: 'pull', backlog: 5, activity});
    const words = ['10:00:30', '10:05:00'].map((time) => groupStatus(group, Date.parse(`2026-11-21T${time}Z`)).word);
    assert.deepEqual(words, ['Working', 'Nobody asks']);
});

it('should not call a group or a webhook with an end caught up', () => {
    const group = /** @type {Api.Group} */ ({name: 'billing', backlog: 0, until: '0000000000000005'});
    assert.equal(groupStatus(group, 0).word, 'At its end');
    assert.equal(groupStatus({...group, state: 'finished'}, 0).word, 'Finished');
    assert.equal(destinationStatus(/** @type {Api.Webhook} */ ({name: 'billing', state: 'finished'})).word, 'Finished');
});

it('should match the names in scopes as the server does', () => {
    const held = ['consume:orders-*', 'view'];
    assert.deepEqual([allows(held, 'consume', 'orders-eu'), allows(held, 'consume', 'my-orders-eu')], [true, false]);
    assert.deepEqual([allows(held, 'monitor'), allows(held, 'read')], [true, false]);
});

it('should not call a group well or paused while its destination has a fault', () => {
    const group = /** @type {Api.Group} */ ({name: 'copy', delivery: 'sink', backlog: 0});
    const alerts = /** @type {Api.Alert[]} */ ([{code: 'sink_disabled', subject: 'copy', subject_kind: 'sink'}]);
    assert.equal(groupStatus({...group, state: 'paused'}, 0, alerts).word, 'Disabled');
    assert.equal(groupStatus({...group, name: 'other'}, 0, alerts).word, 'Caught up');
    assert.equal(groupStatus(group, 0, alerts.map((alert) => ({...alert, code: 'work_stalled'}))).word, 'Stalled');
});

it('unticks a partitioned table with one of its partitions, because it would bring them all', () => {
    const tables = [['days', null], ['may', 'days'], ['may1', 'may'], ['june', 'days'], ['users', null]]
        .map(([name, parent]) => ({name: String(name), partition_of: parent ?? null}));
    const all = ticking(tables, ['users'], 'days', true);

    assert.deepEqual(all, ['users', 'days', 'may', 'may1', 'june']);
    assert.deepEqual(ticking(tables, all, 'may1', false), ['users', 'june']);
    assert.deepEqual(ticking(tables, all, 'days', false), ['users']);
});
