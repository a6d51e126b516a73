// The card that says from when an archive can show each table as it was.
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {count, sentence} from '../logic/format.js';
import {component, h} from '../ui/h.js';
import {card, notice} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, mark, prose, Time} from '../ui/text.js';

const SHOWN_TABLES = 100;

/** @type {Record<Api.ArchiveTables['tables'][0]['backfill'], Status>} the most urgent first */
const BACKFILLS = {
    failed: {tone: 'warn', word: 'Failed'}, useless: {tone: 'warn', word: 'Cannot help'}, running: {tone: 'info', word: 'Running'},
    due: {tone: 'info', word: 'Due'}, none: {tone: 'info', word: 'None'},
};

/** @type {Component<{name: string}>} */
export const ArchiveTables = component(({name}) => {
    const {data} = useQuery(queries.archiveTables(name), {everyMillis: 5000});
    const tables = data?.tables ?? [];
    const shown = Object.keys(BACKFILLS).flatMap((state) => tables.filter((one) => one.backfill === state)).slice(0, SHOWN_TABLES);
    return tables.length > 0 && card({title: 'Tables as they were', flush: true},
        data?.backfill_every === '0s'
            && notice('info', prose('The archive takes no backfills by itself. The setting `backfill_every` turns them on.')),
        table('Tables of the archive', shown, (one) => one.table, [
            {title: 'Table', kind: 'wide', cell: ({table: text, reason, obstacle}) => [h('span.name', isolated(text)),
                obstacle ? h('span.error', prose(sentence(obstacle))) : reason && h('span.hint', prose(sentence(reason)))]},
            {title: 'Next backfill', cell: ({backfill}) => mark(BACKFILLS[backfill])},
            {title: 'Answers from', kind: 'number', cell: ({from}) => (from === null ? 'No answer' : Time({at: from}))},
        ]),
        tables.length > shown.length && pager(`These are ${shown.length} of ${count(tables.length)} tables.`));
});
