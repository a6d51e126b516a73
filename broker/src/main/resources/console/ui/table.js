import {h} from './h.js';
import {unseen} from './text.js';

/**
 * @template T
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: T) => Child} cell
 * @property {'number' | 'wide' | 'buttons'} [kind] a wide column takes the remaining space
 * @property {{href: string, order?: 'ascending' | 'descending'}} [sort] `order` if the table is sorted by it
 */

/** @template T @param {Column<T>} column */
const heading = ({title, kind, sort}) => h('th', {'class': kind, 'scope': 'col', 'aria-sort': sort?.order},
    kind === 'buttons' ? unseen(title) : sort ? h('a', {href: sort.href}, title) : title);

/**
 * On a narrow screen each row becomes a block, in which the cells have the titles of their columns.
 * @template T
 * @param {string} label
 * @param {T[]} rows
 * @param {(row: T) => string} keyOf
 * @param {(Column<T> | false)[]} columns
 */
export function table(label, rows, keyOf, columns) {
    const shown = columns.filter((column) => column !== false);
    return h('table.list', {'aria-label': label},
        h('thead', h('tr', shown.map(heading))),
        h('tbody', rows.map((row) => h('tr', {key: keyOf(row)},
            shown.map(({title, kind, cell}) => h('td', {class: kind, ...{'data-title': title}}, cell(row)))))));
}

/** The line below a table. @param {Child} text @param {...([title: string, href: string] | false)} links */
export const pager = (text, ...links) =>
    h('footer.pager', h('span.muted', text), h('div.actions', links.map((link) => link && h('a.button.small', {href: link[1]}, link[0]))));
