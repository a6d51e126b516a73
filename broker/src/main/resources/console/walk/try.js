// Steps 4 and 5: a key with code that uses it, and the first events.
import {useLayoutEffect, useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery, useRunner, useStore} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {base, me} from '../api/session.js';
import {signingSecret} from '../consumers/webhook.js';
import {useListing} from '../events/listing.js';
import {eventTable} from '../events/parts.js';
import {href} from '../logic/address.js';
import {filterText, messageStatus} from '../logic/consumers.js';
import {counted, UNKNOWN} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {consumerSnippets, endpointSnippets, PULSE, pulseName} from '../logic/snippets.js';
import {actionForm, adminButton, announce, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {CodeChoice} from '../ui/code.js';
import {Field, fieldRow, form} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, notice, PageHead, problem, working} from '../ui/layout.js';
import {badge, isolated, mono} from '../ui/text.js';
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

/** Prisma Pulse's client reads the whole stream, so it gets a key of its own. @type {Component<{group: Api.Group, onKey: () => void}>} */
const KeyAndCode = component(({group, onKey}) => {
    const [{pulse, tokens}, set] = useForm({pulse: group.delivery === 'pulse', tokens: /** @type {Record<string, string>} */ ({})});
    const name = pulse ? pulseName(group) : group.name.replace(/\.fifo$/, '');
    const scopes = [`consume:${name}`, ...(pulse ? [`read:${group.stream}`] : [])];
    const token = Object.hasOwn(tokens, name) ? tokens[name] : undefined;
    return card({title: 'Generate a key, and copy the code', lead: ['The key gets only ', mono(scopes.join(' ')), '.']},
        token
            ? notice('good', 'The code below contains your new key. Copy it now, because the key is not shown again.')
            : NewKey({id: name.replace('.', '-').slice(0, 64), scopes, key: name, onIssued(issuedToken) {
                set({tokens: {...tokens, [name]: issuedToken}});
                onKey();
            }}),
        CodeChoice({label: 'the code', texts: consumerSnippets({base, group, token: token ?? 'KEY_ID.SECRET'}),
            onChoose: (language) => set({pulse: language === PULSE})}));
});

/** @param {string | undefined} secret */
const endpointCode = (secret) => card({title: 'Check the signatures', lead: 'A webhook needs no key. Penstock signs its requests instead.'},
    secret && signingSecret(secret), CodeChoice({label: 'the code', texts: endpointSnippets(secret ?? 'whsec_YOUR_SECRET')}));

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
    return state ? badge(messageStatus(state)) : UNKNOWN;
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
    const events = state.data?.events.filter((event) => Number(event.offset) >= Number(group.start_offset)).slice(0, SHOWN) ?? [];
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
    const state = useQuery(queries.group(name));
    const fresh = useStore(issued);
    const secret = fresh?.consumer === name ? fresh.secret : undefined;
    const [hasKey, setHasKey] = useState(false);
    const [isDone, setDone] = useState(false);
    const isSink = state.data?.delivery === 'sink';
    useLayoutEffect(() => () => issued.set(undefined), []);
    return h('div.walk.broad',
        stepper(isDone ? 5 : hasKey || secret || isSink ? 4 : 3),
        PageHead({title: `Try ${name}`, lead: `${isSink ? 'Change' : 'Run the code, change'} a row, and watch its event arrive.`,
            actions: button({label: 'Open the group', look: isDone ? 'primary' : undefined, href: href(['consumers', name])})}),
        loaded(state, (group) => {
            const refused = refusal(me(), ['read'], group.stream);
            return [
                group.delivery === 'webhook' ? endpointCode(secret) : !isSink && KeyAndCode({group, onKey: () => setHasKey(true)}),
                refused ? notice('info', refused) : Arrivals({group, isDone, onDone: () => setDone(true)}),
            ];
        }));
});
