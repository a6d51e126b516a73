import assert from 'node:assert/strict';
import {it} from 'node:test';
import {fieldsOf, transformOf, transformText} from '../../../main/resources/console/logic/transform.js';

const TRANSFORM = {
    exclude: {'public.users': ['password_hash', 'a, "b"'], '*.*': ['ssn']}, mask: {'public.users': ['email']},
    include: {'public.orders': ['id'], '*.*': []}, allow_unknown: true,
    rename: {'public.users': {email: 'mail', ['__proto__']: 'odd'}}, format: 'row',
};

it('should give back the transform whose fields nobody has changed', () => {
    assert.deepEqual(transformOf(fieldsOf(TRANSFORM)), TRANSFORM);
    assert.deepEqual(transformOf(fieldsOf({body: 'record.id'})), {body: 'record.id'});
    assert.equal(transformOf(fieldsOf(null)), undefined);
    for (const context of [false, ['traceparent']]) {
        assert.deepEqual(transformOf(fieldsOf({context})), {context});
    }
});

it('should apply a rule without a table to all tables, and leave out one without a column', () => {
    const rules = ['ssn', ''].map((column) => ({kind: /** @type {const} */ ('mask'), table: ' ', column, to: ''}));
    assert.deepEqual(transformOf({rules, format: 'native', body: 'left over', allowsUnknown: false}), {mask: {'*.*': ['ssn']}});
});

it('should say what a transform does', () => {
    assert.equal(transformText({exclude: {'a.b': ['ssn'], 'a.c': ['ssn']}, format: 'row'}), 'hides ssn; writes the format row');
});
