// A queue for the messages of an application.
import * as actions from '../api/actions.js';
import {useForm} from '../api/hooks.js';
import {ApiError, send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {base} from '../api/session.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {checkbox, Choice, Field, fieldRow, form, NAME_PATTERN} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, PageHead, problem} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';

const DEFAULTS = {name: '', type: 'standard', deduplicates: false, visibility: '', delay: '', days: ''};
const SECONDS_IN_A_DAY = 86_400;

/** The attributes of SQS that differ from their defaults. @param {typeof DEFAULTS} fields */
const attributesOf = ({type, deduplicates, visibility, delay, days}) => ({
    ...(type === 'fifo' && {FifoQueue: 'true', ...(deduplicates && {ContentBasedDeduplication: 'true'})}),
    ...(visibility && {VisibilityTimeout: visibility}),
    ...(delay && {DelaySeconds: delay}),
    ...(days && {MessageRetentionPeriod: String(Number(days) * SECONDS_IN_A_DAY)}),
});

/** CreateQueue also succeeds if a group has the name, although nobody can send to that. @param {string} name */
async function requireUnused(name) {
    if (await send(queries.group(name)).catch((error) => (error.status === 404 ? undefined : Promise.reject(error)))) {
        throw new ApiError(409, 'GROUP_EXISTS', `a group or a queue has the name ${name} already`);
    }
}

/** @type {Component<{stream: string, choice: Child}>} */
const NewQueue = component(({stream, choice}) => {
    const [fields, set] = useForm(DEFAULTS);
    const {name, type} = fields;
    const {busy, error, run} = useRunner();
    const action = actions.createQueue(base, stream, (name || 'NAME') + (type === 'fifo' ? '.fifo' : ''), attributesOf(fields));
    async function create() {
        await requireUnused(name);
        await send(action);
        announce(action, `${name} is created.`);
        go(href(['try', name]));
    }
    return card({}, form(() => run(create),
        fieldRow(Field({label: 'Name', value: name, onInput: (text) => set({name: text}), required: true, pattern: NAME_PATTERN,
            placeholder: 'emails', hint: 'Letters, digits, - and _.'}), choice),
        Choice({label: 'Type', value: type, onChange: (word) => set({type: word}), options: [
            ['standard', 'Standard', 'Messages come in any order, and a failing one holds up no other.'],
            ['fifo', 'FIFO', 'The messages of each message group come in order. In SQS the name ends with .fifo.'],
        ]}),
        type === 'fifo' && checkbox('Deduplicate by content', fields.deduplicates, (deduplicates) => set({deduplicates}),
            'A second message with the same body within 5 minutes is not delivered.'),
        fieldRow(
            Field({label: 'Visibility timeout in seconds', value: fields.visibility, onInput: (visibility) => set({visibility}),
                pattern: '\\d+', placeholder: '30', hint: 'A message that is not acknowledged in this time comes again.'}),
            Field({label: 'Delay in seconds', value: fields.delay, onInput: (delay) => set({delay}), pattern: '\\d+', placeholder: '0',
                hint: 'A new message waits this long, at most 900 seconds.'}),
            Field({label: 'Retention in days', value: fields.days, onInput: (days) => set({days}), pattern: '\\d+', placeholder: 'none',
                hint: 'An older message is deleted if nobody has received it, and becomes a dead letter if it has failed.'})),
        equivalent(action), problem(error),
        h('div.actions', adminButton({label: 'Create the queue', look: 'primary', icon: 'arrow', busy}))));
});

/** @type {Page} */
export const page = ({route}) => h('div.walk',
    PageHead({title: 'Create a queue', parent: ['Groups', '#/consumers'], help: 'queues',
        lead: 'It gets no changes of tables, but what you send to it with an AWS SDK, or in SQL within your transaction.'}),
    WithStream({route, view: (stream, choice) => NewQueue({stream, choice})}));
