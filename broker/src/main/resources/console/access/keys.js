import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {count, UNKNOWN} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {amend} from '../shell/router.js';
import {actionForm, confirmButton, dialogButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {closeDialog, openDialog} from '../ui/dialog.js';
import {checkbox, Field, fieldset, toggled} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, PageHead} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, mark, mono, muted, nameLink, Time} from '../ui/text.js';

const LISTED = 100;

/** @type {[scope: string, meaning: string, names?: string][]} */
const SCOPES = [
    ['consume', 'Receives and acknowledges messages.', 'Groups'],
    ['read', 'Reads and follows all events of a stream.', 'Streams'],
    ['send', 'Sends messages to queues.', 'Queues'],
    ['view', 'Looks at everything but the contents of rows, and changes nothing.'],
    ['monitor', 'Sees the cluster, its alerts and its metrics.'],
    ['admin', 'Can do everything, which includes deleting.'],
];

/** @type {Record<Api.Key['state'], Status>} */
const STATES = {active: {tone: 'good', word: 'Active'}, rotating: {tone: 'info', word: 'Rotating'},
    revoked: {tone: 'idle', word: 'Revoked'}};

/** @param {Api.IssuedKey} key */
const showSecret = ({id, token}) => openDialog(`The key ${id}`,
    h('p', 'Copy it now, because it is not shown again. For an AWS SDK, the access key id is before the dot, and the secret after it.'),
    Code({label: 'Token', text: token}),
    h('footer.actions', button({label: 'Done', look: 'primary', onClick: closeDialog})));

/** @type {Component<{}>} */
const NewKey = component(() => {
    const [{id, chosen, names}, set] = useForm({id: '', chosen: ['consume'], names: /** @type {Record<string, string>} */ ({})});
    const scopes = SCOPES.filter(([scope]) => chosen.includes(scope)).flatMap(([scope, , named]) =>
        (named ? (names[scope]?.match(/[^\s,]+/g) ?? ['*']).map((name) => `${scope}:${name}`) : [scope]));
    return actionForm({action: actions.createKey(id, scopes), label: 'Create the key', done: (key) => `${key.id} is created.`,
        next: showSecret},
        Field({label: 'Id', value: id, onInput: (text) => set({id: text}), required: true, placeholder: 'orders-app', autofocus: true}),
        fieldset('Scopes', SCOPES.map(([scope, meaning, named]) => [
            checkbox(scope, chosen.includes(scope), (checked) => set({chosen: toggled(chosen, scope, checked)}), meaning),
            named && chosen.includes(scope) && h('div.indented', Field({
                label: named, value: names[scope] ?? '', onInput: (text) => set({names: {...names, [scope]: text}}),
                placeholder: 'All, or names such as billing, orders-*',
            })),
        ])));
});

/** @type {Component<{id: string, rotating: boolean}>} */
const Rotate = component(({id, rotating}) => {
    const [overlap, setOverlap] = useState('12h');
    const obstacle = rotating && /[1-9]/.test(overlap)
        ? 'The overlap of the last rotation still runs. Wait for its end, or enter 0s to end both secrets now.' : undefined;
    return actionForm({action: actions.rotateKey(id, overlap), obstacle, label: 'Rotate', next: showSecret,
        done: (key) => `${key.id} has a new secret.`},
        Field({label: 'Overlap', value: overlap, onInput: setOverlap, required: true,
            hint: 'The present secret works for this much longer.'}));
});

/** @param {Api.Key} key */
function buttons({id, origin, state}) {
    if (origin === 'configuration') {
        return muted('Set in penstock.yaml');
    }
    return state !== 'revoked' && [
        dialogButton({label: 'Rotate', about: id, small: true}, `Rotate the secret of ${id}?`,
            Rotate({id, rotating: state === 'rotating'})),
        confirmButton({label: 'Revoke', about: id, small: true, look: 'danger'}, {
            question: `Revoke the key ${id}?`, action: actions.revokeKey(id), done: () => `${id} is revoked.`,
            consequence: `Every program that uses it is refused at once${id === me().id ? ', and so is this console' : ''}. `
                + 'This cannot be undone.',
        }),
    ];
}

/** @param {Api.Key[]} keys */
const list = (keys) => [
    table('Keys', keys.slice(0, LISTED), ({id}) => id, [
        {title: 'Id', cell: ({id}) => [nameLink(href(['audit'], {key: id}), id), id === me().id && h('span.hint', 'You use this key')]},
        {title: 'State', cell: ({state}) => mark(STATES[state])},
        {title: 'Scopes', kind: 'wide', cell: ({scopes}) => h('div.actions', scopes.map((scope) => h('span.chip', mono(scope))))},
        {title: 'Created', cell: (key) => Time({at: key.created_at})},
        {title: 'Last used', cell: ({last_used_at: at}) => (at ? Time({at, ago: true}) : at === null ? muted('not lately') : UNKNOWN)},
        {title: 'Actions', kind: 'buttons', cell: buttons},
    ]),
    keys.length > LISTED && pager(`These are ${LISTED} of ${count(keys.length)} keys. Search to see the others.`),
];

/** @type {Page} */
export const page = component(({route}) => {
    const {search = ''} = route.query;
    const refused = refusal(me(), ['view', 'admin']);
    const state = useQuery(!refused && queries.keys(), {everyMillis: 15_000});
    return [
        PageHead({title: 'Keys', help: 'security', lead: 'Give each program a key of its own, with only the scopes that it needs.',
            actions: dialogButton({label: 'Create a key', look: 'primary', icon: 'plus'}, 'Create a key', NewKey({}))}),
        Boolean(search || (state.data?.keys.length ?? 0) > 10)
            && h('div.narrow', Field({label: 'Id or scope', type: 'search', value: search, onInput: (text) => amend({search: text})})),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see other keys', refused) : loaded(state, ({keys}) => {
            const found = keys.filter(({id, scopes}) => [id, ...scopes].some((text) => text.toLowerCase().includes(search.toLowerCase())));
            return found.length > 0 ? list(found) : empty('key', 'No key matches', ['No id or scope contains ', isolated(search), '.']);
        })),
    ];
});
