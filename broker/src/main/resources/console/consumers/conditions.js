// The expression of a filter, which somebody types or picks from columns and operators.
import {useState} from 'preact/hooks';
import {expressionOf, OPERATORS, takesValue} from '../logic/conditions.js';
import {button} from '../ui/button.js';
import {Field, fieldRow, fieldset, Select} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {helpLink, mono} from '../ui/text.js';

/** @typedef {import('../logic/conditions.js').Condition} Condition @typedef {import('../logic/conditions.js').Column} Column */

/** @type {Record<string, string>} by operator */
const EXAMPLES = {'in': 'paid, sent', 'not in': 'paid, sent', 'like': '%@example.com'};

/** @param {Condition} condition @param {number} number @param {Column[]} columns @param {(changed: Condition[]) => void} replace */
const conditionRow = (condition, number, columns, replace) => fieldRow(
    Select({label: `Column ${number}`, value: condition.column, onChange: (column) => replace([{...condition, column}]),
        options: [...new Set([...columns.map(({name}) => name), condition.column])].map((name) => [name, name])}),
    Select({label: `Operator ${number}`, value: condition.operator, onChange: (operator) => replace([{...condition, operator}]),
        options: OPERATORS}),
    takesValue(condition.operator) && Field({label: `Value ${number}`, value: condition.value, required: true,
        onInput: (value) => replace([{...condition, value}]),
        placeholder: EXAMPLES[condition.operator] ?? columns.find(({name}) => name === condition.column)?.type}),
    button({label: 'Delete', about: `condition ${number}`, onClick: () => replace([])}));

/**
 * The field always has the whole expression. Once somebody types in it, the picked conditions are only a part of its text.
 * @type {Component<{columns: Column[], where: string, onChange: (where: string) => void}>}
 */
export const Conditions = component(({columns, where, onChange}) => {
    const [{typed, picked}, set] = useState({typed: where, picked: /** @type {Condition[]} */ ([])});
    /** @param {string} text @param {Condition[]} conditions */
    function change(text, conditions) {
        set({typed: text, picked: conditions});
        onChange(expressionOf(text, conditions, columns));
    }
    const first = columns[0];
    return fieldset('Conditions', h('div.stack.conditions',
        picked.map((condition, index) =>
            conditionRow(condition, index + 1, columns, (changed) => change(typed, picked.toSpliced(index, 1, ...changed)))),
        h('div.actions',
            first && button({label: 'Add a condition', icon: 'plus', small: true,
                onClick: () => change(typed, [...picked, {column: first.name, operator: '==', value: ''}])}),
            helpLink('filters', 'Help on filters')),
        Field({label: 'Expression', value: where, onInput: (text) => change(text, []), code: true,
            hint: ['It is optional. An example is ', mono('record.status = \'paid\' AND record.email IS NOT NULL'), '.']})));
});
