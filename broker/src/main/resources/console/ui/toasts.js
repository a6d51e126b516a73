// Short messages in a corner of the page.
import {useStore} from '../api/hooks.js';
import {store} from '../logic/store.js';
import {component, h} from './h.js';
import {icon} from './icons.js';
import {isolated} from './text.js';

const SHOWN_MILLIS = 8000;
const MOST = 3;

/** @typedef {{id: number, tone: Tone, text: string, more: Child}} Toast */

/** @type {import('../logic/store.js').Store<Toast[]>} */
const toasts = store([]);
let lastId = 0;

/** @param {number} id */
const dismiss = (id) => toasts.set(toasts.get().filter((other) => other.id !== id));

/** A message stays while somebody points at it or has the focus in it. @param {number} id */
function expire(id) {
    setTimeout(() => (document.querySelector('.toasts:is(:hover, :focus-within)') ? expire(id) : dismiss(id)), SHOWN_MILLIS);
}

/** @param {Tone} tone @param {string} text @param {Child} [more] */
export function toast(tone, text, more) {
    toasts.set([...toasts.get().filter((other) => other.text !== text), {id: ++lastId, tone, text, more}].slice(-MOST));
    expire(lastId);
}

/** @type {Component<{}>} */
export const Toasts = component(() => h('section.toasts', {'aria-live': 'polite', 'aria-label': 'Messages'},
    useStore(toasts).map(({id, tone, text, more}) => h('div.toast', {key: id, class: tone},
        icon(tone),
        h('div', h('p', isolated(text)), more),
        h('button.plain', {'type': 'button', 'aria-label': 'Dismiss', 'onClick': () => dismiss(id)}, icon('close'))))));
