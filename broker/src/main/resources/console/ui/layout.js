// The parts of which pages are made.
import {useLayoutEffect} from 'preact/hooks';
import {count, sentence} from '../logic/format.js';
import {button} from './button.js';
import {component, h} from './h.js';
import {icon} from './icons.js';
import {helpLink, isolated, prose} from './text.js';

/**
 * `takesFocus` is for a step that replaces the previous one at the same address.
 * @type {Component<{title: string, parent?: [string, string], status?: Child, lead?: Child, actions?: Child, takesFocus?: boolean,
 *     help?: import('../logic/manual.js').Topic}>}
 */
export const PageHead = component(({title, parent, status, lead, actions, takesFocus, help = 'console'}) => {
    useLayoutEffect(() => {
        if (takesFocus) {
            document.querySelector('main')?.focus();
            scrollTo(0, 0);
        }
    }, []);
    useLayoutEffect(() => {
        document.title = `${title} · Penstock`;
    }, [title]);
    return h('header.page-head',
        h('div',
            parent && h('a.parent', {href: parent[1]}, isolated(parent[0])),
            h('div.title', h('h1', isolated(title)), status, helpLink(help)),
            lead && h('p.lead', lead)),
        actions && h('div.actions', actions));
});

/** @param {{title?: string, lead?: Child, actions?: Child, flush?: boolean}} head `flush` is for tables @param {...Child} content */
export const card = ({title, lead, actions, flush}, ...content) => h('section.card',
    title && h('header', h('div', h('h2', isolated(title)), lead && h('p.muted', lead)), actions && h('div.actions', actions)),
    h('div', {class: flush ? 'flush' : 'body'}, ...content));

/**
 * Says what would be here, and how to get it.
 * @param {import('./icons.js').IconName} name
 * @param {string} title
 * @param {Child} text
 * @param {Child} [next]
 */
export const empty = (name, title, text, next) =>
    h('div.empty', h('span.emblem', icon(name)), h('p.heading', title), h('p.muted', text), next);

/** @param {Tone} tone @param {...Child} content */
export const notice = (tone, ...content) =>
    h('div.notice', {class: tone, role: tone === 'bad' ? 'alert' : 'status'}, icon(tone), h('div', ...content));

/** @param {import('../api/http.js').ApiError | undefined} error */
export const problem = (error) => error && notice(error.status === 403 ? 'info' : 'bad',
    error.message.includes('\n') ? h('pre', isolated(error.message)) : prose(sentence(error.message)));

/** @param {string} [text] */
export const working = (text = 'Loading…') => h('p.working', {role: 'status'}, h('span.spinner'), text);

/** The view of data that has arrived, or why there is none. @template T @param {Loaded<T>} state @param {(data: T) => Child} view */
export function loaded({data, error}, view) {
    if (data !== undefined) {
        return view(data);
    }
    return h('div.pending', error && !error.passes ? problem(error) : working(error && `Trying again, because ${error.message}`));
}

/** A row of large figures. @param {([label: string, value: Child, note?: Child] | false)[]} items */
export const figures = (items) => h('dl.figures', items.filter((item) => item !== false)
    .map(([label, value, note]) => h('div', h('dt', label), h('dd', value), note && h('dd.note', note))));

/** Names with their values. @param {([string, Child] | false | undefined)[]} items */
export const facts = (items) => h('dl.facts', items.map((item) => item && h('div', h('dt', item[0]), h('dd', item[1]))));

/** @param {number} share from 0 to 1 @param {string} label @param {Tone} [tone] */
export const meter = (share, label, tone = 'good') =>
    h('progress', {'class': tone, 'max': 1, 'value': Math.min(1, share) || 0, 'aria-label': label});

/**
 * Links between the views of one thing.
 * @param {string} label
 * @param {{title: string, href: string, current: boolean, count?: string}[]} links
 * @param {'tabs' | 'segments'} [look]
 */
export const tabs = (label, links, look = 'tabs') => h('nav', {'class': look, 'aria-label': label},
    links.map(({title, href, current, count: number}) =>
        h('a', {href, 'aria-current': current ? 'page' : undefined}, title, number && h('span.count', number))));

/** @param {string} title @param {...Child} content */
export const disclosure = (title, ...content) => h('details', h('summary', title), h('div.stack', ...content));

/** Offsets jump at a restore, so a larger distance between two is no number of events. */
const MAX_EVENTS = 1e12;

/**
 * How far a long search has come.
 * @param {number} done
 * @param {number} all
 * @param {boolean} stopped
 * @param {(stop: boolean) => void} stop
 */
export const searching = (done, all, stopped, stop) => h('div.searching',
    h('div', stopped ? 'The search is stopped' : 'Searching',
        all < MAX_EVENTS && [`: ${count(done)} of ${count(all)} events`, meter(done / all, 'Searched')]),
    button({label: stopped ? 'Continue' : 'Stop', small: true, onClick: () => stop(!stopped)}));
