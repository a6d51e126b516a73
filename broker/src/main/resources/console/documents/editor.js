// The tables of a document, which is read from Postgres after each tick.
import {useLayoutEffect, useRef} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery, useSettled} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {below, treeOf, withoutTable, withTable} from '../logic/documents.js';
import * as outcomes from '../logic/outcomes.js';
import {go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {checkbox, Field, fieldRow, fieldset, form, NAME_PATTERN, Select, toggled} from '../ui/form.js';
import {useGuard} from '../ui/guard.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, loaded, PageHead, problem} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {isolated} from '../ui/text.js';
import {checks, realDocument} from './preview.js';

/** @typedef {{offered: Api.TableChoice[], ticked: Api.TableChoice[], onChange: (ticked: Api.TableChoice[]) => void}} Picker */

/** @param {Api.TableChoice} table @param {Picker} picker */
function columnFields(table, {ticked, onChange}) {
    const chosen = below(ticked, table, 0)[0]?.columns ?? [];
    return disclosure(`Columns of ${table.path.at(-1) ?? table.table}: ${chosen.length || 'all'}`,
        h('div.checks', [...new Set([...table.all_columns, ...chosen])].map((column) => checkbox(isolated(column), chosen.includes(column),
            (checked) => onChange(withTable(ticked, {...table, columns: toggled(chosen, column, checked)}))))),
        h('p.hint', 'If you tick none, the documents have all, including those that you add later.'));
}

/** @param {Api.TableChoice} outer @param {Picker} picker @returns {Child} */
const branches = (outer, picker) => [columnFields(outer, picker), below(picker.offered, outer, 1).map((table) => {
    const name = table.path.at(-1) ?? '';
    const isTicked = below(picker.ticked, table, 0).length > 0;
    return h('div', {key: name},
        checkbox(isolated(name), isTicked, (checked) => picker.onChange((checked ? withTable : withoutTable)(picker.ticked, table)),
            isolated(`${table.many ? 'An array of rows' : 'One row'} of ${table.table}`)),
        isTicked && table.joined && h('div.indented', branches(table, picker)));
})];

/** Joins a table by columns, after the node has said what the entry means. @type {Component<{stream: string, root: string} & Picker>} */
const OwnJoin = component(({stream, root, ticked, onChange}) => {
    const [{entry}, set] = useForm({entry: ''});
    const {busy, error, run} = useRunner();
    async function join() {
        const tree = treeOf(root, ticked);
        const {tables} = await send(actions.previewTree(stream, {...tree, with: [...tree.with, entry]}));
        onChange(tables.filter(({joined}) => joined));
        set({entry: ''});
    }
    return disclosure('Join a table without a foreign key, or under another name',
        Field({label: 'Join', code: true, value: entry, onInput: (text) => set({entry: text}), onEnter: () => run(join),
            refusal: entry.trim() && 'Add this join, or empty the field.',
            placeholder: 'customers on customer_id = id as customer', hint: 'The column of the outer table stands before the =.'}),
        problem(error), h('div.actions', adminButton({label: 'Add the join', small: true, busy, onClick: () => run(join)})));
});

/** @type {Component<{stream: string, value: string, onChange: (root: string) => void}>} */
const Root = component(({stream, value, onChange}) => loaded(useQuery(queries.tables(stream)), ({tables}) =>
    Select({label: 'Root table', value, onChange, hint: 'Each of its rows is one document.',
        options: ['', ...tables.map(({name}) => name)].map((name) => [name, name || 'Choose a table'])})));

/** @type {Component<{stream: string, choice?: Child, edited?: string, stored?: Api.TableChoice[]}>} */
const Editor = component(({stream, choice, edited, stored = []}) => {
    const [{name, root, ticked}, set] =
        useForm({name: edited ?? '', root: stored[0]?.table ?? '', ticked: stored.filter(({joined}) => joined)});
    useLayoutEffect(() => (edited ? undefined : set({root: '', ticked: []})), [stream]);
    const tree = treeOf(root, ticked);
    const preview = useQuery(useSettled(root !== '' && actions.previewTree(stream, tree)), {keep: true});
    // The tables stay while the node refuses a tree, so that one can be unticked.
    const offered = useRef(stored);
    offered.current = preview.data?.tables ?? offered.current;
    const [top] = offered.current;
    /** @type {Picker} */
    const picker = {offered: offered.current, ticked, onChange: (changed) => set({ticked: changed})};
    const action = edited ? actions.updateDocuments(edited, tree) : actions.createDocuments(name || 'NAME', stream, tree);
    const {busy, error, run} = useRunner();
    const guard = useGuard(queries.documents(name), useQuery(edited !== undefined && queries.documents(edited)).data);
    async function save() {
        if (edited) {
            await guard(action);
        }
        const saved = /** @type {Api.Created<Api.Documents>} */ (await send(action));
        announce(action, saved.existed ? outcomes.created(saved) : outcomes.documentsState(saved, `${saved.name} is saved.`));
        go(href(['documents', name]));
    }
    return form(() => run(save), h('div.with-aside',
        card({title: 'What a document holds'},
            fieldRow(!edited && Field({label: 'Name', value: name, onInput: (text) => set({name: text}), required: true,
                pattern: NAME_PATTERN, placeholder: 'order_docs', hint: `Readers name the table documents.${name || 'NAME'}.`}),
            choice, Root({stream, value: root, onChange: (table) => set({root: table, ticked: []})})),
            top?.table === root && [fieldset('Related tables', branches(top, picker)), OwnJoin({stream, root, ...picker})]),
        h('aside', {'aria-label': 'Preview'}, h('div.sticky', {tabIndex: 0}, card({title: 'A real document'},
            root ? loaded(preview, realDocument) : h('p.muted', 'Choose the root table to see its first row.')))),
        checks(preview.data),
        card({}, equivalent(action), problem(error), h('div.actions',
            adminButton({label: 'Build the documents', look: 'primary', busy, refusal: root ? undefined : 'Choose the root table.'})))));
});

/** @type {Component<{stream: string, edited: string}>} */
const Stored = component(({stream, edited}) =>
    loaded(useQuery(actions.previewDocuments(edited)), ({tables}) => Editor({stream, edited, stored: tables})));

/** @type {Page} */
export const page = ({route}) => h('div.walk.broad',
    PageHead({title: route.query.edit ? `Edit ${route.query.edit}` : 'Define documents', parent: ['Documents', '#/documents'],
        help: 'documents'}),
    WithStream({route, view: (stream, choice) => (route.query.edit
        ? Stored({stream, edited: route.query.edit, key: route.query.edit}) : Editor({stream, choice}))}));
