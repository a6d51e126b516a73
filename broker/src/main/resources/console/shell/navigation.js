import {useEffect, useState} from 'preact/hooks';
import {useStore} from '../api/hooks.js';
import {me, signOut} from '../api/session.js';
import {TOPICS} from '../logic/manual.js';
import {Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {icon} from '../ui/icons.js';
import {prefer, preferences} from '../ui/preferences.js';
import {isolated, manualLink, unseen} from '../ui/text.js';
import {watched} from './watch.js';

/** @typedef {[title: string, icon: import('../ui/icons.js').IconName, firstSegments: string[]]} Section */

/** @type {Section} */
const OVERVIEW = ['Overview', 'overview', ['']];

/** @type {Record<string, Section[]>} by heading */
const SECTIONS = {
    Capture: [
        ['Sources', 'source', ['sources', 'connect']],
        ['Documents', 'document', ['documents', 'new-documents']],
        ['Timers', 'timer', ['timers', 'new-timer']],
    ],
    Deliver: [
        ['Groups', 'consumer', ['consumers', 'new-consumer', 'new-queue', 'try']],
        ['Destinations', 'arrow', ['destinations', 'new-destination']],
    ],
    Inspect: [
        ['Events', 'events', ['events']],
        ['Row history', 'history', ['history']],
        ['Table history', 'table', ['tables']],
    ],
    Operate: [
        ['Cluster', 'cluster', ['cluster']],
        ['Backups', 'backup', ['backups']],
        ['Keys', 'key', ['keys']],
        ['Audit', 'audit', ['audit']],
    ],
};

/** @param {Route} route @param {Section} section @param {Child} [badge] */
const entry = (route, [title, name, segments], badge) =>
    h('a', {'href': `#/${segments[0]}`, 'aria-current': segments.includes(route.segments[0] ?? '') ? 'page' : undefined},
        icon(name), title, badge);

export const brand = () => h('a.brand', {href: '#/'}, h('img', {src: 'icon.svg', alt: '', width: 28, height: 28}), 'Penstock');

/** @type {Component<{}>} */
const Settings = component(() => {
    const {theme, utc} = useStore(preferences);
    return h('div.settings',
        Select({label: 'Theme', value: theme, options: [['system', 'System'], ['light', 'Light'], ['dark', 'Dark']],
            onChange: (value) => prefer({theme: value})}),
        Select({label: 'Times', value: utc ? 'utc' : 'local', options: [['local', 'Local'], ['utc', 'UTC']],
            onChange: (value) => prefer({utc: value === 'utc'})}),
        h('div.account',
            h('span', {title: me().scopes.join(', ')}, icon('key'), isolated(me().id)),
            h('button.link', {type: 'button', onClick: () => signOut()}, 'Sign out')));
});

/** @type {Component<{route: Route}>} */
export const Navigation = component(({route}) => {
    const [open, setOpen] = useState(false);
    useEffect(() => setOpen(false), [route]);
    const problems = useStore(watched).alerts?.filter((alert) => alert.severity !== 'info').length ?? 0;
    return h('header.sidebar', {class: open ? 'open' : undefined},
        brand(),
        h('button.menu', {'type': 'button', 'aria-expanded': open, 'onClick': () => setOpen(!open)}, icon('menu'), 'Menu'),
        h('nav', {'aria-label': 'Sections'},
            entry(route, OVERVIEW, problems > 0 && h('span.count', problems, unseen(' alerts'))),
            manualLink(TOPICS.contents, icon('help'), 'Manual'),
            Object.entries(SECTIONS).map(([heading, sections]) => h('div', {'role': 'group', 'aria-label': heading},
                h('p', {'aria-hidden': true}, heading), sections.map((section) => entry(route, section))))),
        Settings({}));
});
