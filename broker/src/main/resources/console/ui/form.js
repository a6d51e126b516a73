// Forms and their fields.
import {useId} from 'preact/hooks';
import {component, h} from './h.js';

/** The name of a group or a source. */
export const NAME_PATTERN = '[A-Za-z0-9_\\-]{1,75}';

/** The browser shows the error of a field only if the field is visible. @param {Event} event */
function unfoldAround({target}) {
    for (let fold = /** @type {Element} */ (target).closest('details'); fold; fold = fold.parentElement?.closest('details') ?? null) {
        fold.open = true;
    }
}

/**
 * A form shows its progress and its failure at its button, which may be out of sight for somebody who presses Enter in a field.
 * @param {() => void | Promise<void>} onSubmit @param {...Child} content
 */
export const form = (onSubmit, ...content) => h('form.stack', {
    onInvalidCapture: unfoldAround,
    onSubmit: async (event) => {
        const reveal = () => requestAnimationFrame(() => event.submitter?.scrollIntoView({block: 'nearest'}));
        event.preventDefault();
        reveal();
        await onSubmit();
        reveal();
    },
}, ...content);

/** Fields side by side, where there is room. @param {...Child} fields */
export const fieldRow = (...fields) => h('div.field-row', ...fields);

/**
 * With `onEnter` the Enter key does that, and does not send the form. A `refusal` says why the form cannot be sent with this value.
 * @type {Component<{label: string, value: string, onInput: (value: string) => void, hint?: Child, placeholder?: string,
 *     type?: 'password' | 'search', required?: boolean, pattern?: string, code?: boolean, autofocus?: boolean, suggestions?: string[],
 *     onEnter?: () => void, refusal?: string}>}
 */
export const Field = component(({label, value, onInput, hint, type, code, suggestions, onEnter, refusal, ...attributes}) => {
    const id = useId();
    /** @param {KeyboardEvent} event */
    function onKeyDown(event) {
        if (onEnter && event.key === 'Enter' && !event.isComposing) {
            event.preventDefault();
            onEnter();
        }
    }
    return h('div.field',
        h('label', {for: id}, label),
        h('input', {
            ...attributes, id, value, 'type': /** @type {'text'} */ (type ?? 'text'), 'class': code ? 'mono' : undefined,
            'autocomplete': 'off', 'autocapitalize': 'off', 'spellcheck': false, 'aria-describedby': hint ? `${id}-hint` : undefined,
            'list': suggestions && `${id}-list`, 'onInput': (event) => onInput(event.currentTarget.value),
            onKeyDown, 'ref': (/** @type {HTMLInputElement | null} */ input) => input?.setCustomValidity(refusal ?? ''),
        }),
        suggestions && h('datalist', {id: `${id}-list`}, suggestions.map((suggestion) => h('option', {value: suggestion}))),
        hint && h('p.hint', {id: `${id}-hint`}, hint));
});

/**
 * For code of several lines.
 * @type {Component<{label: string, value: string, onInput: (value: string) => void, hint: Child, placeholder?: string,
 *     required?: boolean}>}
 */
export const TextArea = component(({label, onInput, hint, ...attributes}) => {
    const id = useId();
    return h('div.field',
        h('label', {for: id}, label),
        h('textarea', {...attributes, id, 'rows': 4, 'spellcheck': false, 'aria-describedby': `${id}-hint`,
            'onInput': (event) => onInput(event.currentTarget.value)}),
        h('p.hint', {id: `${id}-hint`}, hint));
});

/**
 * @type {Component<{label: string, value: string, options: [value: string, title: string][], onChange: (value: string) => void,
 *     hint?: Child}>}
 */
export const Select = component(({label, value, options, onChange, hint}) => {
    const id = useId();
    return h('div.field',
        h('label', {for: id}, label),
        h('select', {id, value, 'aria-describedby': hint ? `${id}-hint` : undefined,
            'onChange': (event) => onChange(event.currentTarget.value)},
            options.map(([option, title]) => h('option', {value: option}, title))),
        hint && h('p.hint', {id: `${id}-hint`}, hint));
});

/** @param {Child} label @param {boolean} checked @param {(checked: boolean) => void} onChange @param {Child} [note] */
export const checkbox = (label, checked, onChange, note) => h('label.check',
    h('input', {type: 'checkbox', checked, onChange: (event) => onChange(event.currentTarget.checked)}),
    h('span', label, note && h('span.hint', note)));

/** @param {string} legend @param {...Child} content */
export const fieldset = (legend, ...content) => h('fieldset', h('legend', legend), ...content);

/**
 * One of a few alternatives, each with what it means.
 * @type {Component<{label: string, value: string, options: [value: string, title: string, meaning: string][],
 *     onChange: (value: string) => void}>}
 */
export const Choice = component(({label, value, options, onChange}) => {
    const name = useId();
    return fieldset(label, h('div.choices', options.map(([option, title, meaning]) => h('label.choice',
        h('input', {type: 'radio', name, checked: option === value, onChange: () => onChange(option)}),
        h('span', h('strong', title), h('span.hint', meaning))))));
});

/** The list with or without an item. @param {string[]} list @param {string} item @param {boolean} included */
export const toggled = (list, item, included) => [...list.filter((other) => other !== item), ...(included ? [item] : [])];
