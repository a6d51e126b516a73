import {useQuery, useSettled} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {count, listed, UNKNOWN} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {amend} from '../shell/router.js';
import {Field, fieldRow, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, notice, PageHead} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, mark, mono, Time} from '../ui/text.js';

/** The reason `unknown_key` also covers the keys that the cluster knows. @param {Api.AuditEntry} entry */
function cause({reason, status, key, key_revoked: isRevoked}) {
    if (isRevoked) {
        return 'revoked key';
    }
    return reason === 'unknown_key' && key ? 'secret not accepted' : reason?.replaceAll('_', ' ') ?? `status ${status}`;
}

/** @param {Api.AuditEntry} entry */
const outcome = ({left_out: more, ...entry}) => [
    mark(entry.outcome === 'denied' ? {tone: 'bad', word: 'Denied'} : entry.status >= 400 ? {tone: 'warn', word: 'Failed'}
        : entry.status === 202 ? {tone: 'info', word: 'Begun'} : {tone: 'good', word: 'Done'}),
    entry.status >= 400 && h('span.hint', cause(entry)),
    more && h('span.hint', `and ${count(more)} before it`),
];

/** @param {Api.AuditEntry} entry */
const request = ({operation, object, changes = {}}) => [
    mono(operation),
    object && h('span.hint', isolated(object)),
    Object.entries(changes).filter(([, value]) => value !== object)
        .map(([name, value]) => h('span.hint', mono(name), ': ', isolated(value))),
];

/** @param {Api.AuditEntry[]} entries */
const list = (entries) => table('Audit trail', entries, (entry) => `${entry.node} ${entry.request_id}`, [
    {title: 'Time', cell: ({at}) => Time({at})},
    {title: 'Outcome', cell: outcome},
    {title: 'Key', cell: ({key}) => h('span.name', isolated(key || UNKNOWN))},
    {title: 'Request', kind: 'wide', cell: request},
    {title: 'From', cell: ({address}) => isolated(address)},
    {title: 'Node', cell: ({node}) => isolated(node)},
]);

/** @type {Page} */
export const page = component(({route}) => {
    const {key = '', outcome: chosen = '', cursor} = route.query;
    const refused = refusal(me(), ['view', 'admin']);
    const query = queries.audit({key: useSettled(key.trim()), outcome: chosen, cursor});
    const state = useQuery(!refused && query, {everyMillis: 15_000, keep: true});
    const at = (/** @type {string} */ place) => href(['audit'], {...route.query, cursor: place});
    return [
        PageHead({title: 'Audit',
            lead: 'Who changed what, and which requests were denied, on all nodes. Reads and dry runs are not recorded. Checks of '
                + 'databases and timers, tests of destinations and previews of documents are, also when a page runs them by itself.'}),
        !refused && h('div.narrow', fieldRow(
            Field({label: 'Key', type: 'search', value: key, placeholder: 'All keys', onInput: (text) => amend({key: text, cursor: ''})}),
            Select({label: 'Outcome', value: chosen, onChange: (word) => amend({outcome: word, cursor: ''}),
                options: [['', 'All outcomes'], ['allowed', 'Allowed'], ['denied', 'Denied']]}))),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see the audit trail', refused) : loaded(state, (data) => [
            data.unanswered.length > 0
                && notice('warn', `The entries of ${listed(data.unanswered)} are missing, because it did not answer.`),
            data.entries.length > 0 ? list(data.entries) : key || chosen
                ? empty('audit', 'No entry matches', 'Try the whole id of a key, or another outcome.')
                : empty('audit', 'Nothing was changed or denied yet', 'Each change, such as a new group or key, appears here.'),
            Boolean(cursor ?? data.next)
                && pager('Newest first', cursor !== undefined && ['Newest', at('')], !!data.next && ['Older', at(data.next)]),
        ])),
    ];
});
