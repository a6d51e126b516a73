// Text, above all that of other people.
import {useStore} from '../api/hooks.js';
import {clock, relative, timestamp, UNKNOWN} from '../logic/format.js';
import {manualHref, splitAtPlaces, TOPICS} from '../logic/manual.js';
import {component, h} from './h.js';
import {icon} from './icons.js';
import {preferences} from './preferences.js';

/** Characters that change the direction of the text after them. */
const DIRECTION_CONTROL = /([\u202a-\u202e\u2066-\u2069])/;

/** A name or a value. It cannot reorder the text around it, and its invisible controls of direction are marked. @param {string} text */
export const isolated = (text) => h('bdi', text.split(DIRECTION_CONTROL).map((part, index) =>
    (index % 2 === 0 ? part : h('bdi.control', {title: `U+${part.charCodeAt(0).toString(16).toUpperCase()}`}, part))));

/** @param {string} text */
export const mono = (text) => h('code', isolated(text));

/** It opens in another tab, so that a form keeps its fields. @param {string} place @param {...Child} content */
export const manualLink = (place, ...content) => h('a', {href: manualHref(place), target: '_blank'}, ...content);

/** @param {import('../logic/manual.js').Topic} topic @param {string} [label] */
export const helpLink = (topic, label = 'Help') => h('span.help', manualLink(TOPICS[topic], icon('help'), label));

/** @param {string} text */
const linked = (text) => splitAtPlaces(text).map((part, index) => (index % 2 === 0 ? isolated(part) : manualLink(part, `docs/${part}`)));

/** A message of the server, in which commands stand in backticks. @param {string} text */
export const prose = (text) =>
    h('span.prose', text.split(/`([^`]*)`/).map((part, index) => (index % 2 === 0 ? linked(part) : mono(part))));

/** @param {string} href @param {string} name */
export const nameLink = (href, name) => h('a.name', {href}, isolated(name));

/** @param {Status} status */
export const badge = ({tone, word}) => h('span.badge', {class: tone}, icon(tone), word);

/** The lighter form of a badge, for lists. @param {Status} status */
export const mark = ({tone, word}) => h('span.mark', {class: tone}, icon(tone), word);

/** @param {...Child} content */
export const muted = (...content) => h('span.muted', ...content);

/** Words that only a screen reader shows. @param {string} text */
export const unseen = (text) => h('span.unseen', text);

/** @type {Component<{at: string | null | undefined, ago?: boolean}>} */
export const Time = component(({at, ago}) => {
    const {utc} = useStore(preferences);
    if (!at) {
        return UNKNOWN;
    }
    const title = timestamp(at, utc) + (utc ? ' UTC' : '');
    return h('time', {dateTime: at, title}, ago ? relative(at, Date.now()) : clock(at, utc, Date.now()));
});

/** The key of a table, which wraps between its columns. @param {string[]} columns */
export const keyColumns = (columns) => (columns.length === 0 ? muted('none') : columns.map((column, index) =>
    [h('code.key-column', isolated(column), index < columns.length - 1 && ','), ' ']));
