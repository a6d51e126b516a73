// Steps 1 and 2: a database and its tables. The connection string has a password, so it is never in the address, and is stored
// without the password.
import {useLayoutEffect, useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {forgetDraft, useDraft} from '../api/drafts.js';
import {useForm, useQuery, useSettled, useStore} from '../api/hooks.js';
import {send} from '../api/http.js';
import {href} from '../logic/address.js';
import {count, counted} from '../logic/format.js';
import {ticking} from '../logic/names.js';
import * as outcomes from '../logic/outcomes.js';
import {hasPassword, storableUrl} from '../logic/shell.js';
import {amend, go} from '../shell/router.js';
import {watched} from '../shell/watch.js';
import {reportView} from '../sources/report.js';
import {matching, tableList} from '../sources/tables.js';
import {adminButton, announce} from '../ui/action.js';
import {button} from '../ui/button.js';
import {equivalent} from '../ui/code.js';
import {checkbox, Field, fieldRow, form, NAME_PATTERN} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, empty, loaded, notice, PageHead, problem, working} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {helpLink, isolated} from '../ui/text.js';
import {toast} from '../ui/toasts.js';
import {stepper} from './steps.js';

/** @typedef {Api.Database & {name: string}} Named */

/** The source that was checked is `database`. `chosenFor` is the database, without its password, to which the choice of tables belongs. */
const EMPTY = {
    url: '', name: '', accepts: false, lostPassword: false,
    database: /** @type {Named | undefined} */ (undefined), slots: /** @type {string[]} */ ([]),
    chosenFor: '', slot: '', publication: '', ticked: /** @type {string[] | undefined} */ (undefined),
};

const DRAFT = 'connect';

/** @typedef {{fields: typeof EMPTY, set: (change: Partial<typeof EMPTY>) => void}} Draft */

/**
 * A string is stored only once it has its host, because before that the password could be taken for a port.
 * @param {typeof EMPTY} fields
 */
function storable({url, database, ...fields}) {
    const isWhole = database !== undefined && storableUrl(url) === database.url;
    return {...fields, url: /@.*\//.test(url) || database ? storableUrl(url) : '', database: isWhole ? database : undefined,
        lostPassword: fields.lostPassword || hasPassword(url)};
}

/** The publication and unread slots cannot be judged before the next step has chosen among them. @param {Api.Report} report */
const beforeTables = (report) =>
    ({...report, findings: report.findings.filter(({check}) => !['publication', 'other_slots'].includes(check))});

/** The slots of this database that nobody reads. @param {Api.Report} report */
const unreadSlots = ({findings, database: address}) => [...findings.find(({check}) => check === 'other_slots')?.found
    .matchAll(/(\w+) \(database ([^,)]+)/g) ?? []].flatMap(([, slot = '', name]) => (address.includes(`/${name} as `) ? [slot] : []));

/** @param {Named} database @param {(report: Api.Report) => void} onDone @returns {import('../sources/report.js').Fixer} */
const fixer = (database, onDone) => ({action: (statements, as) => actions.fixDatabase(database, statements, as), onDone});

