// A new sink or webhook, beginning with what it is for.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {maxDeliveriesField, removalField} from '../consumers/dialogs.js';
import {ALL_TABLES} from '../consumers/filter.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {can} from '../logic/consumers.js';
import {endpointFieldsOf, endpointOf} from '../logic/endpoint.js';
import * as outcomes from '../logic/outcomes.js';
import {applies, purposeOf, PURPOSES, typesOf} from '../logic/purposes.js';
import {changesOf, titleOf} from '../logic/sinks.js';
import {amend, go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {button} from '../ui/button.js';
import {equivalent} from '../ui/code.js';
import {Choice, Field, fieldRow, form, NAME_PATTERN, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, loaded, PageHead, problem} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {helpLink} from '../ui/text.js';
import {behaviour, consumerOf, firstFields, GroupForm, OldValues, shape, startChoice, useGroupFields} from '../walk/group-form.js';
import {definitionsOf, isAlwaysShown, sinkFields, sinkTest, typeOf} from './sink.js';
import {endpointFields, testRequest} from './webhook.js';

/** @typedef {{stream: string, choice: Child, table?: string, all: Api.SinkTypes, purpose: import('../logic/purposes.js').Purpose}} Props */

const LABEL = 'Add the destination';

/** The types of a purpose are of one kind. @param {Props['purpose']} purpose */
const firstType = (purpose) => Object.keys(purpose.types)[0] ?? '';

/** @type {Component<Props>} */
const NewWebhook = component(({stream, choice, table, all}) => {
    const [fields, set, onCreated] = useGroupFields({...firstFields(table), ...endpointFieldsOf()}, [], 'endpoint');
    const definitions = definitionsOf(all, 'webhook');
    const endpoint = endpointOf(definitions, fields);
    return GroupForm({
        stream, choice, fields, set, onCreated, getsEvents: true, sendsOut: true, label: LABEL,
        more: [removalField(fields, false, (removes) => set({removes})), OldValues({stream, fields, set})],
        action: actions.createWebhook(consumerOf(stream, fields), endpoint, definitions),
    },
    card({title: 'Where they go', actions: helpLink('webhooks')},
        endpointFields(definitions, fields, set), testRequest(actions.testEndpoint(endpoint, definitions)),
        maxDeliveriesField(fields.most, (most) => set({most}))),
    behaviour(fields, set), shape(stream, fields, set));
});

/** @type {Component<Props>} */
const NewSink = component(({stream, choice, table, all, purpose}) => {
    const types = typesOf(purpose, all.types.map(({name}) => name));
    /** @type {import('../logic/sinks.js').SinkFields} */
    const untouched = purpose.keepsRows ? {mirror: 'true'} : {};
    const [typed, set, onCreated] = useGroupFields({...firstFields(table), type: types[0] ?? '', sink: untouched}, ['type'], purpose.name);
    const {type, sink} = typed;
    const isMirror = sink.mirror === 'true';
    const fields = isMirror ? {...typed, start: 'latest', removes: '', filter: {...typed.filter, actions: undefined}} : typed;
    const definitions = definitionsOf(all, type);
    const shown = definitions.filter(({name}) => applies(purpose, isMirror, name));
    const settings = {...purpose.types[type], ...changesOf(shown, sink)};
    const {paced_backfill: copiesRows, ...consumer} = consumerOf(stream, fields);
    const action = actions.createSink({...consumer, backfill: copiesRows}, type, settings, definitions);
    return GroupForm({
        stream, choice, fields, set, onCreated, action, getsEvents: !isMirror, sendsOut: true, label: LABEL,
        next: purpose.keepsRows ? 'destinations' : 'try',
        more: !isMirror && [removalField(fields, true, (removes) => set({removes})), startChoice(fields, set),
            OldValues({stream, fields, set})],
    },
    card({title: 'Where they go', actions: helpLink('sinks')},
        types.length > 1 && Select({label: 'Type of the destination', value: type, options: types.map((name) => [name, titleOf(name)]),
            onChange: (word) => set({type: word, sink: untouched})}),
        sinkFields(shown, sink, (changed) => set({sink: changed})),
        sinkTest(actions.testDestination(action),
            button({label: 'Set skip_triggers', small: true, onClick: () => set({sink: {...sink, skip_triggers: 'true'}})}))),
    shape(stream, fields, set, {formats: purpose.formats}));
});

/** A sink that gets the whole stream, so that there is nothing to select. @type {Component<Props>} */
const NewUnfiltered = component(({stream, choice, all, purpose}) => {
    const type = firstType(purpose);
    /** @type {import('../logic/sinks.js').SinkFields} */
    const untouched = {};
    const [fields, set, onCreated] = useGroupFields({...firstFields(undefined), sink: untouched}, [], purpose.name);
    const definitions = definitionsOf(all, type);
    const consumer = consumerOf(stream, {...fields, filter: {tables: [ALL_TABLES]}});
    const action = actions.createSink(consumer, type, changesOf(definitions, fields.sink), definitions);
    const {busy, error, run} = useRunner();
    async function create() {
        announce(action, outcomes.created(await send(action)));
        onCreated();
        go(href(['destinations', fields.name]));
    }
    return form(() => run(create),
        card({title: 'Where the stream goes', actions: helpLink('sinks')},
            fieldRow(Field({label: 'Name', value: fields.name, onInput: (name) => set({name}), required: true, pattern: NAME_PATTERN,
                placeholder: 'lake', hint: 'Letters, digits, - and _.'}), choice),
            h('p.hint', 'It gets all tables, also those that you add to the source later.'),
            sinkFields(definitions, fields.sink, (sink) => set({sink}), {}, (one) => isAlwaysShown(one) || one.name === 'endpoint'),
            sinkTest(actions.testDestination(action))),
        shape(stream, fields, set, {formats: purpose.formats, reshapes: can(typeOf(all, type), 'reshape')}),
        card({}, equivalent(action), problem(error), h('div.actions', adminButton({label: LABEL, look: 'primary', icon: 'arrow', busy}))));
});

/** @param {Api.SinkTypes} all @param {Props['purpose']} purpose */
function formOf(all, purpose) {
    if (purpose.name === 'endpoint') {
        return NewWebhook;
    }
    return can(typeOf(all, firstType(purpose)), 'filter') ? NewSink : NewUnfiltered;
}

/** @type {Page} */
export const page = component(({route}) => {
    const purpose = purposeOf(route.query.purpose);
    return h('div.walk.broad',
        PageHead({title: 'Add a destination', parent: ['Destinations', '#/destinations'], help: 'sinks',
            lead: 'Penstock writes the changes there by itself, and tries again until they have arrived.'}),
        card({}, Choice({label: 'What is it for?', value: purpose.name, onChange: (name) => amend({purpose: name}),
            options: PURPOSES.map(({name, title, meaning}) => [name, title, meaning])})),
        loaded(useQuery(queries.sinkTypes()), (all) => WithStream({route, kept: {purpose: purpose.name},
            view: (stream, choice) => formOf(all, purpose)({stream, choice, table: route.query.table, all, purpose, key: purpose.name})})));
});
