// Step 3: a consumer group, a webhook or a sink.
import * as actions from '../api/actions.js';
import {useForm, useQuery, useRunner} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {maxDeliveriesField} from '../consumers/dialogs.js';
import {filterFields, FilterTrial, tidy} from '../consumers/filter.js';
import {definitionsOf, sinkFields, sinkTest} from '../consumers/sink.js';
import {TransformFields, TransformTrial} from '../consumers/transform.js';
import {endpointFields, endpointOf, testRequest} from '../consumers/webhook.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {changesOf, titleOf} from '../logic/sinks.js';
import {fieldsOf, transformOf} from '../logic/transform.js';
import {go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {Choice, Field, fieldRow, form, NAME_PATTERN, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, loaded, PageHead, problem} from '../ui/layout.js';
import {issued, stepper} from './steps.js';

const DEFAULTS = {
    name: '', filter: /** @type {Api.Filter} */ ({}), mode: 'changes', ordering: 'none', start: 'latest', delivery: 'pull',
    visibility: '', most: '', url: '', timeout: '', headers: /** @type {{name: string, value: string}[]} */ ([]),
    shape: fieldsOf(), type: 'postgres', sink: /** @type {import('../logic/sinks.js').SinkFields} */ ({}),
};

/** @typedef {typeof DEFAULTS} Fields @typedef {(change: Partial<Fields>) => void} Setter */

/** The order that a group of this kind has by default. @param {string} delivery */
const orderingOf = (delivery) => (delivery === 'sink' ? 'key' : 'none');

/** A copy is only right if the changes of each row arrive in order. @param {string} delivery */
const chosen = (delivery) => (delivery === 'sink' ? {delivery, ordering: orderingOf(delivery)} : {delivery});

/** Existing rows have the action read, so a filter that asks for them has to let it pass. @param {Fields} fields */
function filterOf({filter, start}) {
    const given = tidy(filter);
    return start === 'rows' && given.actions ? {...given, actions: [...new Set([...given.actions, 'read'])]} : given;
}

/**
 * Defaults are left out, so that the command is as short as one that a person would type.
 * @param {string} stream @param {Fields} fields @param {Api.SinkSetting[]} definitions
 */
function actionOf(stream, fields, definitions) {
    const {name, mode, ordering, start, most} = fields;
    const consumer = {
        name: name || 'NAME', stream, filter: filterOf(fields), mode: mode === 'rows' ? mode : undefined,
        ordering: ordering === orderingOf(fields.delivery) ? undefined : ordering, transform: transformOf(fields.shape),
        start: start === 'earliest' ? start : undefined, exclusive_backfill: start === 'rows' || undefined,
        max_deliveries: Number(most) || undefined,
    };
    if (fields.delivery === 'sink') {
        return actions.createSink(consumer, fields.type, changesOf(definitions, fields.sink), definitions);
    }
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

/** @param {string} stream @param {Fields} fields @param {Setter} set */
function shape(stream, fields, set) {
    const transform = transformOf(fields.shape);
    return card({title: 'In which shape'},
        TransformFields({stream, fields: fields.shape, onChange: (changed) => set({shape: changed})}),
        transform && TransformTrial({stream, filter: filterOf(fields), transform}));
}

/** @param {string} stream @param {Fields} fields @param {Setter} set @param {Api.SinkTypes} all */
function destination(stream, {type, sink}, set, all) {
    const definitions = definitionsOf(all, type);
    return [
        Select({label: 'Type of the destination', value: type, onChange: (word) => set({type: word, sink: {}}),
            options: all.types.map(({name}) => [name, titleOf(name)]), hint: all.types.find(({name}) => name === type)?.description}),
        sinkFields(definitions, sink, (changed) => set({sink: changed})),
        sinkTest(actions.testDestination(stream, type, changesOf(definitions, sink), definitions)),
    ];
}

/** @param {string} stream @param {Fields} fields @param {Setter} set @param {Loaded<Api.SinkTypes>} sinkTypes */
const delivery = (stream, fields, set, sinkTypes) => card({title: 'Where they go'},
    Choice({label: 'Delivery', value: fields.delivery, onChange: (value) => set(chosen(value)), options: [
        ['pull', 'Pull', 'Your program asks, with HTTP or any AWS SDK.'],
        ['webhook', 'Webhook', 'Penstock sends signed requests to your URL.'],
        ['sink', 'Sink', 'Penstock writes to Kafka, Postgres or a search engine.'],
    ]}),
    fields.delivery === 'webhook' && [endpointFields(fields, set), testRequest(actions.testEndpoint(endpointOf(fields)))],
    fields.delivery === 'sink' && loaded(sinkTypes, (all) => destination(stream, fields, set, all)),
    fieldRow(
        fields.delivery === 'pull'
            && Field({label: 'Visibility timeout', value: fields.visibility, onInput: (visibility) => set({visibility}),
            placeholder: '30s', hint: 'A message that is not acknowledged in this time comes again.'}),
        maxDeliveriesField(fields.most, (most) => set({most}), fields.delivery === 'sink' ? '10' : undefined)));

/** @type {Component<{stream: string, choice: Child}>} */
const NewConsumer = component(({stream, choice}) => {
    const [fields, set] = useForm(DEFAULTS);
    const {busy, error, run} = useRunner();
    const sinkTypes = useQuery(fields.delivery === 'sink' && queries.sinkTypes());
    const action = actionOf(stream, fields, sinkTypes.data ? definitionsOf(sinkTypes.data, fields.type) : []);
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
        shape(stream, fields, set),
        delivery(stream, fields, set, sinkTypes),
        card({}, equivalent(action), problem(error),
            h('div.actions', adminButton({label: 'Create the group', look: 'primary', icon: 'arrow', busy})))));
});

/** @type {Page} */
export const page = ({route}) => h('div.walk.broad',
    stepper(2),
    PageHead({title: 'Create a consumer group', help: 'groups',
        lead: 'It has its own position in the stream, and gets each event that it selects at least once.'}),
    WithStream({route, view: (stream, choice) => NewConsumer({stream, choice, key: stream})}));
