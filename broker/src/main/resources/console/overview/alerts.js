// The alerts of the cluster, each with its fix.
import {useStore} from '../api/hooks.js';
import {href} from '../logic/address.js';
import {count} from '../logic/format.js';
import {TOPICS} from '../logic/manual.js';
import {watched} from '../shell/watch.js';
import {component, h} from '../ui/h.js';
import {card, disclosure} from '../ui/layout.js';
import {badge, manualLink, mono, nameLink, prose, Time} from '../ui/text.js';
import {remedies} from './remedies.js';

const OPEN = 4;

/** @type {Record<Api.Alert['severity'], Status>} */
const SEVERITIES = {
    critical: {tone: 'bad', word: 'Critical'},
    warning: {tone: 'warn', word: 'Warning'},
    info: {tone: 'info', word: 'Note'},
};

/** @param {Api.Alert['subject_kind']} kind @param {string} name */
export function pageOf(kind, name) {
    const segments = {
        cluster: undefined, node: ['cluster'], source: ['sources', name], stream: ['sources'], documents: ['documents', name],
        timer: ['timers', name],
        group: ['consumers', name], webhook: ['destinations', name], sink: ['destinations', name],
    }[kind];
    return segments && href(segments);
}

/** @param {Api.Alert} alert */
function subjectLink({subject, subject_kind: kind}) {
    const address = pageOf(kind, subject);
    return address && [nameLink(address, `${kind} ${subject}`), ' · '];
}

/** @param {Api.Alert[]} alerts */
const list = (alerts) => h('ul.findings', alerts.map((alert) => h('li', {key: `${alert.code} ${alert.subject_kind} ${alert.subject}`},
    badge(SEVERITIES[alert.severity]),
    h('div',
        h('p.summary', prose(alert.summary)),
        h('p.muted', prose(alert.fix)),
        h('p.hint', subjectLink(alert), manualLink(`${TOPICS.runbook}#${alert.code}`, mono(alert.code)),
            ' · since ', Time({at: alert.since})),
        remedies(alert)))));

/** Shows nothing if there are none. @type {Component<{title?: string, about: (alert: Api.Alert) => boolean}>} */
export const Alerts = component(({title = 'Alerts', about}) => {
    const alerts = useStore(watched).alerts?.filter(about) ?? [];
    const more = alerts.slice(OPEN);
    return alerts.length > 0 && card({title},
        list(alerts.slice(0, OPEN)),
        more.length > 0 && disclosure(`Show ${count(more.length)} more`, list(more)));
});
