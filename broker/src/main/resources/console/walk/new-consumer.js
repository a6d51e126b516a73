// Step 3: a consumer group or a webhook.
import * as actions from '../api/actions.js';
import {useForm, useRunner} from '../api/hooks.js';
import {send} from '../api/http.js';
import {maxDeliveriesField} from '../consumers/dialogs.js';
import {filterFields, FilterTrial, tidy} from '../consumers/filter.js';
import {endpointFields, endpointOf, TestRequest} from '../consumers/webhook.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {Choice, Field, fieldRow, form, NAME_PATTERN} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, PageHead, problem} from '../ui/layout.js';
import {issued, stepper} from './steps.js';

const DEFAULTS = {
    name: '', filter: /** @type {Api.Filter} */ ({}), mode: 'changes', ordering: 'none', start: 'latest', delivery: 'pull',
    visibility: '', most: '', url: '', timeout: '', headers: /** @type {{name: string, value: string}[]} */ ([]),
};

/** @typedef {typeof DEFAULTS} Fields @typedef {(change: Partial<Fields>) => void} Setter */

/** Existing rows have the action read, so a filter that asks for them has to let it pass. @param {Fields} fields */
function filterOf({filter, start}) {
    const chosen = tidy(filter);
    return start === 'rows' && chosen.actions ? {...chosen, actions: [...new Set([...chosen.actions, 'read'])]} : chosen;
}

/** Defaults are left out, so that the command is as short as one that a person would type. @param {string} stream @param {Fields} fields */
function actionOf(stream, fields) {
    const {name, mode, ordering, start, most} = fields;
    const consumer = {
        name: name || 'NAME', stream, filter: filterOf(fields), mode: mode === 'rows' ? mode : undefined,
        ordering: ordering === 'key' ? ordering : undefined,
        start: start === 'earliest' ? start : undefined, exclusive_backfill: start === 'rows' || undefined,
        max_deliveries: Number(most) || undefined,
    };
    return fields.delivery === 'webhook'
        ? actions.createWebhook(consumer, endpointOf(fields))
        : actions.createGroup({...consumer, visibility_timeout: fields.visibility || undefined});
}

/** @param {Fields} fields @param {Setter} set */
const behaviour = ({mode, ordering, start}, set) => card({title: 'How it gets them'},
    Choice({label: 'Begin with', value: start, onChange: (value) => set({start: value}), options: [
        ['latest', 'New changes', 'Only what happens from now on.'],
        ['rows', 'Existing rows', 'Each row of its tables, and then new changes.'],
        ['earliest', 'Stored events', 'All that the stream has kept.'],
    ]}),
    Choice({label: 'If a row changes several times', value: mode, onChange: (value) => set({mode: value}), options: [
        ['changes', 'Every change', 'For audits, mails and workflows.'],
        ['rows', 'The newest version', 'Skips older versions that still wait. For caches and indexes.'],
    ]}),
    Choice({label: 'Order', value: ordering, onChange: (value) => set({ordering: value}), options: [
        ['none', 'Any order', 'A failing message holds up no other.'],
        ['key', 'In order for each row', 'A change waits until the earlier ones of its row are acknowledged.'],
    ]}));

/** @param {Fields} fields @param {Setter} set */
const delivery = (fields, set) => card({title: 'Where they go'},
    Choice({label: 'Delivery', value: fields.delivery, onChange: (value) => set({delivery: value}), options: [
        ['pull', 'Pull', 'Your program asks, with HTTP or any AWS SDK.'],
        ['webhook', 'Webhook', 'Penstock sends signed requests to your URL.'],
    ]}),
    fields.delivery === 'webhook' && [endpointFields(fields, set), TestRequest({action: actions.testEndpoint(endpointOf(fields))})],
    fieldRow(
        fields.delivery === 'pull'
            && Field({label: 'Visibility timeout', value: fields.visibility, onInput: (visibility) => set({visibility}),
            placeholder: '30s', hint: 'A message that is not acknowledged in this time comes again.'}),
        maxDeliveriesField(fields.most, (most) => set({most}))));

/** @type {Component<{stream: string, choice: Child}>} */
const NewConsumer = component(({stream, choice}) => {
    const [fields, set] = useForm(DEFAULTS);
    const {busy, error, run} = useRunner();
    const action = actionOf(stream, fields);
    async function create() {
        const {secret} = await send(action);
        issued.set({consumer: fields.name, secret});
        announce(action, `${fields.name} is created.`);
        go(href(['try', fields.name]));
    }
    return form(() => run(create), h('div.with-aside',
        card({title: 'What it gets'},
            fieldRow(Field({label: 'Name', value: fields.name, onInput: (name) => set({name}), required: true, pattern: NAME_PATTERN,
                placeholder: 'billing', hint: 'Letters, digits, - and _.'}), choice),
            filterFields(stream, fields.filter, (filter) => set({filter}))),
        h('aside', {'aria-label': 'Trial of the filter'}, h('div.sticky',
            card({title: 'Your filter on real events'}, FilterTrial({stream, filter: filterOf(fields)})))),
        behaviour(fields, set),
        delivery(fields, set),
        card({}, equivalent(action), problem(error),
            h('div.actions', adminButton({label: 'Create the consumer', look: 'primary', icon: 'arrow', busy})))));
});

/** @type {Page} */
export const page = ({route}) => h('div.walk.broad',
    stepper(2),
    PageHead({title: 'Create a consumer',
        lead: 'It has its own position in the stream, and gets each event that it selects at least once.'}),
    WithStream({route, view: (stream, choice) => NewConsumer({stream, choice, key: stream})}));
