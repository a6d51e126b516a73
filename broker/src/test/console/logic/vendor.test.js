import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {readdirSync, readFileSync} from 'node:fs';
import {it} from 'node:test';
import {FILES, original, VENDOR} from '../vendored.js';

/** @param {URL} file */
const sha256 = (file) => createHash('sha256').update(readFileSync(file)).digest('hex');

it('should vendor the files of the locked packages unchanged, with their checksums, and nothing else', () => {
    const sums = readFileSync(new URL('SHA256SUMS', VENDOR), 'utf8');
    assert.deepEqual(readdirSync(VENDOR).sort(), ['SHA256SUMS', ...Object.keys(FILES)].sort());
    for (const [name, source] of Object.entries(FILES)) {
        assert.equal(sha256(new URL(name, VENDOR)), sha256(original(source)), name);
        assert.ok(sums.includes(`${sha256(original(source))}  ${name}\n`), name);
    }
});