/** @type {Component<Draft & {onNext: (database: Named, slots: string[]) => void}>} */
const Connection = component(({fields, set, onNext}) => {
    const taken = useStore(watched).cluster?.sources.map(({name}) => name) ?? [];
    const [checked, setChecked] = useState(/** @type {{database: Named, report: Api.Report} | undefined} */ (undefined));
    const {busy, error, run} = useRunner();
    const database = {url: fields.url.trim(), name: fields.name || (taken.includes('main') ? '' : 'main'),
        accept_decoding_bugs: fields.accepts || undefined};
    // Every release of Postgres 14 can overlook an attached partition.
    const isOld = checked?.report.findings.some(({check, status, found}) =>
        check === 'server_version' && (['warn', 'fail'].includes(status) || found.startsWith('14.')));
    const report = JSON.stringify(checked?.database) === JSON.stringify(database) && !error ? checked?.report : undefined;
    const show = (/** @type {Api.Report} */ found) => setChecked({database, report: found});
    const action = actions.checkDatabase(database);
    return [
        card({}, form(() => run(async () => show(await send(action))),
            Field({label: 'Connection string', value: fields.url, required: true, code: true,
                onInput: (url) => set({url, lostPassword: false, database: undefined}),
                placeholder: 'postgresql://user:password@host/database?sslmode=require',
                hint: 'Paste it as your provider shows it, but not that of a pooler. Its password is stored encrypted.'}),
            fields.lostPassword && notice('info', 'The browser does not store the password. Add it again, or paste the whole string. '
                + 'Your other entries are kept.'),
            Field({label: 'Name of the source', value: fields.name, onInput: (name) => set({name, database: undefined}),
                pattern: NAME_PATTERN, required: taken.includes('main'), placeholder: taken.includes('main') ? '' : 'main',
                hint: taken.includes(fields.name) ? ['A source has this name already. You can edit it on ',
                    h('a', {href: href(['sources', fields.name])}, 'its page'), '.'] : 'Its stream gets the same name.'}),
            (fields.accepts || isOld) && checkbox('Accept the decoding bugs of this release', fields.accepts,
                (accepts) => set({accepts, database: undefined}),
                'It can silently lose changes, or stop sending them, when a publication or a table is altered beside an open transaction.'),
            problem(error),
            h('div.actions', adminButton({label: report ? 'Check again' : 'Check the database',
                look: report?.server ? undefined : 'primary', busy}),
                h('span.hint', 'Checking changes nothing in your database.')))),
        report && card({title: 'The doctor’s checks'}, reportView(beforeTables(report), fixer(database, show)),
            disclosure('Show the equivalent command', equivalent(action)),
            report.server && h('div.actions',
                button({label: 'Choose tables', look: 'primary', icon: 'arrow', onClick: () => onNext(database, unreadSlots(report)),
                    refusal: taken.includes(database.name) ? 'Give the source a name that no other has.' : undefined}))),
    ];
});

/** @type {Component<{tables: Api.Table[], chosen: string[], onChange: (chosen: string[]) => void}>} */
const Picker = component(({tables, chosen, onChange}) => {
    const [search, setSearch] = useState('');
    const found = matching(tables, search);
    const sound = found.filter((table) => !table.problem).map(({name}) => name);
    return [
        h('div.list-head', Field({label: 'Search the tables', type: 'search', value: search, onInput: setSearch}), h('div.actions',
            h('span.muted', `${count(chosen.length)} ticked`),
            button({label: `Tick all ${count(sound.length)}`, about: 'tables', small: true,
                onClick: () => onChange([...new Set([...chosen, ...sound])])}),
            button({label: 'Tick none', small: true, onClick: () => onChange([])}))),
        tableList(found, ({name}) =>
            checkbox(isolated(name), chosen.includes(name), (checked) => onChange(ticking(tables, chosen, name, checked)))),
    ];
});

/**
 * Checks the choice while it is made. If the source was refused, it never says that the database is ready.
 * @type {Component<{database: Named, refused: Loaded<unknown>['error'], onFixed: () => void}>}
 */
const Verdict = component(({database, refused, onFixed}) => {
    const settled = useSettled(database, 800);
    const state = useQuery(JSON.stringify(settled) === JSON.stringify(database) && actions.checkDatabase(database));
    if (refused && !state.data?.failed) {
        return problem(refused);
    }
    return state.data || state.error ? loaded(state, (report) => reportView(report, fixer(database, onFixed))) : working('Checking…');
});

/** @param {Named} source */
async function add(source) {
    const action = actions.addSource(source);
    const added = await send(action);
    announce(action, added.existed ? outcomes.created(added) : outcomes.sourceStarted(added, 'added'));
    added.warnings?.forEach((warning) => toast('info', warning));
    forgetDraft(DRAFT);
    go(href(['new-consumer'], {stream: added.stream}));
}

