// The columns that the publication leaves out.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import {listed} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionForm, dialogButton, obstacleOf} from '../ui/action.js';
import {Code} from '../ui/code.js';
import {Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {loaded, notice} from '../ui/layout.js';
import {isolated, prose} from '../ui/text.js';
import {script, useOtherRole} from './report.js';

const CHANGES = {
    Exclude: {
        act: actions.excludeColumn, lead: 'The column leaves the publication, so that its values never reach Penstock.',
        already: 'The publication leaves this column out already.', outcome: outcomes.excluded,
    },
    Include: {
        act: actions.includeColumn, lead: 'The column joins the publication, so that new events have its values.',
        already: 'The publication has this column already.', outcome: outcomes.included,
    },
};

/** @type {Component<{verb: keyof typeof CHANGES, source: string, name: string, columns: string[]}>} */
const ChangeColumn = component(({verb, source, name, columns}) => {
    const {act, lead, already, outcome} = CHANGES[verb];
    const [column, setColumn] = useState('');
    const [roleFields, role] = useOtherRole();
    const preview = useQuery(column !== '' && act(source, name, column, undefined, true));
    const action = column === '' ? undefined : act(source, name, column, role);
    return actionForm({action, obstacle: obstacleOf(preview), label: `${verb} the column`,
        done: (result) => outcome(name, column, result)},
        h('p', lead),
        Select({
            label: 'Column', value: column, onChange: setColumn,
            options: [['', 'Choose one'], ...columns.map((one) => /** @type {[string, string]} */ ([one, one]))],
        }),
        action && loaded(preview, ({cost, statements}) => (statements.length === 0
            ? notice('info', already)
            : [h('p', prose(cost)), Code({label: 'SQL', text: script(statements)})])),
        roleFields);
});

/** @param {Api.Table} table */
const excludedOf = ({columns}) => columns.filter(({excluded}) => excluded).map(({name}) => name);

/** @param {Api.Table} table */
export const excludedNote = (table) => excludedOf(table).length > 0 && h('span.hint', 'Excluded: ', isolated(listed(excludedOf(table), 5)));

/** Updates need the key, and with the full identity every column. @param {string} source @param {Api.Table} table */
export function columnButtons(source, table) {
    const {name, key, columns, replica_identity: identity} = table;
    const spare = columns.filter((one) => identity !== 'full' && !one.excluded && !key.includes(one.name)).map((one) => one.name);
    return /** @type {const} */ ([['Exclude', spare], ['Include', excludedOf(table)]]).map(([verb, names]) => names.length > 0
        && dialogButton({label: verb, about: `a column of ${name}`, small: true}, `${verb} a column of ${name}?`,
            ChangeColumn({verb, source, name, columns: names})));
}
