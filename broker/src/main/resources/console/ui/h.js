// The two typed ways to make markup. Text is always text: nothing here parses HTML.
import {h as create, isValidElement} from 'preact';

/**
 * An element, as `h('a.button.primary', {href}, 'Text')`. The attributes can be left out.
 * @template {keyof import('preact').JSX.IntrinsicElements} Tag
 * @param {Tag | `${Tag}.${string}`} selector the tag, and its classes after dots
 * @param {NoInfer<import('preact').JSX.IntrinsicElements[Tag] | Child>} [first]
 * @param {...Child} children
 * @returns {Child}
 */
export function h(selector, first, ...children) {
    const [tag = '', ...classes] = selector.split('.');
    const hasAttributes = typeof first === 'object' && first !== null && !Array.isArray(first) && !isValidElement(first);
    const attributes = /** @type {{class?: string}} */ (hasAttributes ? first : {});
    const names = [...classes, attributes.class].filter(Boolean).join(' ');
    return create(tag, {...attributes, class: names || undefined},
        ...(hasAttributes ? children : [/** @type {Child} */ (first), ...children]));
}

/**
 * Makes a view that may use hooks, and has a name with a capital. Views without state are plain functions.
 * @template P
 * @param {(props: P & {children?: Child}) => Child} view
 * @returns {Component<P>}
 */
export const component = (view) => (props, ...children) =>
    create(/** @type {import('preact').FunctionComponent<P>} */ (view), props, ...children);
