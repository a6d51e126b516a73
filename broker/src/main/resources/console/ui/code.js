// Code and commands to copy.
import {useRef, useState} from 'preact/hooks';
import {base} from '../api/session.js';
import {commandLine, curl} from '../logic/shell.js';
import {button} from './button.js';
import {component, h} from './h.js';
import {isolated} from './text.js';

/** A page without HTTPS has no clipboard of its own, except on localhost. @param {string} text @param {HTMLElement | null} shown */
async function copy(text, shown) {
    try {
        await navigator.clipboard.writeText(text);
        return true;
    } catch {
        if (shown) {
            getSelection()?.selectAllChildren(shown);
        }
        return document.execCommand('copy');
    }
}

/** @type {Component<{text: string, label: string, head?: Child}>} */
export const Code = component(({text, label, head}) => {
    const shown = useRef(/** @type {HTMLPreElement | null} */ (null));
    const [copied, setCopied] = useState('');
    const onClick = async () => setCopied(await copy(text, shown.current) ? text : '');
    const isCopied = copied === text;
    return h('div.code',
        h('div.code-head', head ?? h('span', label),
            button({label: isCopied ? 'Copied' : 'Copy', about: label, icon: isCopied ? 'check' : 'copy', small: true, onClick})),
        h('pre', {ref: shown, tabIndex: 0}, isolated(text)));
});

/**
 * Several texts, of which a person picks one.
 * @type {Component<{label: string, texts: Record<string, string>}>}
 */
export const CodeChoice = component(({label, texts}) => {
    const [chosen, setChosen] = useState(Object.keys(texts)[0] ?? '');
    const head = h('div.switch', {'role': 'group', 'aria-label': label}, Object.keys(texts).map((name) =>
        h('button', {'type': 'button', 'aria-pressed': name === chosen, 'onClick': () => setChosen(name)}, name)));
    return Code({text: texts[chosen] ?? '', label, head});
});

/** How to do the same without the console. @param {Pick<Api.Action<unknown>, 'path' | 'command'> & Partial<Api.Action<unknown>>} action */
export const equivalent = (action) => CodeChoice({
    label: 'the equivalent command',
    texts: {'Command line': commandLine(action.command, action.program), 'curl': curl({method: 'GET', ...action}, base)},
});
