// The endpoint of a webhook: its fields, a test request and its secret.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {useRisks} from '../consumers/risks.js';
import {endpointFieldsOf, endpointOf, headerRefusal, settingsOf} from '../logic/endpoint.js';
import {counted, duration, sentence, shortened} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {millisOf} from '../logic/retention.js';
import {actionForm, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {closeDialog, openDialog} from '../ui/dialog.js';
import {Field, fieldRow, fieldset} from '../ui/form.js';
import {useGuard} from '../ui/guard.js';
import {component, h} from '../ui/h.js';
import {card, facts, loaded} from '../ui/layout.js';
import {isolated, mono, prose} from '../ui/text.js';
import {ConnectionTest} from './connection-test.js';
import {definitionsOf, sinkFields} from './sink.js';

/** @typedef {import('../logic/endpoint.js').EndpointFields} Fields */

const BASIC = ['url', 'method', 'timeout', 'batch_size', 'concurrency', 'path'];

/**
 * @param {Api.SinkSetting[]} definitions @param {Fields} fields @param {(change: Partial<Fields>) => void} set
 * @param {Api.Webhook} [webhook]
 */
export function endpointFields(definitions, {sink, headers}, set, webhook) {
    const stored = webhook?.headers ?? [];
    // The form of the transform offers every format.
    const [basic, more] = sinkFields(definitions.filter(({name}) => name !== 'headers' && name !== 'format'), sink,
        (changed) => set({sink: changed}), settingsOf(webhook), ({name}) => BASIC.includes(name));
    /** @param {number} index @param {Partial<Fields['headers'][0]>} change */
    const edit = (index, change) => set({headers: headers.map((header, other) => (other === index ? {...header, ...change} : header))});
    return [
        basic,
        fieldset('Secret headers', h('div.stack',
            headers.map(({name, value}, index) => fieldRow(
                Field({label: `Name of header ${index + 1}`, value: name, onInput: (text) => edit(index, {name: text}),
                    placeholder: 'Authorization', refusal: headerRefusal(headers, index)}),
                Field({label: `Value of header ${index + 1}`, type: 'password', value, onInput: (text) => edit(index, {value: text}),
                    placeholder: stored.includes(name) ? 'Unchanged' : '', required: !stored.includes(name)}),
                button({label: 'Delete', about: `header ${index + 1}`, onClick: () => set({headers: headers.toSpliced(index, 1)})}))),
            h('div.actions',
                button({label: 'Add a header', icon: 'plus', small: true,
                    onClick: () => set({headers: [...headers, {name: '', value: ''}]})}),
                h('span.hint', 'Values are stored encrypted, and never shown again.')))),
        more,
    ];
}

/** @param {Api.Action<Api.TestResult>} action */
export const testRequest = (action) => ConnectionTest({action, label: 'Send a test request', describe: ({status, failure, took, body}) => [
    status === null
        ? prose(sentence(failure ?? 'the endpoint did not answer'))
        : `The endpoint answered with the status ${status} after ${duration(took)}.`,
    body && h('pre', isolated(shortened(body, 500))),
]});

/** @type {Component<{webhook: Api.Webhook}>} */
const Edit = component(({webhook}) => {
    const [fields, set] = useForm(endpointFieldsOf(webhook));
    const {accepting, failure} = useRisks(webhook.stream, webhook.accept);
    const guard = useGuard(queries.webhook(webhook.name), webhook);
    return loaded(useQuery(queries.sinkTypes()), (all) => {
        const definitions = definitionsOf(all, 'webhook');
        const changes = endpointOf(definitions, fields, webhook);
        const action = Object.keys(changes).length > 0 ? accepting(actions.updateWebhook(webhook.name, changes, definitions)) : undefined;
        return actionForm({action, failure, guard, label: 'Save', done: (saved) => outcomes.destinationSaved(saved, 'endpoint')},
            endpointFields(definitions, fields, set, webhook));
    });
});

/** @param {string} secret */
export const signingSecret = (secret) => [
    h('p', 'Your endpoint checks the signature of each request with this secret. Copy it now, because it is not shown again.'),
    Code({label: 'Signing secret', text: secret}),
];

/** When the overlaps end that this tab has started. The API does not show an overlap, so only the node refuses during others. */
const overlapEnds = /** @type {Map<string, number>} */ (new Map());

/** @type {Component<{name: string, createdAt: string}>} */
const Rotate = component(({name, createdAt}) => {
    const [overlap, setOverlap] = useState('24h');
    const id = `${name} ${createdAt}`;
    const obstacle = Date.now() < (overlapEnds.get(id) ?? 0) && /[1-9]/.test(overlap)
        ? 'The overlap of the last rotation still runs. Wait for its end, or enter 0s to end both secrets now.' : undefined;
    return actionForm({
        action: actions.rotateSecret(name, overlap), label: 'Rotate the secret', obstacle,
        done(webhook) {
            overlapEnds.set(id, Date.now() + millisOf(overlap));
            return `${webhook.name} has a new secret.`;
        },
        next: ({secret = ''}) => openDialog(`The new secret of ${name}`, signingSecret(secret),
            h('footer.actions', button({label: 'Done', look: 'primary', onClick: closeDialog}))),
    }, Field({label: 'Overlap', value: overlap, onInput: setOverlap, required: true,
        hint: 'For this time requests are signed with both secrets. After it, an endpoint that has only the old one refuses them.'}));
});

/** @param {Api.Webhook} webhook @param {string} createdAt tells it from an earlier one of this name */
export const endpointCard = (webhook, createdAt) => card({title: 'Endpoint', actions: [
    dialogButton({label: 'Rotate the secret', small: true}, `Rotate the secret of ${webhook.name}?`,
        Rotate({name: webhook.name, createdAt})),
    dialogButton({label: 'Edit', about: 'the endpoint', small: true}, `Endpoint of ${webhook.name}`, Edit({webhook})),
]}, facts([
    ['Request', mono(`${webhook.method} ${webhook.url}`)],
    webhook.path ? ['Path', mono(webhook.path)] : undefined,
    ['Timeout', duration(webhook.timeout)],
    ['Secret headers', isolated(webhook.headers?.join(', ') || 'none')],
    ['Pace', `${counted(webhook.batch_size, 'event')} in a request, ${counted(webhook.concurrency, 'request')} at a time`],
]), testRequest(actions.testWebhook(webhook.name)));
