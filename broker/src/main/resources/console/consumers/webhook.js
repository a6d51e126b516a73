// The endpoint of a webhook: its fields, a test request, its secret and its attempts.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {endpointFieldsOf, endpointOf} from '../logic/endpoint.js';
import {counted, duration, sentence, shortened} from '../logic/format.js';
import {actionForm, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {closeDialog, openDialog} from '../ui/dialog.js';
import {Field, fieldRow, fieldset, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, facts, loaded} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {isolated, mark, mono, prose, Time} from '../ui/text.js';
import {ConnectionTest} from './connection-test.js';

/** @typedef {import('../logic/endpoint.js').EndpointFields} Fields */

/** @param {Fields} fields @param {(change: Partial<Fields>) => void} set @param {string[]} [stored] names of headers */
export function endpointFields({url, path, method, timeout, batchSize, concurrency, headers}, set, stored = []) {
    /** @param {number} index @param {Partial<Fields['headers'][0]>} change */
    const edit = (index, change) => set({headers: headers.map((header, other) => (other === index ? {...header, ...change} : header))});
    return [
        Field({label: 'URL', value: url, onInput: (text) => set({url: text}), required: true, code: true,
            placeholder: 'https://example.com/hook'}),
        fieldRow(
            Select({label: 'Method', value: method, onChange: (word) => set({method: word}), options: [['POST', 'POST'], ['PUT', 'PUT']]}),
            Field({label: 'Path', value: path, onInput: (text) => set({path: text}), code: true, placeholder: 'None',
                hint: ['It follows the URL: ', mono('/orders'), ', or an expression such as ', mono('\'/orders/\' + record.id'), '.']})),
        fieldRow(
            Field({label: 'Timeout', value: timeout, onInput: (text) => set({timeout: text}), placeholder: '15s',
                hint: 'A request that takes longer is repeated.'}),
            Field({label: 'Batch size', value: batchSize, onInput: (text) => set({batchSize: text}), placeholder: '1', pattern: '\\d{1,9}',
                hint: 'Up to 100 events in a request. Above 1 they come as an array.'}),
            Field({label: 'Concurrency', value: concurrency, onInput: (text) => set({concurrency: text}), placeholder: '16',
                pattern: '\\d{1,9}', hint: 'Up to 256 requests at a time.'})),
        fieldset('Secret headers', h('div.stack',
            headers.map(({name, value}, index) => fieldRow(
                Field({label: `Name of header ${index + 1}`, value: name, onInput: (text) => edit(index, {name: text}),
                    placeholder: 'Authorization'}),
                Field({label: `Value of header ${index + 1}`, type: 'password', value, onInput: (text) => edit(index, {value: text}),
                    placeholder: stored.includes(name) ? 'Unchanged' : ''}),
                button({label: 'Delete', about: `header ${index + 1}`, onClick: () => set({headers: headers.toSpliced(index, 1)})}))),
            h('div.actions',
                button({label: 'Add a header', icon: 'plus', small: true,
                    onClick: () => set({headers: [...headers, {name: '', value: ''}]})}),
                h('span.hint', 'Values are stored encrypted, and never shown again.')))),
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
    const action = actions.updateWebhook(webhook.name, endpointOf(fields, webhook));
    return actionForm({action, label: 'Save', done: () => 'The endpoint is saved.'}, endpointFields(fields, set, webhook.headers));
});

/** @param {string} secret */
export const signingSecret = (secret) => [
    h('p', 'Your endpoint checks the signature of each request with this secret. Copy it now, because it is not shown again.'),
    Code({label: 'Signing secret', text: secret}),
];

/** @type {Component<{name: string}>} */
const Rotate = component(({name}) => {
    const [overlap, setOverlap] = useState('24h');
    return actionForm({
        action: actions.rotateSecret(name, overlap), label: 'Rotate the secret', done: () => `${name} has a new secret.`,
        next: ({secret = ''}) => openDialog(`The new secret of ${name}`, signingSecret(secret),
            h('footer.actions', button({label: 'Done', look: 'primary', onClick: closeDialog}))),
    }, Field({label: 'Overlap', value: overlap, onInput: setOverlap, required: true,
        hint: 'For this time requests are signed with both secrets. After it, an endpoint that has only the old one refuses them.'}));
});

/** @param {Api.Webhook} webhook */
export const endpointCard = (webhook) => card({title: 'Endpoint', actions: [
    dialogButton({label: 'Rotate the secret', small: true}, `Rotate the secret of ${webhook.name}?`, Rotate({name: webhook.name})),
    dialogButton({label: 'Edit', about: 'the endpoint', small: true}, `Endpoint of ${webhook.name}`, Edit({webhook})),
]}, facts([
    ['Request', mono(`${webhook.method} ${webhook.url}`)],
    webhook.path ? ['Path', mono(webhook.path)] : undefined,
    ['Timeout', duration(webhook.timeout)],
    ['Secret headers', isolated(webhook.headers?.join(', ') || 'none')],
    ['Pace', `${counted(webhook.batch_size, 'event')} in a request, ${counted(webhook.concurrency, 'request')} at a time`],
]), testRequest(actions.testWebhook(webhook.name)));

/** @type {Component<{group: Api.Group}>} */
export const Attempts = component(({group}) => {
    const state = useQuery(queries.attempts(group.name), {everyMillis: 3000});
    return card({flush: true}, loaded(state, ({attempts}) => (attempts.length === 0
        ? empty('arrow', 'The leader has sent no request yet', 'Its last 200 requests to the endpoint appear here, with their responses.')
        : table('Attempts', attempts, (attempt) => `${attempt.at} ${attempt.events[0]}`, [
            {title: 'Sent', cell: (attempt) => Time({at: attempt.at})},
            {title: 'Outcome', cell: ({failed, status}) =>
                mark({tone: failed > 0 ? 'bad' : 'good', word: `${failed > 0 ? 'Failed' : 'Accepted'}${status ? `, ${status}` : ''}`})},
            {title: 'Events', cell: ({events}) =>
                h('a', {href: href(['events', group.stream, events[0] ?? ''])}, counted(events.length, 'event'))},
            {title: 'Delivery', kind: 'number', cell: (attempt) => attempt.delivery_count},
            {title: 'Took', kind: 'number', cell: (attempt) => duration(attempt.took)},
            {title: 'Response', kind: 'wide', cell: ({failure, body}) => mono(shortened(failure ?? body ?? '', 200))},
        ]))));
});
