// Step 3: a consumer group, a webhook or a sink.
import * as actions from '../api/actions.js';
import {useForm, useQuery, useRunner} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {maxDeliveriesField, removalField} from '../consumers/dialogs.js';
import {filterFields, FilterTrial, tidy} from '../consumers/filter.js';
import {definitionsOf, sinkFields, sinkTest} from '../consumers/sink.js';
import {TransformFields, TransformTrial} from '../consumers/transform.js';
import {endpointFields, testRequest} from '../consumers/webhook.js';
import {useTables, WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {selectedTables} from '../logic/conditions.js';
import {endpointFieldsOf, endpointOf} from '../logic/endpoint.js';
import {topicOf} from '../logic/manual.js';
import {changesOf, titleOf} from '../logic/sinks.js';
import {fieldsOf, transformOf} from '../logic/transform.js';
import {go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {button} from '../ui/button.js';
import {equivalent} from '../ui/code.js';
import {checkbox, Choice, Field, fieldRow, form, NAME_PATTERN, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, loaded, PageHead, problem} from '../ui/layout.js';
import {helpLink} from '../ui/text.js';
import {issued, stepper} from './steps.js';

const DEFAULTS = {
    name: '', filter: /** @type {Api.Filter} */ ({}), mode: 'changes', ordering: 'none', start: 'latest', delivery: 'pull',
    visibility: '', most: '', removes: '', wantsOldValues: false, ...endpointFieldsOf(),
    shape: fieldsOf(), type: 'postgres',
};

/** @typedef {typeof DEFAULTS} Fields @typedef {(change: Partial<Fields>) => void} Setter */

/** The order that a group of this kind has by default. @param {string} delivery */
const orderingOf = (delivery) => (delivery === 'sink' ? 'key' : 'none');

/** A copy is only right if the changes of each row arrive in order. @param {string} delivery */
const chosen = (delivery) => ({delivery, sink: {}, ...(delivery === 'sink' && {ordering: orderingOf(delivery)})});

/** The client of Prisma Pulse gets every new change as it is, so the other fields do not apply. @param {Fields} fields */
const applicable = (fields) => (fields.delivery === 'pulse'
    ? {...DEFAULTS, delivery: 'pulse', name: fields.name, filter: fields.filter, wantsOldValues: fields.wantsOldValues}
    : fields);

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
        ordering: ordering === orderingOf(fields.delivery) && mode !== 'rows' ? undefined : ordering, transform: transformOf(fields.shape),
        start: start === 'earliest' ? start : undefined, exclusive_backfill: start === 'rows' || undefined,
        max_deliveries: Number(most) || undefined, remove_unmatched: fields.removes === '' ? undefined : fields.removes === 'true',
    };
    if (fields.delivery === 'sink') {
        return actions.createSink(consumer, fields.type, changesOf(definitions, fields.sink), definitions);
    }
    return fields.delivery === 'webhook'
        ? actions.createWebhook(consumer, endpointOf(definitions, fields), definitions)
        : actions.createGroup({...consumer, visibility_timeout: fields.visibility || undefined,
            delivery: fields.delivery === 'pulse' ? 'pulse' : undefined});
}

