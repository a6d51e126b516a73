import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {me} from '../api/session.js';
import {href} from '../logic/address.js';
import {documentsStatus} from '../logic/documents.js';
import {count, counted, listed, seconds} from '../logic/format.js';
import {refusal} from '../logic/scopes.js';
import {Alerts} from '../overview/alerts.js';
import {watched} from '../shell/watch.js';
import {adminButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, meter, PageHead} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {isolated, mark, nameLink} from '../ui/text.js';

const defineButton = () => adminButton({label: 'Define documents', look: 'primary', icon: 'plus', href: '#/new-documents'});

/** @param {Api.Documents} documents */
export const progress = ({name, done, estimated}) => estimated > 0
    && [`${count(done)} of about ${counted(estimated, 'document')}`, meter(done / estimated, `Progress of ${name}`)];

/** @param {Api.Documents[]} all */
const list = (all) => table('Documents', all, ({name}) => name, [
    {title: 'Name', kind: 'wide', cell: ({name, root, joins}) => [nameLink(href(['documents', name]), name),
        h('span.hint', isolated(joins.length > 0 ? `${root} with ${listed(joins.map(({member}) => member))}` : root))]},
    {title: 'Stream', cell: ({stream}) => stream},
    {title: 'State', cell: (documents) => [mark(documentsStatus(documents, watched.get())), h('span.hint', progress(documents))]},
    {title: 'Lag', kind: 'number', cell: (documents) => seconds(documents.lag_seconds)},
]);

const nothing = () => empty('document', 'No documents are defined',
    'Choose a table, tick the tables that belong to it, and see a real document.', defineButton());

/** @type {Page} */
export const page = component(() => {
    const refused = refusal(me(), ['view']);
    const state = useQuery(!refused && queries.allDocuments(), {everyMillis: 2000});
    return [
        PageHead({title: 'Documents', help: 'documents', actions: Boolean(refused ?? state.data?.documents.length) && defineButton(),
            lead: 'A document is a row with its parents and children. It is sent again whenever one of them changes.'}),
        card({flush: true}, refused ? empty('lock', 'Your key cannot see documents', refused)
            : loaded(state, ({documents}) => (documents.length > 0 ? list(documents) : nothing()))),
        Alerts({about: ({subject_kind: kind}) => kind === 'documents'}),
    ];
});
