import {h} from './h.js';
import {icon} from './icons.js';
import {toast} from './toasts.js';

/**
 * @typedef {object} Button
 * @property {string} label
 * @property {() => void} [onClick] without it the button submits its form
 * @property {string} [href] makes it a link
 * @property {string} [about] what it acts on, where a list has many buttons with this label
 * @property {'primary' | 'danger'} [look]
 * @property {boolean} [small]
 * @property {import('./icons.js').IconName} [icon]
 * @property {boolean} [busy]
 * @property {string} [refusal] why it cannot be used. This stands beside the button, and a small one says it when it is pressed
 */

/** @param {Button} props */
export function button({label, onClick, href, about, look, small, icon: name, busy, refusal}) {
    const shared = {'class': [look, small && 'small'].filter(Boolean).join(' '), 'aria-label': about && `${label} ${about}`};
    if (refusal) {
        // Enter in a field presses the button that submits. If a form had none, Enter could send it in spite of the refusal.
        return [h('button.button', {...shared, 'type': onClick || href ? 'button' : 'submit', 'aria-disabled': true, 'title': refusal,
            'onClick': (event) => {
                event.preventDefault();
                event.currentTarget.scrollIntoView({block: 'nearest'});
                toast('info', refusal);
            }},
            icon('lock'), label), !small && h('span.hint.refusal', refusal)];
    }
    const content = [busy ? h('span.spinner') : name && icon(name), label];
    // It is in a list like a refused one, so that the same element stays, and keeps the focus.
    return href
        ? h('a.button', {...shared, href}, content)
        : [h('button.button', {...shared, 'type': onClick ? 'button' : 'submit', 'aria-busy': busy, onClick}, content)];
}
