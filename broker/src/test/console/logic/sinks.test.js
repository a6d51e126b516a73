import assert from 'node:assert/strict';
import {it} from 'node:test';
import {changesOf, withoutSecrets} from '../../../main/resources/console/logic/sinks.js';

/** @type {Api.SinkSetting[]} */
const DEFINITIONS = Object.entries({brokers: 'list', partitions: 'integer', tls: 'flag', topic: 'text', password: 'text'})
    .map(([name, kind]) => ({name, kind, description: '', required: false, secret: name === 'password'}));

it('should send each field as the kind of its setting', () => {
    const fields = {brokers: 'a:1, b:2,', partitions: '6', tls: 'true', topic: '', password: ' spaces '};
    assert.deepEqual(changesOf(DEFINITIONS, fields), {brokers: ['a:1', 'b:2'], partitions: 6, tls: true, password: ' spaces '});
    assert.deepEqual(changesOf(DEFINITIONS, {partitions: 'six'}), {partitions: 'six'});
});

it('should unset an emptied field, but keep a secret whose field is empty', () => {
    const stored = {brokers: ['a:1'], topic: 'x', password: true};
    assert.deepEqual(changesOf(DEFINITIONS, {brokers: 'a:1', topic: '', password: ''}, stored), {topic: null});
});

it('should hide the password in each form of a connection string', () => {
    const forms = ['postgresql://me:hun@ter2@db/shop', 'postgresql://db/shop?password=hunter2&a=b', 'host=db password = \'hun ter2\''];
    assert.deepEqual(forms.map((topic) => withoutSecrets(DEFINITIONS, {topic}).topic),
        ['postgresql://me@db/shop', 'postgresql://db/shop?password=PASSWORD&a=b', 'host=db password = PASSWORD']);
});
