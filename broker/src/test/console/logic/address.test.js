import assert from 'node:assert/strict';
import {it} from 'node:test';
import {href, routeOf, signInFragment, signInOf, tokenIn} from '../../../main/resources/console/logic/address.js';
import {positionOf} from '../../../main/resources/console/logic/position.js';

it('should find a view again in its address', () => {
    const route = {segments: ['sources', 'a/b?c#d'], query: {where: 'record.a + 1 == "&%"', key: '0'}};
    assert.deepEqual(routeOf(href(route.segments, route.query)), route);
});

it('should let a link that signs in lead only to a view', () => {
    assert.deepEqual(signInOf(signInFragment('id.a&b+c', '#/events?until=7')), {token: 'id.a&b+c', view: '#/events?until=7'});
    assert.equal(signInOf('#key=id.secret&to=//other.example')?.view, '#/other.example');
});

it('should find the token in what people paste', () => {
    for (const pasted of [' id.s ', 'Bearer id.s', 'A=b PENSTOCK_TOKEN=\'id.s\' C=d', 'http://node/console/#key=id.s']) {
        assert.equal(tokenIn(pasted), 'id.s', pasted);
    }
    assert.equal(tokenIn('id.sécret'), undefined);
});

it('should read an offset, an LSN, a time and an age', () => {
    const read = (/** @type {string} */ typed) => positionOf(typed, true, Date.parse('2026-11-21T10:00:00Z'));
    assert.deepEqual(['4711', '0/16b3748', '2026-11-21 09:30', '2026-11-21T09:30+01:00', '15m', 'soon', '2026-13-01'].map(read), [
        {at: '4711'}, {lsn: '0/16B3748'}, {time: '2026-11-21T09:30:00.000Z'}, {time: '2026-11-21T08:30:00.000Z'},
        {time: '2026-11-21T09:45:00.000Z'}, undefined, undefined,
    ]);
    assert.deepEqual(['2026-11-21 09:30:00.123456+01', '2026-11-21 09:30:00.5 UTC', '2026-11-21', '2026-11-21 09:30 IST'].map(read), [
        {time: '2026-11-21T08:30:00.123456Z'}, {time: '2026-11-21T09:30:00.500Z'}, {time: '2026-11-21T00:00:00.000Z'}, undefined,
    ]);
});
