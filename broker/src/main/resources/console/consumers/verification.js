// The card that says whether the copy of a sink equals its source.
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {count, counted, sentence} from '../logic/format.js';
import {actionButton, confirmButton} from '../ui/action.js';
import {component, h} from '../ui/h.js';
import {card, facts, meter, notice} from '../ui/layout.js';
import {table} from '../ui/table.js';
import {badge, mono, muted, Time} from '../ui/text.js';

/** @typedef {NonNullable<Api.SinkVerification['last']>} Run */

const SHOWN_ROWS = 20;

/** @type {Record<Run['state'], Parameters<typeof badge>[0]>} */
const STATES = {
    running: {tone: 'info', word: 'Running'}, equal: {tone: 'good', word: 'Equal'}, different: {tone: 'bad', word: 'Differs'},
    failed: {tone: 'warn', word: 'Not verified'}, canceled: {tone: 'info', word: 'Canceled'},
};

/** @param {Run} run */
const total = ({missing, different, surplus}) => missing + different + surplus;

/** @param {Run} run */
const found = ({missing, different, surplus}) => `${count(missing)} missing, ${count(different)} different, ${count(surplus)} surplus`;

/** @param {string} name @param {Api.SinkVerification} verification */
const buttons = (name, {running}) => (running
    ? actionButton({label: 'Stop', about: 'the verification', small: true}, actions.cancelVerification(name),
        () => 'The verification is canceled.')
    : [actionButton({label: 'Verify', about: 'the copy', small: true}, actions.verifySink(name, false),
        () => 'The verification has begun.'),
        confirmButton({label: 'Repair', about: 'the copy', small: true}, {
            question: `Make the copy of ${name} equal to its source?`,
            consequence: 'This writes the rows that are missing or different, and deletes all rows that the source does not have.',
            action: actions.verifySink(name, true), done: () => 'The repair has begun.',
        })]);

/** @param {Run} run */
const progress = (run) => h('div.stack',
    `${count(run.rows)} of about ${counted(run.estimated_rows, 'row')} read: ${found(run)}`,
    meter(run.rows / Math.max(1, run.estimated_rows), 'Rows read'), run.activity && muted(sentence(run.activity)));

/** @param {Run} run */
function details(run) {
    const rows = (run.state === 'different' ? run.differences ?? [] : []).slice(0, SHOWN_ROWS).map((row, index) => ({...row, index}));
    return [
        (run.problems ?? []).map((problem) => notice('warn', sentence(problem))),
        rows.length > 0 && table('Rows that differ', rows, ({index}) => String(index), [
            {title: 'Row', cell: ({kind}) => kind},
            {title: 'In', cell: ({target}) => mono(target)},
            {title: 'Key', cell: ({key}) => mono(key)},
            {title: 'Columns', cell: ({columns}) => columns.join(', ')},
        ]),
        rows.length > 0 && total(run) > rows.length && muted(`These are the first ${rows.length} of ${count(total(run))}.`),
    ];
}

/** @type {Component<{name: string}>} */
export const Verification = component(({name}) => {
    const {data} = useQuery(queries.sinkVerification(name), {everyMillis: (known) => (known?.running ? 1000 : 5000)});
    if (!data || (data.obstacle !== null && data.last === null)) {
        return null;
    }
    const {equal_at: equalAt, running, last} = data;
    return card({title: 'Comparison with the source', actions: buttons(name, data)}, facts([
        ['Last found equal', equalAt === null ? 'Never' : Time({at: equalAt, ago: true})],
        running !== null && ['Running', progress(running)],
        last !== null && ['Last result', h('div.actions', badge(STATES[last.state]), Time({at: last.ended_at ?? last.started_at}),
            muted(`${counted(last.rows, 'row')}${last.partial ? ' of migrated tables' : ''} read`))],
        last !== null && total(last) > 0 && [last.state === 'equal' ? 'Repaired' : 'Found', found(last)],
    ]), last && details(last));
});
