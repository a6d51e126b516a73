import assert from 'node:assert/strict';
import {it} from 'node:test';
import {parse, stringify} from '../../../main/resources/console/logic/json.js';

it('should keep every number as it was written', () => {
    const text = '{"id":9007199254740993,"low":-9223372036854775808,"price":1.50,"huge":1e400,"zero":-0,"plain":[42,0.5]}';
    assert.equal(stringify(parse(text)), text);
});

it('should read and indent ordinary values as JSON does', () => {
    const value = {text: 'a "quote", a \\ and \u202e😀\n', none: null, flags: [true, false], empty: [{}, []], count: 7};
    assert.equal(stringify(parse(JSON.stringify(value, null, 1)), '  '), JSON.stringify(value, null, '  '));
});

it('should keep a column that is named __proto__', () => {
    assert.equal(stringify(parse('{"__proto__":{"a":1}}')), '{"__proto__":{"a":1}}');
});

it('should survive nesting that is deeper than the stack', () => {
    const text = `${'['.repeat(50_000)}"]"${']'.repeat(50_000)}`;
    assert.equal(stringify(parse(text)), text);
});

it('should refuse what is not JSON', () => {
    for (const text of ['', '{"a":', '{"a" 1}', '[1,]', '"open', '1 2', '<html>']) {
        assert.throws(() => parse(text), SyntaxError, text);
    }
});
