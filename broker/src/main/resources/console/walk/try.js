// Steps 4 and 5: a key with code that uses it, and the first events.
import {useLayoutEffect, useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery, useStore} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {clientUrl, me} from '../api/session.js';
import {Trouble, useDestination} from '../consumers/trouble.js';
import {signingSecret} from '../destinations/webhook.js';
import {useListing} from '../events/listing.js';
import {eventTable} from '../events/parts.js';
import {href} from '../logic/address.js';
import {filterText, isDestination, messageStatus, sectionOf} from '../logic/consumers.js';
import {counted, shortened, UNKNOWN} from '../logic/format.js';
import {topicOf} from '../logic/manual.js';
import {refusal} from '../logic/scopes.js';
import {consumerSnippets, endpointSnippets, modelOf, sendingSql} from '../logic/snippets.js';
import {actionForm, adminButton, announce, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Code, CodeChoice} from '../ui/code.js';
import {Field, fieldRow, form} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, notice, PageHead, problem, working} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {badge, helpLink, isolated, mono} from '../ui/text.js';
import {issued, stepper} from './steps.js';

const SHOWN = 5;

/** @type {Component<{id: string, scopes: string[], onIssued: (token: string) => void}>} */
const NewKey = component(({id: suggested, scopes, onIssued}) => {
    const [id, setId] = useState(suggested);
    const {busy, error, run} = useRunner();
    async function generate() {
        const action = actions.createKey(id, scopes);
        onIssued((await send(action)).token);
        announce(action, `The key ${id} is created.`);
    }
    return form(() => run(generate),
        h('div.narrow', fieldRow(Field({label: 'Id of the key', value: id, onInput: setId, required: true}),
            adminButton({label: 'Generate a key', look: 'primary', icon: 'key', busy}))),
        problem(error));
});

/** The client of Prisma Pulse also needs to read the stream. @type {Component<{group: Api.Group, onKey: () => void}>} */
const KeyAndCode = component(({group, onKey}) => {
    const [{token, model}, set] = useForm({token: '', model: modelOf(group)});
    const isPulse = group.delivery === 'pulse';
    const name = group.name.replace(/\.(fifo|standard)$/, '');
    const scopes = [`consume:${name}`, ...(isPulse ? [`read:${group.stream}`] : []), ...(group.queue ? [`send:${name}`] : [])];
    return card({title: 'Generate a key, and copy the code', lead: ['The key gets only ', mono(scopes.join(' ')), '.']},
        token
            ? notice('good', 'The code below contains your new key. Copy it now, because the key is not shown again.')
            : NewKey({id: name.slice(0, 64), scopes, onIssued(issuedToken) {
                set({token: issuedToken});
                onKey();
            }}),
        isPulse && h('div.narrow', Field({label: 'Prisma model', value: model, onInput: (text) => set({model: text}), code: true,
            hint: isolated(`The model of ${group.filter.tables?.[0]} in your schema.prisma.`)})),
        CodeChoice({label: 'the code',
            texts: consumerSnippets({base: clientUrl(), group, token: token || 'KEY_ID.SECRET', model: model.trim()})}),
        !isPulse && h('div.actions', helpLink('python', 'Python client'), helpLink('typeScript', 'TypeScript client'),
            helpLink('java', 'Java client'),
            !group.queue && h('span.hint', 'For Prisma Pulse, ',
                h('a', {href: href(['new-consumer'], {stream: group.stream})}, 'create a group'), ' with that delivery.')));
});

/** @param {string | undefined} secret @param {import('../consumers/trouble.js').Destination} webhook */
const endpointCode = (secret, webhook) =>
    card({title: 'Check the signatures', lead: 'A webhook needs no key. Penstock signs its requests instead.'},
        secret && signingSecret(secret),
        webhook && 'url' in webhook
            && CodeChoice({label: 'the code', texts: endpointSnippets(secret ?? 'whsec_YOUR_SECRET', webhook.url)}));

/** @param {Api.Group} queue */
const sending = (queue) => card({title: 'Send a message', lead: 'Run this in your database, or call SendMessage with an AWS SDK.'},
    Code({label: 'SQL', text: sendingSql(queue)}));

