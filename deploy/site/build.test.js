import assert from 'node:assert/strict';
import {spawnSync} from 'node:child_process';
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from 'node:fs';
import {tmpdir} from 'node:os';
import {dirname, join} from 'node:path';
import {after, test} from 'node:test';
import {fileURLToPath} from 'node:url';

const FILES_URL = 'https://git.example/a/b/blob/main';
const directory = mkdtempSync(join(tmpdir(), 'penstock site '));
after(() => rmSync(directory, {recursive: true}));

/**
 * Builds the site of a small checkout.
 * @param {Record<string, string | null>} files what the checkout has in addition, or with null what it lacks
 */
function build(files) {
    const checkout = mkdtempSync(join(directory, 'checkout'));
    const all = {
        'README.md': '# Penstock\n\nIt delivers\nchanges.\n',
        'CONTRIBUTING.md': '# Build\n',
        'broker/openapi.yaml': '',
        'broker/target/commands.md': '# Commands\n\n[demo](#demo)\n',
        'cluster-tests/target/commands.md': '\n## demo\n',
        'broker/src/main/resources/console/icon.svg': '',
        'docs/README.md': '# Manual\n\n## Guides\n\n1. [A guide](guide.md)\n',
        ...files,
    };
    for (const [file, text] of Object.entries(all)) {
        if (text !== null) {
            mkdirSync(dirname(join(checkout, file)), {recursive: true});
            writeFileSync(join(checkout, file), text);
        }
    }
    const env = {...process.env, PENSTOCK_NO_BUILD: '1'};
    const run = spawnSync(fileURLToPath(new URL('build', import.meta.url)), [FILES_URL, checkout], {encoding: 'utf8', env});
    const read = (/** @type {string} */ file) => readFileSync(join(checkout, 'target/manual', file), 'utf8');
    return {status: run.status, output: run.stdout + run.stderr, read};
}

test('should render a page as GitHub does, and list it', () => {
    const guide = [
        '# The `a_b` key, *now*', '## 1. Keys & locks', '## 1. Keys & locks', '- one\n  - two', '1. three\n   - four',
        '| a |\n| - |\n| `b \\| c` |', 'Pass <name> --all to {{#include x}} and `<id>`.', '<!-- hidden -->',
        '[Build](../CONTRIBUTING.md#build), [index](README.md#guides) and `[code](../x)`',
    ];

    const {status, output, read} = build({'docs/guide.md': guide.join('\n\n')});

    assert.equal(status, 0, output);
    const html = read('docs/guide.html').replaceAll('\n', '');
    for (const expected of [
        'id="the-a_b-key-now"', 'id="1-keys--locks"', 'id="1-keys--locks-1"', 'one<ul><li>two', 'three<ul><li>four',
        '<td><code>b | c</code></td>', 'Pass &lt;name&gt; --all to {{#include x}} and <code>&lt;id&gt;</code>.', '<!-- hidden -->',
        `href="${FILES_URL}/CONTRIBUTING.md#build"`, 'README.html#guides"', '<code>[code](../x)</code>',
    ]) {
        assert.ok(html.includes(expected), expected);
    }
    assert.match(read('index.html'), /It delivers/);
    assert.match(read('toc.html'), /Guides.*docs\/guide\.html/s);
    assert.match(read('llms.txt'), /> It delivers changes\..*## Guides\n\n- \[A guide]\(docs\/guide\.md\)/s);
    assert.match(read('docs/guide.md'), /^# The `a_b` key/);
});

for (const link of ['README.md#gone', '#gone', 'gone.md', '../Gone.java', '../CONTRIBUTING.md#gone']) {
    test(`should fail for the dead link ${link}`, () => {
        const {status, output} = build({'docs/guide.md': `# Guide\n\n[text](${link})\n`});

        assert.notEqual(status, 0);
        assert.match(output, /ERROR.*gone/i);
    });
}

test('should show of an operation its scopes, and only the types that it takes', () => {
    const operation = {operationId: 'a', security: [{bearer: ['view']}]};
    const nested = {anyOf: [{anyOf: [{type: 'object'}]}, {type: 'number', enum: []}, {type: 'string'}]};
    const listed = {type: ['string', 'integer'], anyOf: [{type: 'string'}, {minimum: 0}]};

    const {read} = build({'docs/guide.md': '# Guide\n', 'broker/openapi.yaml': JSON.stringify({operation, nested, listed})});

    const shown = JSON.parse(read('operations.json'));
    assert.match(shown.operation.description, /The key needs the scope `view` or `admin`\./);
    assert.deepEqual(shown.nested, {anyOf: [{type: 'object'}, {type: 'string'}]});
    assert.deepEqual(shown.listed, {type: ['string', 'integer']});
});

test('should show the commands and the settings that Maven has generated', () => {
    const {status, output, read} = build({
        'docs/README.md': '# Manual\n\n## Reference\n\n- [Settings](reference/settings.md)\n',
        'docs/reference/settings.md': '# Settings\n\n## Sinks\n',
        'broker/target/sink-settings.md': '\n### kafka\n',
    });

    assert.equal(status, 0, output);
    assert.match(read('commands.html'), /id="commands".*id="demo"/s);
    assert.match(read('docs/reference/settings.html'), /id="sinks".*id="kafka"/s);
    assert.match(read('llms.txt'), /\n- \[Commands]\(commands\.md\)\n/);
});

test('should fail without a generated page', () => {
    const {status, output} = build({'docs/guide.md': '# Guide\n', 'broker/target/commands.md': null});

    assert.notEqual(status, 0);
    assert.match(output, /The page commands\.md needs broker\/target\/commands\.md/);
});

test('should fail for a page that the index does not list', () => {
    const {status, output} = build({'docs/guide.md': '# Guide\n', 'docs/orphan.md': '# Orphan\n'});

    assert.notEqual(status, 0);
    assert.match(output, /The navigation lacks docs\/orphan\.md/);
});

test('should fail for an image from another host', () => {
    const {status, output} = build({'docs/guide.md': '# Guide\n\n[![A badge](https://badges.example/a.svg)](README.md)\n'});

    assert.notEqual(status, 0);
    assert.match(output, /docs\/guide\.md shows the image/);
});
