// One event: its row, what became of it, and its transaction.
import {useState} from 'preact/hooks';
import {useQuery, useTask} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {comparison, differencesOf, keyText, tableOf, withPage} from '../logic/events.js';
import {counted, offset, shortened} from '../logic/format.js';
import {stringify} from '../logic/json.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {component, h} from '../ui/h.js';
import {card, disclosure, facts, loaded, PageHead} from '../ui/layout.js';
import {pager} from '../ui/table.js';
import {isolated, mono, Time} from '../ui/text.js';
import {actionTag, contextOf, cutNotice, Download, eventTable, hasContext, record} from './parts.js';
import {Trace} from './trace.js';

/** A page that was only opened must not search a long stream to its beginning. */
const MAX_HISTORY_PAGES = 8;

/** @param {Api.Event} event @param {AbortSignal} signal */
async function versionOf(event, signal) {
    const {stream, key} = event.metadata;
    /** @type {Api.Version[]} */
    let versions = [];
    let cursor = /** @type {string | null | undefined} */ (undefined);
    const found = () => versions.find((version) => version.event.offset === event.offset);
    for (let pages = 0; pages < MAX_HISTORY_PAGES && cursor !== null && (found()?.compared_with ?? 'nothing') === 'nothing'; pages++) {
        const page = await send(queries.history(stream, tableOf(event), stringify(key), cursor), {signal});
        versions = withPage(versions, page);
        cursor = page.next;
    }
    return found();
}

/** Postgres sends the old values only with REPLICA IDENTITY FULL. The row's history can have them anyway. @param {Api.Event} event */
function useComparison(event) {
    const [known, setKnown] = useState(/** @type {{id: string, version: Api.Version | undefined} | undefined} */ (undefined));
    const isSearched = event.action === 'update' && event.metadata.key !== null;
    useTask(async (signal) => {
        const version = isSearched ? await versionOf(event, signal).catch(() => undefined) : undefined;
        if (!signal.aborted) {
            setKnown({id: event.id, version});
        }
    }, [event.id]);
    return known?.id === event.id ? comparison(event, known.version) : {differences: differencesOf(event), text: 'Comparing…'};
}

/** @type {Component<{event: Api.Event}>} */
const Row = component(({event}) => {
    const {stream} = event.metadata;
    const {differences, text} = useComparison(event);
    const save = Download({whole: queries.event(stream, event.offset), name: `${stream}-${offset(event.offset)}.json`});
    const lead = /** @type {Record<string, string>} */ ({
        update: text,
        delete: 'A delete has the columns of the replica identity.',
        truncate: 'All rows of the table were deleted.',
        read: 'A backfill has read this row.',
        gap: 'The changes in this range are missing from the stream.',
    })[event.action];
    return card({title: event.metadata.table ? 'Row' : 'Content', lead, actions: !event.cut && save},
        cutNotice(event, save),
        event.record && record(event, differences),
        disclosure('Show as JSON', Code({label: 'JSON', text: stringify(event, '  ')})));
});

/** @param {Api.Event} event */
const origin = ({id, offset: at, metadata}) => card({title: 'Origin'}, facts([
    ['Committed', Time({at: metadata.commit_timestamp})],
    ['Stream', isolated(metadata.stream)],
    ['Offset', mono(offset(at))],
    ['Id', mono(id)],
    ['Commit LSN', mono(metadata.commit_lsn)],
    metadata.xid !== null && ['Transaction id', mono(String(metadata.xid))],
    hasContext(metadata) && ['Context', contextOf(metadata, 2_000)],
]));

/** @type {Component<{route: Route, event: Api.Event}>} */
const Transaction = component(({route, event}) => {
    const state = useQuery(queries.transaction(event.metadata.stream, event.offset, route.query.from), {keep: true});
    // A document belongs to no transaction of the database.
    const isEmpty = state.data?.transaction.events === 0;
    return !isEmpty && card({title: 'Its transaction', flush: true}, loaded(state, ({events, next, transaction}) => [
        eventTable('Events of the transaction', events),
        pager(`The transaction has ${counted(transaction.events, 'event')}${transaction.whole ? '' : ' that are stored, and others'}.`,
            'from' in route.query && ['First', href(route.segments)],
            next !== null && ['Next', href(route.segments, {from: offset(next)})]),
    ]));
});

/** @type {Page} */
export const page = component(({route}) => {
    const [, stream = '', id = ''] = route.segments;
    const state = useQuery(queries.event(stream, id, queries.PAGE_PREVIEW));
    const shown = state.data;
    const key = shown?.metadata.key;
    return [
        PageHead({
            title: shown?.metadata.table ? `${tableOf(shown)} ${shortened(keyText(shown.metadata.key), 60)}` : `Event ${id}`,
            parent: ['Events', href(['events'], {stream})],
            status: shown && actionTag(shown.action),
            actions: shown && [
                button({label: 'Events before it', href: href(['events'], {stream, until: offset(shown.offset)})}),
                key && button({label: 'History of this row', icon: 'history', look: 'primary',
                    href: href(['history'], {stream, table: tableOf(shown), key: stringify(key)})}),
            ],
        }),
        loaded(state, (event) => [
            h('div.columns.top', Row({event}), h('div.stack', Trace({stream, event: event.offset}), origin(event))),
            Transaction({route, event}),
        ]),
    ];
});
