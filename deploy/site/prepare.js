// Writes the sources of the book: the pages that the index lists, the navigation, llms.txt, and the input of the API's viewer.
// The pages keep the paths that they have in the checkout, so that the links between them need no change.
import {cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from 'node:fs';
import {posix as path} from 'node:path';
import {fromMarkdown} from 'mdast-util-from-markdown';
import {toString} from 'mdast-util-to-string';
import {visit} from 'unist-util-visit';
import {parse} from 'yaml';

/** @typedef {{title: string, pages: {title: string, file: string}[]}} Section */

const INDEX = 'docs/README.md';
/**
 * The pages that consist of these files. Tests write those in a directory `target` from the definitions of the program. The repository and
 * the packages lack them, so no page of the manual links to their headings.
 * @type {Record<string, string[]>}
 */
const PARTS = {
    'commands.md': ['broker/target/commands.md', 'cluster-tests/target/commands.md'],
    'docs/reference/settings.md': ['docs/reference/settings.md', 'broker/target/sink-settings.md'],
};
const [filesUrl, sources] = process.argv.slice(2);

/** @param {string} url */
const isRelative = url => !/^([a-z][a-z\d+.-]*:|#|\/)/i.test(url);

/** @param {string} message */
function fail(message) {
    console.error(message);
    process.exit(1);
}

/** Each heading of the index begins a section, and each item of a list is a page. */
function readSections() {
    const start = [
        {title: 'Overview', file: 'README.md'},
        {title: 'Contents', file: INDEX},
        {title: 'Commands', file: 'commands.md'},
        {title: 'Operations of the API', file: 'api.md'},
    ];
    /** @type {Section[]} */
    const sections = [{title: 'Penstock', pages: start}];
    const known = new Set(start.map(page => page.file));
    for (const block of fromMarkdown(readFileSync(INDEX)).children) {
        if (block.type === 'heading' && block.depth > 1) {
            sections.push({title: toString(block), pages: []});
        } else if (block.type === 'list') {
            visit(block, 'link', link => {
                const file = path.join('docs', link.url.replace(/#.*/, ''));
                if (isRelative(link.url) && file.endsWith('.md') && !known.has(file)) {
                    known.add(file);
                    sections.at(-1)?.pages.push({title: toString(link), file});
                }
            });
        }
    }
    return sections;
}

/** @param {string} page */
function read(page) {
    const parts = PARTS[page] ?? [page];
    const missing = parts.filter(part => !existsSync(part));
    if (missing.length > 0) {
        fail(`The page ${page} needs ${missing.join(' and ')}. Maven generates the files in target, unless PENSTOCK_NO_BUILD is set.`);
    }
    return parts.map(part => readFileSync(part, 'utf8')).join('');
}

/**
 * Points the links to files that the site lacks at the repository, and turns what looks like a tag into text.
 * @param {string} file
 * @param {Set<string>} onSite
 */
function adapt(file, onSite) {
    let text = read(file);
    // The nodes are visited from the last to the first, so that an edit moves none of those that are still to come.
    visit(fromMarkdown(text), node => {
        const [start, end] = [node.position?.start.offset ?? 0, node.position?.end.offset];
        if (node.type === 'html' && !node.value.startsWith('<!--')) {
            text = text.slice(0, start) + text.slice(start, end).replaceAll('<', '&lt;') + text.slice(end);
        } else if (node.type === 'image' && !isRelative(node.url)) {
            fail(`${file} shows the image ${node.url}, but the site loads nothing from other hosts. Put the image into docs.`);
        } else if ((node.type === 'link' || node.type === 'definition') && isRelative(node.url)) {
            const target = path.join(path.dirname(file), node.url);
            if (!onSite.has(target.replace(/#.*/, ''))) {
                const at = start + text.slice(start, end).lastIndexOf(node.url);
                text = `${text.slice(0, at)}${filesUrl}/${target}${text.slice(at + node.url.length)}`;
            }
        }
    }, true);
    return text;
}

/**
 * Adapts one value of the OpenAPI document to the viewer. The document has alternatives that only generators of clients need. The viewer
 * would show those with an empty enum as allowed, and those beside a list of types as unknown. It also hides the scopes in a tooltip.
 * @param {string} _key
 * @param {any} value
 */
function forViewer(_key, value) {
    if (value?.anyOf) {
        const possible = value.anyOf.filter((/** @type {any} */ one) => one.enum?.length !== 0);
        return {...value, anyOf: Array.isArray(value.type) ? undefined : possible.flatMap((/** @type {any} */ one) => one.anyOf ?? one)};
    }
    if (value?.operationId && value.security?.length > 0) {
        const scopes = value.security.flatMap((/** @type {{bearer?: string[]}} */ one) => one.bearer ?? []);
        const names = new Intl.ListFormat('en', {type: 'disjunction'}).format(new Set([...scopes, 'admin'].map(name => `\`${name}\``)));
        return {...value, description: `${value.description ?? ''}\n\nThe key needs the scope ${names}.`};
    }
    return value;
}

/**
 * @param {Section[]} sections
 * @param {string} mark what begins a heading
 */
function listOf(sections, mark) {
    const item = (/** @type {Section['pages'][0]} */ page) => `- [${page.title}](${page.file})\n`;
    return sections.map(({title, pages}) => `${mark} ${title}\n\n${pages.map(item).join('')}`).join('\n');
}

/**
 * @param {string} file
 * @param {string} text
 */
function write(file, text) {
    mkdirSync(path.join(sources, path.dirname(file)), {recursive: true});
    writeFileSync(path.join(sources, file), text);
}

const sections = readSections();
const pages = new Set(sections.flatMap(section => section.pages.map(page => page.file)));
const docs = readdirSync('docs', {recursive: true, encoding: 'utf8'}).map(file => `docs/${file}`);
const unlisted = docs.filter(file => file.endsWith('.md') && !pages.has(file));
if (unlisted.length > 0) {
    fail(`The navigation lacks ${unlisted.join(', ')}. Add each page of the manual to a list in ${INDEX}.`);
}

cpSync('docs', `${sources}/docs`, {recursive: true});
for (const file of pages) {
    write(file, file === 'api.md' ? readFileSync(new URL(file, import.meta.url), 'utf8') : adapt(file, new Set([...pages, ...docs])));
}
write('operations.json', JSON.stringify(parse(readFileSync('broker/openapi.yaml', 'utf8')), forViewer));
write('SUMMARY.md', `# Summary\n\n${listOf(sections, '#')}`);

const summary = toString(fromMarkdown(readFileSync('README.md')).children.find(block => block.type === 'paragraph'));
write('llms.txt', `# Penstock\n\n> ${summary.replaceAll('\n', ' ')}\n\n${listOf(sections, '##').replace('(api.md)', '(openapi.yaml)')}`);
