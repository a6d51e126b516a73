// One definition of documents.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {documentsStatus, readersText} from '../logic/documents.js';
import {rate, seconds, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {allows} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {go} from '../shell/router.js';
import {watched} from '../shell/watch.js';
import {adminButton, confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, facts, loaded, notice, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {badge, isolated, mono, nameLink, prose} from '../ui/text.js';
import {progress} from './list.js';
import {checks, realDocument} from './preview.js';

/** @param {Api.Documents} documents */
const buttons = ({name, stream, table: derived, readers}) => [
    adminButton({label: 'Create a group', look: 'primary', href: href(['new-consumer'], {stream, table: derived})}),
    adminButton({label: 'Add a destination', href: href(['new-destination'], {stream, table: derived, purpose: 'index'})}),
    adminButton({label: 'Edit', href: href(['new-documents'], {stream, edit: name})}),
    confirmButton({label: 'Rebuild'}, {
        question: `Build ${name} again?`, consequence: 'Penstock reads all tables again, and each reader gets every document.',
        action: actions.rebuildDocuments(name), done: (result) => outcomes.documentsState(result, `${name} starts over.`),
    }),
    confirmButton({label: 'Delete', look: 'danger'}, {
        question: `Delete ${name}?`,
        consequence: `No more documents are built. ${readersText(readers)} The stored ones stay in the stream.`,
        action: actions.deleteDocuments(name), done: () => `${name} is deleted.`, next: () => go(href(['documents'])),
    }),
];

/** @param {Api.Documents} documents */
const summary = (documents) => [
    card({title: 'Definition'}, documents.state === 'waiting' && documents.problem && notice('warn', prose(sentence(documents.problem))),
        facts([
            ['Derived table', nameLink(href(['events'], {stream: documents.stream, tables: documents.table}), documents.table)],
            ['Root', isolated(documents.root)],
            documents.columns.length > 0 && ['Its columns', isolated(documents.columns.join(', '))],
            documents.rate > 0 && ['Rate', rate(documents.rate)],
            ['Lag', seconds(documents.lag_seconds)],
            documents.estimated > 0 && ['Progress', progress(documents)],
            documents.oversized && ['Too large', documents.oversized.map((key) => h('div', mono(key)))],
        ])),
    documents.joins.length > 0 && card({title: 'Joins', flush: true}, table('Joins', documents.joins, ({member}) => member, [
        {title: 'Member', cell: ({member}) => h('span.name', isolated(member))},
        {title: 'Table', cell: (join) => isolated(join.table)},
        {title: 'Form', cell: ({many}) => (many ? 'Array' : 'Object')},
        {title: 'Condition', kind: 'wide', cell: ({on}) => mono(on)},
    ])),
];

/** @type {Page} */
export const page = component(({route}) => {
    const name = route.segments[1] ?? '';
    const state = useQuery(queries.documents(name), {everyMillis: 2000});
    const mayPreview = allows(me().scopes, 'admin');
    const preview = useQuery(mayPreview && actions.previewDocuments(name));
    return [
        PageHead({title: name, parent: ['Documents', '#/documents'], help: 'documents',
            status: state.data && badge(documentsStatus(state.data, watched.get())), actions: state.data && buttons(state.data)}),
        Alerts({about: ({subject, subject_kind: kind}) => kind === 'documents' && subject === name}),
        loaded(state, (documents) => [summary(documents), checks(preview.data),
            mayPreview && card({title: 'A real document'}, loaded(preview, realDocument))]),
    ];
});
