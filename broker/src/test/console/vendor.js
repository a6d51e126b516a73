// Copies the libraries and fonts that package.json names into the console, unchanged, and writes their checksums.
import {createHash} from 'node:crypto';
import {readFileSync, writeFileSync} from 'node:fs';
import {FILES, original, VENDOR} from './vendored.js';

const sums = Object.entries(FILES).map(([name, source]) => {
    const content = readFileSync(original(source));
    writeFileSync(new URL(name, VENDOR), content);
    return `${createHash('sha256').update(content).digest('hex')}  ${name}\n`;
});
writeFileSync(new URL('SHA256SUMS', VENDOR), sums.join(''));
