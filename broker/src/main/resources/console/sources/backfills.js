import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import * as queries from '../api/queries.js';
import {href} from '../logic/address.js';
import {count, counted, rate, sentence} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionButton, confirmButton} from '../ui/action.js';
import {button} from '../ui/button.js';
import {component, h} from '../ui/h.js';
import {card, empty, loaded, meter} from '../ui/layout.js';
import {pager, table} from '../ui/table.js';
import {isolated, mark, prose, Time} from '../ui/text.js';

const LISTED = 100;

/** @type {Record<Api.Backfill['state'], Status>} */
const STATES = {
    running: {tone: 'info', word: 'Running'}, paused: {tone: 'idle', word: 'Paused'}, done: {tone: 'good', word: 'Done'},
    canceled: {tone: 'idle', word: 'Canceled'}, failed: {tone: 'bad', word: 'Failed'},
};

/** @param {Api.Backfill} backfill */
const isUnfinished = ({state}) => state === 'running' || state === 'paused';

/** @param {Api.Backfill} backfill */
function progress(backfill) {
    const {rows, estimated_rows: estimate, reason, table: name} = backfill;
    return [
        isUnfinished(backfill) && estimate > rows
            ? [`${count(rows)} of about ${counted(estimate, 'row')}`, meter(rows / estimate, `Progress of ${name}`)]
            : counted(rows, 'row'),
        reason && h(isUnfinished(backfill) && !backfill.retrying ? 'span.hint' : 'span.error', prose(sentence(reason))),
    ];
}

/** @param {Api.Backfill} backfill */
function buttons(backfill) {
    const about = `the backfill of ${backfill.table}`;
    const verb = backfill.state === 'paused' ? 'resume' : 'pause';
    return isUnfinished(backfill) && [
        actionButton({label: verb === 'pause' ? 'Pause' : 'Resume', about, small: true}, actions.controlBackfill(backfill, verb),
            (result) => outcomes.backfillState(result, verb === 'pause' ? 'paused' : 'running')),
        confirmButton({label: 'Stop', about, small: true, look: 'danger'}, {
            question: `Stop ${about}?`,
            consequence: 'The rows that it has copied stay in the stream. A new backfill begins with the first row.',
            action: actions.controlBackfill(backfill, 'cancel'), done: (result) => outcomes.backfillState(result, 'canceled'),
        }),
    ];
}

/** @type {Component<{source: string}>} */
export const Backfills = component(({source}) => {
    const state = useQuery(queries.backfills(source), {everyMillis: 2000});
    return card({flush: true}, loaded(state, ({backfills}) => {
        const sorted = backfills.toSorted((one, other) => Number(isUnfinished(other)) - Number(isUnfinished(one)) || other.id - one.id);
        return sorted.length === 0
            ? empty('history', 'No backfill has run', 'A backfill copies the existing rows of a table into the stream.',
                button({label: 'Choose a table', href: href(['sources', source], {tab: 'tables'})}))
            : [table('Backfills', sorted.slice(0, LISTED), ({id}) => String(id), [
                {title: 'Table', cell: ({table: name, group}) =>
                    [h('span.name', isolated(name)), group && h('span.hint', `only for ${group}`)]},
                {title: 'State', cell: (backfill) => mark(STATES[backfill.state])},
                {title: 'Progress', kind: 'wide', cell: progress},
                {title: 'Speed', kind: 'number', cell: (backfill) => rate(backfill.average_rows_per_second)},
                {title: 'Started', cell: (backfill) => Time({at: backfill.started_at})},
                {title: 'Actions', kind: 'buttons', cell: buttons},
            ]), sorted.length > LISTED && pager(`These are the newest ${LISTED} of ${count(sorted.length)} backfills.`)];
    }));
});
