// The figures, charts and settings of one group.
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {can, filterText, ifCounted, oldestAge, showsDeadLetters, waiting} from '../logic/consumers.js';
import {count, counted, duration, offset, seconds, UNKNOWN} from '../logic/format.js';
import {allows} from '../logic/scopes.js';
import {transformText} from '../logic/transform.js';
import {ageChart, backlogChart, latencyChart, throughputChart, useStats} from '../overview/charts.js';
import {component, h} from '../ui/h.js';
import {card, facts, figures} from '../ui/layout.js';
import {rangeOf} from '../ui/range.js';
import {isolated, mono, muted, nameLink, Time} from '../ui/text.js';

/** Only the present leader knows, so "never" cannot be told. @param {Api.Group} group */
export function lastAsked({activity, delivery}) {
    if (!activity || delivery !== 'pull') {
        return UNKNOWN;
    }
    if (activity.waiting_receives > 0) {
        return 'now';
    }
    return activity.last_receive_at ? Time({at: activity.last_receive_at, ago: true}) : muted('not lately');
}

/** @param {Api.Group} group */
function askedNote({activity}) {
    if (activity?.waiting_receives) {
        return `${counted(activity.waiting_receives, 'receive')} waiting`;
    }
    return activity?.last_receive_at === null && ['not since ', Time({at: activity.since})];
}

/** @param {Api.Group} group */
function waitingNote({activity, parked}) {
    if (activity?.limited_by) {
        return `held back by the ${activity.limited_by === 'max_rate' ? 'rate' : 'limit in flight'}`;
    }
    return Boolean(parked) && `${counted(parked ?? 0, 'key')} blocked`;
}

/** @param {Api.Group} group @returns {Parameters<typeof facts>[0]} */
const limitFacts = ({backoff, max_backoff: longest = '3600s', max_rate: rate, max_in_flight: inFlight}) => [
    backoff !== undefined && ['Backoff', `${duration(backoff)}, doubling up to ${duration(longest)}`],
    rate !== undefined && ['Rate', `at most ${rate} a second`],
    inFlight !== undefined && ['Limit in flight', counted(inFlight, 'message')],
];

/** @param {Api.Group} group */
export const groupFigures = (group) => figures([
    can(group, 'lease')
        ? ['Waiting', count(ifCounted(group, waiting(group))), waitingNote(group)]
        : ['Not written yet', count(ifCounted(group, (waiting(group) ?? 0) + (group.in_flight ?? 0) + (group.delayed ?? 0)))],
    can(group, 'lease') && ['In flight', count(group.in_flight)],
    can(group, 'lease') && ['Delayed', count(group.delayed)],
    showsDeadLetters(group) && ['Dead letters', count(group.dead_letters)],
    ['Oldest message', oldestAge(group) === 0 ? 'none' : seconds(oldestAge(group))],
    group.delivery === 'pull' && ['Last asked', lastAsked(group), askedNote(group)],
]);

/** @type {Component<{route: Route, group: Api.Group}>} */
export const Charts = component(({route, group}) => {
    const mayLook = allows(me().scopes, 'monitor');
    const stats = useStats(mayLook && queries.stats(rangeOf(route), group.name));
    return mayLook && h('div.columns', backlogChart(stats), throughputChart(stats, 'delivered'), ageChart(stats), latencyChart(stats));
});

/** @param {Api.Group} group @param {Child} actions */
export function settingsCard(group, actions) {
    const {stream, filter, max_deliveries: most, dead_letter_group: sink} = group;
    const events = href(['events'], {stream, tables: filter.tables?.join(','), actions: filter.actions?.join(','), where: filter.where});
    return card({title: 'Settings', actions}, facts([
        ['Stream', isolated(stream)],
        can(group, 'filter') && ['Filter',
            [isolated(filterText(filter)), group.withheld?.includes('where') && ', and an expression that is withheld',
            h('span.hint', h('a', {href: events}, 'See the events that it selects'))]],
        group.transform ? ['Transform', isolated(transformText(group.transform))] : undefined,
        can(group, 'rows') && ['Gets', group.mode === 'rows' ? 'the newest version of each row, and no deletes' : 'every change'],
        group.accept?.length ? ['Accepted limitations', group.accept.join(', ')] : false,
        group.remove_unmatched !== undefined && ['Rows that stop matching', group.remove_unmatched ? 'are deleted' : 'stay'],
        group.hide_unmatched !== undefined && ['Old values of rows that begin to match', group.hide_unmatched ? 'are hidden' : 'are shown'],
        ['Order', group.ordering === 'key' ? `in order for each ${group.queue ? 'message group' : 'row'}` : 'any order'],
        group.delivery === 'pull' && ['Visibility timeout', duration(group.visibility_timeout)],
        group.delay !== undefined && ['Delay', duration(group.delay)],
        can(group, 'dead_letters')
            && ['After failures', most > 0 ? `a dead letter after delivery ${count(most)}` : 'retried without a limit'],
        ...limitFacts(group),
        sink !== undefined && ['Dead letters go to', nameLink(href(['consumers', sink]), sink)],
        group.until !== undefined && ['Ends', `before offset ${offset(group.until)}`],
        ['Retention',
            `keeps what this group has not acknowledged${group.retention === 'hold' ? '' : ', unless the stream limits time or size'}`],
        Boolean(group.lost_at_most) && ['Lost to retention', `at most ${counted(group.lost_at_most ?? 0, 'message')}`],
        group.delivery === 'pull' && group.sqs_queue !== undefined && ['SQS queue', mono(group.sqs_queue)],
        ['Created', Time({at: group.created_at})],
    ]));
}
