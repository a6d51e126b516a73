// Step 3: a consumer group.
import * as actions from '../api/actions.js';
import {maxDeliveriesField, removalField} from '../consumers/dialogs.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {topicOf} from '../logic/manual.js';
import {button} from '../ui/button.js';
import {Choice, Field, fieldRow} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, PageHead} from '../ui/layout.js';
import {helpLink} from '../ui/text.js';
import {behaviour, consumerOf, DEFAULTS, firstFields, GroupForm, OldValues, shape, useGroupFields} from './group-form.js';
import {stepper} from './steps.js';

/** @type {Component<{stream: string, choice: Child, table?: string}>} */
const NewConsumer = component(({stream, choice, table}) => {
    const [typed, set, onCreated] = useGroupFields({...firstFields(table), delivery: 'pull', visibility: ''}, ['delivery', 'visibility']);
    const {name, filter, wantsOldValues, delivery, visibility} = typed;
    const isPulse = delivery === 'pulse';
    // The client of Prisma Pulse gets every new change as it is, so the other fields do not apply.
    const fields = isPulse ? {...DEFAULTS, name, filter, wantsOldValues} : typed;
    const action = actions.createGroup({...consumerOf(stream, fields),
        ...(isPulse ? {delivery} : {visibility_timeout: visibility || undefined})});
    return GroupForm({
        stream, choice, fields, set, onCreated, action, getsEvents: true, label: 'Create the group',
        more: fields.start === 'rows' && h('p.hint', 'It also gets the existing rows. To change that, open the settings below.'),
        refusal: isPulse && filter.tables?.length !== 1 ? 'Tick exactly one table for Prisma Pulse.' : undefined,
    },
    disclosure('More settings: existing rows, order, retries, old values, format and Prisma Pulse',
        card({title: 'Who reads them', actions: helpLink(topicOf(typed))},
            Choice({label: 'Delivery', value: delivery, onChange: (value) => set({delivery: value}), options: [
                ['pull', 'Pull', 'Your program asks, with HTTP or any AWS SDK.'],
                ['pulse', 'Prisma Pulse', 'Your Prisma Client streams the changes of one table.'],
            ]}),
            !isPulse && fieldRow(
                Field({label: 'Visibility timeout', value: visibility, onInput: (text) => set({visibility: text}),
                    placeholder: '30s', hint: 'A message that is not acknowledged in this time comes again.'}),
                maxDeliveriesField(fields.most, (most) => set({most})))),
        card({title: 'Updates and deletes'},
            !isPulse && removalField(fields, false, (removes) => set({removes})),
            OldValues({stream, fields, set})),
        !isPulse && [behaviour(fields, set), shape(stream, fields, set)]));
});

/** @type {Page} */
export const page = ({route}) => h('div.walk.broad',
    stepper(2),
    PageHead({title: 'Create a consumer group', help: 'groups',
        actions: button({label: 'Add a destination instead', href: href(['new-destination'], route.query)}),
        lead: 'Your program reads from it, and gets each event that it selects at least once.'}),
    WithStream({route, view: (stream, choice) => NewConsumer({stream, choice, table: route.query.table})}));