/** @type {Component<{group: Api.Group, at: string, onSettled: () => void}>} */
const Fate = component(({group, at, onSettled}) => {
    const [isSettled, setSettled] = useState(false);
    const {data} = useQuery(!isSettled && queries.trace(group.stream, at, {group: group.name}), {everyMillis: 1000});
    const state = isSettled ? 'settled' : data?.groups[0]?.state;
    useLayoutEffect(() => {
        if (state === 'settled') {
            setSettled(true);
            onSettled();
        }
    }, [state]);
    const error = data?.groups[0]?.last_error;
    return state ? [badge(messageStatus(state)), error && h('span.error', isolated(shortened(error, 160)))] : UNKNOWN;
});

/** @param {string} name @param {() => void} onDone */
const consumeHere = (name, onDone) => dialogButton({label: 'Consume here', small: true}, `Consume ${name} in this page?`, actionForm({
    action: actions.receive(name), label: 'Receive and acknowledge',
    async done({messages}) {
        if (messages.length > 0) {
            await send(actions.acknowledge(name, messages.map(({receipt}) => receipt)));
            onDone();
        }
        return `This page has received and acknowledged ${counted(messages.length, 'message')}.`;
    },
}, h('p', 'This page takes up to 10 waiting messages, as your program would. Your program then does not get them, unless you seek back.')));

/** @type {Component<{group: Api.Group, isDone: boolean, onDone: () => void}>} */
const Arrivals = component(({group, isDone, onDone}) => {
    const {stream, filter} = group;
    const state = useListing({stream, filter, start: {}, keep: 'newest', live: true, once: true}, () => false);
    // A stream of Prisma Pulse moves the start of its group as it reads.
    const [start] = useState(Number(group.start_offset));
    const events = state.data?.events.filter((event) => Number(event.offset) >= start).slice(0, SHOWN) ?? [];
    return card({
        title: 'Change a row', flush: true, lead: isolated(`${group.name} gets ${filterText(filter)}.`),
        actions: events.length > 0 && group.delivery === 'pull' && consumeHere(group.name, onDone),
    },
    isDone && notice('good', h('strong', 'It works.'), ' A change went from your database to your consumer, and was acknowledged.'),
    loaded(state, () => (events.length === 0
        ? empty('events', 'Insert, update or delete a row in your database', 'Its event appears here at once.',
            working('Waiting for a change…'))
        : eventTable('Newest events', events, {title: 'State', cell: (event) => Fate({group, at: event.offset, onSettled: onDone})}))));
});

/** @type {Page} */
export const page = component(({route}) => {
    const name = route.segments[1] ?? '';
    const state = useQuery(queries.group(name), {everyMillis: 5000});
    const destination = useDestination(state.data);
    const fresh = useStore(issued);
    const secret = fresh?.consumer === name ? fresh.secret : undefined;
    const [hasKey, setHasKey] = useState(false);
    const [isDone, setDone] = useState(false);
    const isSink = state.data?.delivery === 'sink';
    const isQueue = state.data?.queue !== undefined;
    const lead = `${isSink ? 'Change' : 'Run the code, change'} a row, and watch its event arrive.`;
    useLayoutEffect(() => () => issued.set(undefined), []);
    return h('div.walk.broad',
        !isQueue && stepper(isDone ? 5 : hasKey || secret || isSink ? 4 : 3),
        PageHead({title: `Try ${name}`, help: topicOf(state.data), lead: isQueue ? 'Run the code, and send it a message.' : lead,
            actions: button({label: `Open the ${isDestination(state.data) ? 'destination' : 'group'}`, look: isDone ? 'primary' : undefined,
                href: href([sectionOf(state.data), name])})}),
        loaded(state, (group) => {
            const refused = refusal(me(), ['read'], group.stream);
            return [
                group.delivery === 'webhook' ? endpointCode(secret, destination)
                    : !isSink && KeyAndCode({group, onKey: () => setHasKey(true)}),
                Trouble({group, destination}),
                isQueue ? sending(group) : refused ? notice('info', refused) : Arrivals({group, isDone, onDone: () => setDone(true)}),
            ];
        }));
});
