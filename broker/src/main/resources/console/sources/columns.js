// The columns that a source leaves out.
import {useState} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery} from '../api/hooks.js';
import {listed} from '../logic/format.js';
import * as outcomes from '../logic/outcomes.js';
import {actionForm, dialogButton, obstacleOf} from '../ui/action.js';
import {Code} from '../ui/code.js';
import {Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {loaded} from '../ui/layout.js';
import {isolated, prose} from '../ui/text.js';
import {script, useOtherRole} from './report.js';

const CHANGES = {
    Exclude: {act: actions.excludeColumn, outcome: outcomes.excluded},
    Include: {act: actions.includeColumn, outcome: outcomes.included},
};

/** @type {Component<{verb: keyof typeof CHANGES, source: string, name: string, columns: string[]}>} */
const ChangeColumn = component(({verb, source, name, columns}) => {
    const {act, outcome} = CHANGES[verb];
    const [column, setColumn] = useState('');
    const [roleFields, role] = useOtherRole();
    const preview = useQuery(column !== '' && act(source, name, column, undefined, true));
    const action = column === '' ? undefined : act(source, name, column, role);
    return actionForm({action, obstacle: obstacleOf(preview), label: `${verb} the column`,
        done: () => outcome(name, column)},
        Select({
            label: 'Column', value: column, onChange: setColumn,
            options: [['', 'Choose one'], ...columns.map((one) => /** @type {[string, string]} */ ([one, one]))],
        }),
        action && loaded(preview, ({cost, statements}) => [h('p', prose(cost)),
            statements.length > 0 && [Code({label: 'SQL', text: script(statements)}), roleFields]]));
});

/** @param {Api.Table} table */
const excludedOf = ({columns}) => columns.filter(({excluded}) => excluded).map(({name}) => name);

/** @param {Api.Table} table */
export const excludedNote = (table) => excludedOf(table).length > 0 && h('span.hint', 'Excluded: ', isolated(listed(excludedOf(table), 5)));

/** Events need the key. @param {string} source @param {Api.Table} table */
export function columnButtons(source, table) {
    const {name, key, columns} = table;
    const spare = columns.filter((one) => !one.excluded && !key.includes(one.name)).map((one) => one.name);
    return /** @type {const} */ ([['Exclude', spare], ['Include', excludedOf(table)]]).map(([verb, names]) => names.length > 0
        && dialogButton({label: verb, about: `a column of ${name}`, small: true}, `${verb} a column of ${name}?`,
            ChangeColumn({verb, source, name, columns: names})));
}
