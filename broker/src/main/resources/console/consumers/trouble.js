// Everything that the cluster knows to be wrong with a group, its destination or its source.
import {useQuery, useStore} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {isAbout} from '../logic/consumers.js';
import {sentence, shortened} from '../logic/format.js';
import {Alerts} from '../overview/alerts.js';
import {watched} from '../shell/watch.js';
import {warningsOf} from '../sources/old-values.js';
import {component, h} from '../ui/h.js';
import {notice} from '../ui/layout.js';
import {isolated, prose, Time} from '../ui/text.js';

/** @typedef {Api.Webhook | Api.Sink | undefined} Destination */

const EVERY = {everyMillis: 3000};

/** @param {Api.Group | undefined} group @returns {Destination} */
export function useDestination(group) {
    const webhook = useQuery(group?.delivery === 'webhook' && queries.webhook(group.name), EVERY).data;
    const sink = useQuery(group?.delivery === 'sink' && queries.sink(group.name), EVERY).data;
    return webhook ?? sink;
}

/** @param {Api.Attempt} attempt */
const failedRequest = ({at, status, failure, body}) => notice('bad',
    h('strong', 'The last request failed ', Time({at, ago: true}), '. '),
    prose(sentence(failure ?? (status ? `the endpoint answered with the status ${status}` : 'the endpoint did not answer'))),
    body && h('pre', isolated(shortened(body, 300))));

/** @type {Component<{group: Api.Group, destination: Destination}>} */
export const Trouble = component(({group, destination}) => {
    const last = useQuery(group.delivery === 'webhook' && queries.attempts(group), EVERY).data?.attempts[0];
    const faults = new Set([destination?.reason, destination && 'failure' in destination && destination.failure]);
    const alerts = useStore(watched).alerts?.filter((alert) => isAbout(group, alert)) ?? [];
    const isInAlert = (/** @type {string} */ fault) => alerts.some(({summary}) => summary.includes(fault));
    return [
        [...faults].map((fault) => fault && !isInAlert(fault) && notice('bad', prose(sentence(fault)))),
        last && last.failed > 0 && failedRequest(last),
        Alerts({about: (alert) => isAbout(group, alert) || (alert.subject === group.stream && /^(source|backfill)_/.test(alert.code))}),
        warningsOf(group.stream, group, destination),
    ];
});
