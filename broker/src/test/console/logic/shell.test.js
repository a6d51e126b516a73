import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {it} from 'node:test';
import {quote, withoutPassword, words} from '../../../main/resources/console/logic/shell.js';

it('should pass any text through a shell unchanged', () => {
    const texts = ['plain', 'two words', 'it\'s', '$(echo x)', '`echo x`', 'a;b', '*', '~', 'a\nb', '"', '\\', '', '#x'];
    assert.deepEqual(execFileSync('sh', ['-c', `printf '%s\\0' ${texts.map(quote).join(' ')}`]).toString().split('\0'), [...texts, '']);
});

it('should not let a name or a value become an option', () => {
    assert.deepEqual(words('groups seek', ['-x'], {at: '-15m', yes: true, no: false, table: ['a', 'b'], none: undefined}),
        ['groups', 'seek', '--at=-15m', '--yes', '--table', 'a', '--table', 'b', '--', '-x']);
});

it('should leave the password out of every form of a connection string', () => {
    assert.equal(withoutPassword('psql \'postgresql://me:p@ss/w@db/shop?sslmode=require\''), 'postgresql://me@db/shop?sslmode=require');
    assert.equal(withoutPassword('jdbc:postgresql://db/shop?password=x&user=me'), 'jdbc:postgresql://db/shop?user=me');
    assert.equal(withoutPassword('host=db password=secret'), 'URL');
});
