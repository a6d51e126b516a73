import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {it} from 'node:test';
import {manualHref, splitAtPlaces, TOPICS} from '../../../main/resources/console/logic/manual.js';

it('should link only to pages and headings that the manual has', () => {
    const dead = Object.values(TOPICS).filter((place) => {
        const [file, anchor] = place.split('#');
        const headings = readFileSync(new URL(`../../../../../docs/${file}`, import.meta.url), 'utf8').match(/(?<=^#+ ).*/gm) ?? [];
        return anchor && !headings.some((heading) => heading.toLowerCase().replaceAll(' ', '-') === anchor);
    });
    assert.deepEqual(dead, []);
});

it('should find the pages that a message names', () => {
    assert.deepEqual(splitAtPlaces('see docs/production/runbook.md#no_leader.'), ['see ', 'production/runbook.md#no_leader', '.']);
    assert.equal(splitAtPlaces('https://example.com/docs/a/b.md').length, 1);
    assert.equal(manualHref('production/runbook.md#no_leader'), 'manual/production/runbook.html#no_leader');
});
