// The cards that say whether the copy of a sink equals its source.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {count, counted, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionButton, confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, facts, meter, notice} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {badge, isolated, mark, mono, muted, prose, Time} from '../ui/text.js';

/** @typedef {NonNullable<Api.SinkVerification['last']>} Run */

const SHOWN_ROWS = 20;
const SHOWN_TABLES = 100;

/** @type {Record<Run['state'], Parameters<typeof badge>[0]>} */
const STATES = {
    running: {tone: 'info', word: 'Running'}, equal: {tone: 'good', word: 'Equal'}, different: {tone: 'bad', word: 'Differs'},
    failed: {tone: 'warn', word: 'Not verified'}, canceled: {tone: 'info', word: 'Canceled'},
};

/** @param {Run} run */
const total = ({missing, different, surplus}) => missing + different + surplus;

/** @param {Run} run */
const found = ({missing, different, surplus}) => `${count(missing)} missing, ${count(different)} different, ${count(surplus)} surplus`;

/** @param {string | null} [obstacle] */
const refusalOf = (obstacle) => (obstacle ? `The copy cannot be verified, because ${obstacle}.` : undefined);

/** @param {string} name @param {string} about @param {string | null} [obstacle] */
export const verifyButton = (name, about, obstacle) => actionButton({label: 'Verify', about, small: true, refusal: refusalOf(obstacle)},
    actions.verifySink(name, false), outcomes.verificationState);

/** @param {string} name @param {string} about @param {string | null} [obstacle] */
export const repairButton = (name, about, obstacle) => confirmButton({label: 'Repair', about, small: true, refusal: refusalOf(obstacle)}, {
    question: `Make the copy of ${name} equal to its source?`,
    consequence: 'This writes the rows that are missing or different. It deletes the rows that the source does not have, '
        + 'unless another sink may have written them.',
    action: actions.verifySink(name, true), done: outcomes.verificationState,
});

/** @param {string} name @param {Api.SinkVerification} verification */
const buttons = (name, {running, obstacle}) => (running
    ? actionButton({label: 'Stop', about: 'the verification', small: true}, actions.cancelVerification(name), outcomes.verificationState)
    : [verifyButton(name, 'the copy', obstacle), repairButton(name, 'the copy', obstacle)]);

/** @param {{rows: number, estimated_rows: number, activity?: string}} run @param {string} [more] */
const progress = (run, more = '') => h('div.stack',
    `${count(run.rows)} of about ${counted(run.estimated_rows, 'row')} read${more}`,
    meter(run.rows / Math.max(1, run.estimated_rows), 'Rows read'), run.activity && muted(sentence(run.activity)));

/** @param {Run} run */
function details(run) {
    const rows = (run.state === 'different' ? run.differences ?? [] : []).slice(0, SHOWN_ROWS).map((row, index) => ({...row, index}));
    return [
        (run.problems ?? []).map((problem) => notice('warn', sentence(problem))),
        run.not_compared?.map((what) => notice('info', 'Not compared: ', prose(what))),
        rows.length > 0 && table('Rows that differ', rows, ({index}) => String(index), [
            {title: 'Row', cell: ({kind}) => kind},
            {title: 'In', cell: ({target}) => mono(target)},
            {title: 'Key', cell: ({key}) => mono(key)},
            {title: 'Columns', cell: ({columns}) => columns.join(', ')},
        ]),
        rows.length > 0 && total(run) > rows.length && muted(`These are the first ${rows.length} of ${count(total(run))}.`),
    ];
}

/** @type {Record<Api.SinkVerification['tables'][0]['state'], Status>} the most urgent first */
const TABLE_STATES = {
    stale: {tone: 'warn', word: 'Stale'}, filling: {tone: 'info', word: 'Filling'},
    partial: {tone: 'info', word: 'Partial'}, current: {tone: 'good', word: 'Current'},
};

/** @type {Status} A table is current only up to the position of its sink. */
const NOT_UPDATED = {tone: 'warn', word: 'Not updated'};

/** @param {Api.Sink} sink @param {Api.SinkVerification} verification */
function tablesCard(sink, {tables, reconciling}) {
    const isStopped = sink.state !== 'active' || Boolean(sink.held ?? sink.failing_since);
    const shown = Object.keys(TABLE_STATES).flatMap((state) => tables.filter((one) => one.state === state)).slice(0, SHOWN_TABLES);
    return tables.length > 0 && card({title: 'Tables', flush: true},
        reconciling && notice('info', progress(reconciling)),
        table('Tables of the copy', shown, (one) => one.table, [
            {title: 'Table', kind: 'wide', cell: ({table: name, reasons, obstacle}) => [h('span.name', isolated(name)),
                reasons?.map((reason) => h('span.hint', prose(sentence(reason)))), obstacle && h('span.error', prose(sentence(obstacle)))]},
            {title: 'State', cell: ({state}) => mark(isStopped && state === 'current' ? NOT_UPDATED : TABLE_STATES[state])},
            {title: 'Last found equal', kind: 'number', cell: ({equal_at: at}) => (at === null ? 'Never' : Time({at, ago: true}))},
        ]),
        tables.length > shown.length && pager(`These are ${shown.length} of ${count(tables.length)} tables. Current ones come last.`));
}

/** @type {Component<{sink: Api.Sink}>} */
export const Verification = component(({sink}) => {
    const {name} = sink;
    const {data} = useQuery(queries.sinkVerification(name), {everyMillis: 2000});
    if (!data || (data.obstacle !== null && data.last === null)) {
        return data && tablesCard(sink, data);
    }
    const {equal_at: equalAt, running, last} = data;
    return [tablesCard(sink, data), card({title: 'Comparison with the source', actions: buttons(name, data)}, facts([
        ['Last verified as a whole', equalAt === null ? 'Never' : Time({at: equalAt, ago: true})],
        running !== null && ['Running', progress(running, `: ${found(running)}`)],
        last !== null && ['Last result', h('div.actions', badge(STATES[last.state]), Time({at: last.ended_at ?? last.started_at}),
            muted(`${counted(last.rows, 'row')}${last.partial ? ' of some tables' : ''} read`))],
        last !== null && total(last) > 0 && [last.state === 'equal' ? 'Repaired' : 'Found', found(last)],
    ]), last && details(last))];
});