/** @param {Fields} fields @param {Setter} set */
const behaviour = ({mode, ordering, start}, set) => card({title: 'How it gets them'},
    Choice({label: 'Begin with', value: start, onChange: (value) => set({start: value}), options: [
        ['latest', 'New changes', 'Only what happens from now on.'],
        ['rows', 'Existing rows', 'Each row of its tables, and then new changes.'],
        ['earliest', 'Stored events', 'All that the stream has kept.'],
    ]}),
    Choice({label: 'If a row changes several times', value: mode, options: [
        ['changes', 'Every change', 'For audits, mails and workflows.'],
        ['rows', 'The newest version', 'Skips older versions that still wait. It gets no deletes and no truncates.'],
    ], onChange: (value) => set({mode: value, ordering: value === 'rows' ? 'key' : ordering})}),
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
function destination(stream, fields, set, all) {
    const {type, sink} = fields;
    const definitions = definitionsOf(all, type);
    return [
        Select({label: 'Type of the destination', value: type, onChange: (word) => set({type: word, sink: {}}),
            options: all.types.filter(({name}) => name !== 'webhook').map(({name}) => [name, titleOf(name)]),
            hint: all.types.find(({name}) => name === type)?.description}),
        sinkFields(definitions, sink, (changed) => set({sink: changed})),
        sinkTest(actions.testDestination(actionOf(stream, fields, definitions)),
            button({label: 'Set skip_triggers', small: true, onClick: () => set({sink: {...sink, skip_triggers: 'true'}})})),
    ];
}

/** @param {Api.SinkSetting[]} definitions @param {Fields} fields @param {Setter} set */
const endpoint = (definitions, fields, set) =>
    [endpointFields(definitions, fields, set), testRequest(actions.testEndpoint(endpointOf(definitions, fields), definitions))];

/** @param {string} stream @param {Fields} fields @param {Setter} set @param {Loaded<Api.SinkTypes>} sinkTypes */
const delivery = (stream, fields, set, sinkTypes) => card({title: 'Where they go', actions: helpLink(topicOf(fields))},
    Choice({label: 'Delivery', value: fields.delivery, onChange: (value) => set(chosen(value)), options: [
        ['pull', 'Pull', 'Your program asks, with HTTP or any AWS SDK.'],
        ['webhook', 'Webhook', 'Penstock sends signed requests to your URL.'],
        ['sink', 'Sink', 'Penstock writes to Postgres, a search engine, a cache, Kafka or another queue.'],
        ['pulse', 'Prisma Pulse', 'Your Prisma Client streams the changes of one table.'],
    ]}),
    fields.delivery === 'webhook' && loaded(sinkTypes, (all) => endpoint(definitionsOf(all, 'webhook'), fields, set)),
    fields.delivery === 'sink' && loaded(sinkTypes, (all) => destination(stream, fields, set, all)),
    fields.delivery !== 'pulse' && fieldRow(
        fields.delivery === 'pull'
            && Field({label: 'Visibility timeout', value: fields.visibility, onInput: (visibility) => set({visibility}),
            placeholder: '30s', hint: 'A message that is not acknowledged in this time comes again.'}),
        maxDeliveriesField(fields.most, (most) => set({most}))));

/** @type {Component<{stream: string, choice: Child, table?: string}>} */
const NewConsumer = component(({stream, choice, table: wanted}) => {
    const [typed, set] = useForm(/** @type {Fields} */ (wanted ? {...DEFAULTS, filter: {tables: [wanted]}, start: 'rows'} : DEFAULTS));
    const fields = applicable(typed);
    const published = useTables(stream) ?? [];
    const selected = selectedTables(published, fields.filter.tables);
    const lacking = selected.filter((table) => table.replica_identity !== 'full').map(({name}) => name);
    const isPulse = fields.delivery === 'pulse';
    const {busy, error, run} = useRunner();
    const sinkTypes = useQuery(['sink', 'webhook'].includes(fields.delivery) && queries.sinkTypes());
    const type = fields.delivery === 'webhook' ? 'webhook' : fields.type;
    const action = actionOf(stream, fields, sinkTypes.data ? definitionsOf(sinkTypes.data, type) : []);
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
            filterFields(stream, published, fields.filter, (filter) => set({filter})),
            !isPulse && removalField(fields, fields.delivery === 'sink', (removes) => set({removes})),
            checkbox('It needs old values', fields.wantsOldValues, (wantsOldValues) => set({wantsOldValues}),
                selected.length > 0 && lacking.length === 0 ? 'The updates and deletes of these tables have them.'
                    : 'Without them, an update does not say what has changed, and a delete has only the key.')),
        h('aside', {'aria-label': 'Trial of the filter'}, h('div.sticky', {tabIndex: 0},
            card({title: 'Your filter on real events'}, FilterTrial({stream, filter: filterOf(fields),
                settings: fields.mode === 'rows' ? {mode: 'rows'} : {},
                more: {needs_full_identity: fields.wantsOldValues ? lacking : []}})))),
        delivery(stream, fields, set, sinkTypes),
        !isPulse && [behaviour(fields, set), shape(stream, fields, set)],
        card({}, equivalent(action), problem(error),
            h('div.actions', adminButton({label: 'Create the group', look: 'primary', icon: 'arrow', busy,
                refusal: isPulse && fields.filter.tables?.length !== 1 ? 'Tick exactly one table for Prisma Pulse.' : undefined})))));
});

/** @type {Page} */
export const page = ({route}) => h('div.walk.broad',
    stepper(2),
    PageHead({title: 'Create a consumer group', help: 'groups',
        lead: 'It has its own position in the stream, and gets each event that it selects at least once.'}),
    WithStream({route, view: (stream, choice) => NewConsumer({stream, choice, table: route.query.table, key: stream})}));
