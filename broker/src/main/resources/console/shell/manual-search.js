// The search of the manual. It reads the pages that the sidebar names, when they are first needed.
import {findSections} from '../logic/manual.js';

/** @typedef {import('../logic/manual.js').Section} Section */

/** The page's policy forbids parsing text as HTML, so the browser does it. @param {string} url @returns {Promise<Document>} */
const pageAt = (url) => new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    Object.assign(request, {responseType: 'document', onload: () => resolve(request.response), onerror: reject}).open('GET', url);
    request.send();
});

/** @param {string} url @returns {Promise<Section[]>} */
async function sectionsOf(url) {
    const page = await pageAt(url);
    const name = page.querySelector('h1')?.textContent ?? '';
    /** @type {Section[]} */
    const sections = [];
    for (const {tagName, id, textContent} of page.querySelectorAll('main > *')) {
        const last = sections.at(-1);
        if (/^H\d$/.test(tagName)) {
            sections.push({href: `${url}#${id}`, title: tagName === 'H1' ? name : `${name}: ${textContent}`, text: ''});
        } else if (last) {
            last.text += ` ${textContent}`;
        }
    }
    return sections;
}

/** @type {Promise<Section[][]> | undefined} */
let reading;

async function allSections() {
    const links = [...document.querySelector('nav.contents')?.querySelectorAll('a') ?? []];
    reading ??= Promise.all(links.map(({href}) => sectionsOf(href).catch(() => [])));
    return (await reading).flat();
}

/** @param {string} tag @param {object} properties @param {...(Node | string)} content */
function element(tag, properties, ...content) {
    const made = Object.assign(document.createElement(tag), properties);
    made.append(...content);
    return made;
}

const field = document.querySelector('input');
const results = document.querySelector('.results');

field?.addEventListener('input', async () => {
    const found = findSections(await allSections(), field.value)
        .map(({href, title, text}) => element('li', {}, element('a', {href}, title), element('p', {}, text)));
    results?.replaceChildren(...(found.length > 0 || !field.value.trim() ? found : [element('li', {}, 'No section has all these words.')]));
});
results?.addEventListener('click', () => setTimeout(() => results.replaceChildren()));
