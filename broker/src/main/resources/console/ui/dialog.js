// The one dialog of the page. It does not belong to the row that opened it, which the next refresh may remove.
import {useLayoutEffect, useRef} from 'preact/hooks';
import {useStore} from '../api/hooks.js';
import {store} from '../logic/store.js';
import {component, h} from './h.js';
import {icon} from './icons.js';
import {isolated} from './text.js';

/** @type {import('../logic/store.js').Store<{title: string, content: Child} | undefined>} */
const current = store(undefined);

/** @param {string} title @param {...Child} content */
export const openDialog = (title, ...content) => current.set({title, content});

export const closeDialog = () => current.set(undefined);

/** The browser keeps the focus inside, closes it with Escape, and then gives the focus back. @type {Component<{}>} */
export const Dialog = component(() => {
    const shown = useStore(current);
    const element = useRef(/** @type {HTMLDialogElement | null} */ (null));
    useLayoutEffect(() => {
        element.current?.close();
        if (shown) {
            element.current?.showModal();
        }
    }, [shown]);
    useLayoutEffect(() => closeDialog, []);
    const onClose = () => element.current?.open || closeDialog();
    return h('dialog', {'ref': element, 'aria-labelledby': 'dialog-title', onClose}, shown && h('div.stack', {key: shown.title},
        h('header',
            h('h2', {id: 'dialog-title'}, isolated(shown.title)),
            h('button.plain', {'type': 'button', 'aria-label': 'Close', 'onClick': closeDialog}, icon('close'))),
        shown.content));
});
