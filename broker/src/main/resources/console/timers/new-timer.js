// The form of a new timer, beside what Postgres has for it.
import {useLayoutEffect} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useForm, useQuery, useSettled} from '../api/hooks.js';
import {send} from '../api/http.js';
import * as queries from '../api/queries.js';
import {useRisks} from '../consumers/risks.js';
import {checks} from '../documents/preview.js';
import {WithStream} from '../events/parts.js';
import {href} from '../logic/address.js';
import {counted} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {go} from '../shell/router.js';
import {adminButton, announce} from '../ui/action.js';
import {equivalent} from '../ui/code.js';
import {Field, fieldRow, form, NAME_PATTERN, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {card, loaded, PageHead} from '../ui/layout.js';
import {useRunner} from '../ui/runner.js';
import {nextRows} from './timer.js';

/** @type {Api.TimerRule & {name: string}} */
const DEFAULTS = {name: '', table: '', due: '', where: '', time_zone: 'UTC', max_overdue: '7d'};

/** @param {Api.TimerRule} rule @param {(change: Partial<Api.TimerRule>) => void} set */
const ruleFields = (rule, set) => [
    Field({label: 'Due', code: true, required: true, value: rule.due, onInput: (due) => set({due}), placeholder: 'created_at + 30m',
        hint: 'A column with a time, and perhaps an offset.'}),
    Field({label: 'Condition', code: true, value: rule.where, onInput: (where) => set({where}), placeholder: 'status = \'new\'',
        hint: 'A row fires only if this is true when it is due. Leave it empty for all rows.'}),
    fieldRow(
        Field({label: 'Limit for overdue rows', value: rule.max_overdue, onInput: (text) => set({max_overdue: text}),
            hint: 'A row that is more overdue when it is written, as in an import, is late.'}),
        Select({label: 'Late rows', value: rule.late_rows ?? 'hold', onChange: (word) => set({late_rows: word === 'skip' ? word : 'hold'}),
            options: [['hold', 'Hold back'], ['skip', 'Skip']]}),
        Field({label: 'Time zone', required: true, value: rule.time_zone, onInput: (text) => set({time_zone: text}),
            hint: 'It applies to a column of the type timestamp or date.'})),
];

/** @param {Api.TimerCheck} check */
const preview = (check) => [nextRows(check),
    check.overdue !== undefined && check.overdue > 0 && h('p.hint', `The timer leaves out ${counted(check.overdue, 'overdue row')}.`)];

/** @type {Component<{stream: string, choice?: Child}>} */
const NewTimer = component(({stream, choice}) => {
    const [{name, ...rule}, set] = useForm(DEFAULTS);
    useLayoutEffect(() => set({table: ''}), [stream]);
    const isComplete = rule.table !== '' && rule.due !== '';
    const published = useQuery(queries.tables(stream));
    const check = useQuery(useSettled(isComplete && actions.checkTimer(stream, rule)), {keep: true});
    const {accepting, failure} = useRisks(stream);
    const action = accepting(actions.createTimer(name || 'NAME', stream, rule));
    const {busy, error, run} = useRunner();
    async function save() {
        const timer = await send(action);
        announce(action, timer.existed ? outcomes.created(timer) : outcomes.timerState(timer, 'added'));
        go(href(['timers', name]));
    }
    return form(() => run(save), h('div.with-aside',
        card({title: 'Which rows fire, and when'},
            fieldRow(Field({label: 'Name', value: name, onInput: (text) => set({name: text}), required: true, pattern: NAME_PATTERN,
                placeholder: 'unpaid', hint: `Readers name the table timers.${name || 'NAME'}.`}),
            choice, loaded(published, ({tables}) => Select({label: 'Table', value: rule.table, onChange: (table) => set({table}),
                options: ['', ...tables.map((table) => table.name)].map((table) => [table, table || 'Choose a table'])}))),
            ruleFields(rule, set)),
        h('aside', {'aria-label': 'Preview'}, h('div.sticky', {tabIndex: 0}, card({title: 'The next rows'},
            isComplete ? loaded(check, preview) : h('p.muted', 'Choose the table and the due time to see them.')))),
        checks(check.data),
        card({}, equivalent(action), failure(error), h('div.actions',
            adminButton({label: 'Add the timer', look: 'primary', busy, refusal: rule.table ? undefined : 'Choose the table.'})))));
});

/** @type {Page} */
export const page = ({route}) => h('div.walk.broad',
    PageHead({title: 'Add a timer', parent: ['Timers', '#/timers'], help: 'timers'}),
    WithStream({route, view: (stream, choice) => NewTimer({stream, choice})}));
