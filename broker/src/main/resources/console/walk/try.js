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
import {fateStatus, filterText, isDestination, sectionOf} from '../logic/consumers.js';
import {shortened, UNKNOWN} from '../logic/format.js';
import {topicOf} from '../logic/manual.js';
import * as outcomes from '../logic/outcomes.js';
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
        const key = await send(action);
        onIssued(key.token);
        announce(action, `The key ${key.id} is created.`);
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

const ACKNOWLEDGED = 'A change went from your database to your consumer, and was acknowledged.';

/** @typedef {(proof: string) => void} OnDone gets the sentence that says what is known */

/** Every finished event of a Pulse stream or of the mode rows has one of these doubts, so nothing better can be known of them. */
const USUAL_DOUBTS = ['clients_filter', 'newer_version'];

/** @type {Component<{group: Api.Group, at: string, onDone: OnDone}>} */
const Fate = component(({group, at, onDone}) => {
    const {data} = useQuery(queries.trace(group.stream, at, {group: group.name}),
        {everyMillis: (trace) => (trace?.groups[0]?.state === 'settled' ? undefined : 1000)});
    const fate = data?.groups[0];
    const proof = fate?.state === 'settled' && (fate.doubt ? USUAL_DOUBTS.includes(fate.doubt_code ?? '') && fate.doubt : ACKNOWLEDGED);
    useLayoutEffect(() => void (proof && onDone(proof)), [proof]);
    return fate ? [badge(fateStatus(fate)), fate.doubt && !proof && h('span.hint.doubt', fate.doubt),
        fate.last_error && h('span.error', isolated(shortened(fate.last_error, 160)))] : UNKNOWN;
});

/** @param {string} name @param {OnDone} onDone */
const consumeHere = (name, onDone) => dialogButton({label: 'Consume here', small: true}, `Consume ${name} in this page?`, actionForm({
    action: actions.receive(name), label: 'Receive and acknowledge',
    async done({messages}) {
        const {results} = messages.length > 0 ? await send(actions.acknowledge(name, messages.map(({receipt}) => receipt))) : {results: []};
        const acknowledged = results.filter(({ok}) => ok).length;
        if (acknowledged > 0) {
            onDone(ACKNOWLEDGED);
        }
        return outcomes.consumed(messages.length, acknowledged);
    },
}, h('p', 'This page takes up to 10 waiting messages, as your program would. Your program then does not get them, unless you seek back.')));

/** @type {Component<{group: Api.Group, proof: string, onDone: OnDone}>} */
const Arrivals = component(({group, proof, onDone}) => {
    const {stream, filter} = group;
    const state = useListing({stream, filter, start: {}, keep: 'newest', live: true, once: true}, () => false);
    // A stream of Prisma Pulse moves the start of its group as it reads.
    const [start] = useState(Number(group.start_offset));
    const events = state.data?.events.filter((event) => Number(event.offset) >= start).slice(0, SHOWN) ?? [];
    return card({
        title: 'Change a row', flush: true, lead: isolated(`${group.name} gets ${filterText(filter)}.`),
        actions: events.length > 0 && group.delivery === 'pull' && consumeHere(group.name, onDone),
    },
    proof && notice('good', h('strong', 'It works.'), ` ${proof}`),
    loaded(state, () => (events.length === 0
        ? empty('events', 'Insert, update or delete a row in your database', 'Its event appears here at once.',
            working('Waiting for a change…'))
        : eventTable('Newest events', events, {title: 'State', cell: (event) => Fate({group, at: event.offset, onDone})}))));
});

/** @type {Page} */
export const page = component(({route}) => {
    const name = route.segments[1] ?? '';
    const state = useQuery(queries.group(name), {everyMillis: 5000});
    const destination = useDestination(state.data);
    const fresh = useStore(issued);
    const secret = fresh?.consumer === name ? fresh.secret : undefined;
    const [hasKey, setHasKey] = useState(false);
    const [proof, setProof] = useState('');
    const isDone = proof !== '';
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
                isQueue ? sending(group) : refused ? notice('info', refused) : Arrivals({group, proof, onDone: setProof}),
            ];
        }));
});