/** @type {Component<Draft & {database: Named}>} */
const TableChoice = component(({database, fields: {slots, slot, publication, ticked}, set}) => {
    const [{round, open}, setView] = useForm({round: 0, open: slot !== '' || publication !== ''});
    const own = {...database, slot: slot.trim() || undefined, publication: publication.trim() || undefined};
    const state = useQuery(actions.listTables({...database, publication: useSettled(own.publication, 800)}), {keep: true});
    // A table may have been dropped since it was ticked, and could then not be unticked.
    const tables = state.data?.tables.filter((table) => ticked?.includes(table.name) ?? table.published).map(({name}) => name) ?? [];
    const source = {...own, tables};
    const {busy, error, run} = useRunner();
    const again = () => setView({round: round + 1});
    const [tried, setTried] = useState('');
    const attempt = JSON.stringify([source, round]);
    const refused = tried === attempt ? error : undefined;
    // The check would fail, because Penstock cannot create a publication for a slot that exists.
    const lacksPublication = slots.includes(slot) && !own.publication && !state.data?.tables.some((table) => table.published);
    const missing = lacksPublication ? 'Name the publication that you made for this slot.'
        : tables.length === 0 ? 'Tick at least one table first.' : undefined;
    const capture = () => run(() => add(source).finally(() => setTried(attempt)));
    return [
        card({flush: true}, loaded(state, (data) => (data.tables.length === 0
            ? empty('source', 'This database has no tables', 'Create one with a primary key, then go back and check again.')
            : Picker({tables: data.tables, chosen: tables, onChange: (chosen) => set({ticked: chosen})})))),
        card({}, form(capture,
            slots.map((name) => checkbox(`Use the slot ${name}`, slot === name, (checked) => {
                set({slot: checked ? name : ''});
                setView({open: true});
            }, 'Nobody reads it. Tick this if you made it for Penstock, and name its publication below.')),
            h('details', {open, onToggle: (event) => setView({open: event.currentTarget.open})},
                h('summary', 'Use a slot or publication that I made myself'), h('div.stack', fieldRow(
                    Field({label: 'Slot', value: slot, onInput: (text) => set({slot: text}), code: true,
                        hint: 'It must use the plugin pgoutput.'}),
                    Field({label: 'Publication', value: publication, onInput: (text) => set({publication: text, ticked: undefined}),
                        code: true, hint: 'Penstock stores only the tables that you tick.'})), helpLink('slots', 'Help on slots'))),
            lacksPublication && notice('info', missing),
            !missing && [Verdict({database: source, refused, onFixed: again, key: `${round} ${refused}`}),
                disclosure('Show the equivalent command', equivalent(actions.addSource(source)))],
            h('div.actions', button({label: 'Back', onClick: () => go('#/connect')}),
                !missing && button({label: 'Check again', onClick: again}),
                adminButton({label: `Capture ${counted(tables.length, 'table')}`, look: 'primary', icon: 'arrow', busy,
                    refusal: missing})))),
    ];
});

/** @type {Page} */
export const page = component(({route}) => {
    const [fields, set] = useDraft(DRAFT, EMPTY, storable);
    const {database} = fields;
    const step = database && route.query.step === 'tables' ? 1 : 0;
    useLayoutEffect(() => void (step === 0 && route.query.step && amend({step: undefined})), [route]);
    /** @param {Named} checked @param {string[]} slots */
    function onNext(checked, slots) {
        const chosenFor = storableUrl(checked.url);
        const isSame = chosenFor === fields.chosenFor;
        set({database: checked, slots, chosenFor, ...(!isSame && {slot: '', publication: '', ticked: undefined})});
        go(href(['connect'], {step: 'tables'}));
    }
    return h('div.walk', {key: step},
        stepper(step),
        database && step === 1
            ? [PageHead({title: 'Choose tables', help: 'publications', takesFocus: true,
                lead: 'Penstock creates a publication for them and a replication slot, unless you name your own. '
                    + 'You can add more tables later.'}),
            TableChoice({database, fields, set})]
            : [PageHead({title: 'Connect a database', help: 'postgres', takesFocus: database !== undefined,
                lead: 'Penstock reads Postgres 14 or later through logical replication.'}),
            Connection({fields, set, onNext})]);
});
