import assert from 'node:assert/strict';
import {it} from 'node:test';
import {href, routeOf, signInFragment, signInOf, tokenIn} from '../../../main/resources/console/logic/address.js';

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
