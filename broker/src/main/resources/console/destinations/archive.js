// The cards of an archive: how far it reaches, from when it can show each table as it was, and the streams that are filled from it.
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {count, counted, offset, sentence} from '../logic/format.js';
import {component, h} from '../ui/h.js';
import {card, facts, meter, notice} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, mark, nameLink, prose, Time} from '../ui/text.js';

const SHOWN_TABLES = 100;

/** @type {Record<Api.ArchiveTables['tables'][0]['backfill'], Status>} the most urgent first */
const BACKFILLS = {
    failed: {tone: 'warn', word: 'Failed'}, useless: {tone: 'warn', word: 'Cannot help'}, running: {tone: 'info', word: 'Running'},
    due: {tone: 'info', word: 'Due'}, none: {tone: 'info', word: 'None'},
};

/** @param {string} name @param {Api.ArchiveTables} archive */
const reachCard = (name, {reach}) => card({title: 'How far it reaches',
    actions: h('a', {href: href(['destinations', name], {tab: 'attempts'})}, 'The last files')},
reach ? facts([
    ['Written from', `offset ${offset(reach.start)}`],
    ['Until', `before offset ${offset(reach.until)}`],
    ['Last commit', Time({at: reach.committed_at})],
]) : h('p.muted', 'The target has confirmed no file yet.'));

/** @param {Api.Fill[]} fills */
const fillsCard = (fills) => fills.length > 0 && card({title: 'Streams filled from it', flush: true},
    table('Fills', fills, ({stream}) => stream, [
        {title: 'Stream', cell: ({stream}) => nameLink(href(['events'], {stream}), stream)},
        {title: 'State', cell: ({state, failure}) => mark(state === 'done' ? {tone: 'good', word: 'Done'}
            : failure ? {tone: 'warn', word: 'Retrying'} : {tone: 'info', word: 'Filling'})},
        {title: 'Range', cell: ({start, until}) => `From ${offset(start)} until ${offset(until)}`},
        {title: 'Progress', kind: 'wide', cell: ({stream, state, events, total_events: total, failure}) => [
            `${count(events)} of ${counted(total, 'event')}`, state === 'filling' && meter(events / total, `Progress of ${stream}`),
            failure && h('span.error', prose(sentence(failure)))]},
    ]));

/** @param {Api.ArchiveTables} archive */
function tablesCard({tables, backfill_every: every}) {
    const shown = Object.keys(BACKFILLS).flatMap((state) => tables.filter((one) => one.backfill === state)).slice(0, SHOWN_TABLES);
    return tables.length > 0 && card({title: 'Tables as they were', flush: true},
        every === '0s'
            && notice('info', prose('The archive takes no backfills by itself. The setting `backfill_every` turns them on.')),
        table('Tables of the archive', shown, (one) => one.table, [
            {title: 'Table', kind: 'wide', cell: ({table: text, reason, obstacle}) => [h('span.name', isolated(text)),
                obstacle ? h('span.error', prose(sentence(obstacle))) : reason && h('span.hint', prose(sentence(reason)))]},
            {title: 'Next backfill', cell: ({backfill}) => mark(BACKFILLS[backfill])},
            {title: 'Answers from', kind: 'number', cell: ({from}) => (from === null ? 'No answer' : Time({at: from}))},
        ]),
        tables.length > shown.length && pager(`These are ${shown.length} of ${count(tables.length)} tables.`));
}

/** @type {Component<{name: string}>} */
export const Archive = component(({name}) => {
    const {data} = useQuery(queries.archiveTables(name), {everyMillis: 5000});
    const fills = useQuery(queries.fills(), {everyMillis: 5000}).data?.fills.filter(({sink}) => sink === name) ?? [];
    return data && [reachCard(name, data), fillsCard(fills), tablesCard(data)];
});
