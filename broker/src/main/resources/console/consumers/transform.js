// The fields of a transform, and the newest events beside what it makes of them.
import {useEffect} from 'preact/hooks';
import * as actions from '../api/actions.js';
import {useQuery, useSettled} from '../api/hooks.js';
import {useTableNames, useWholeName} from '../events/parts.js';
import {offset, sentence} from '../logic/format.js';
import {stringify} from '../logic/json.js';
import {warningsOf} from '../sources/old-values.js';
import {button} from '../ui/button.js';
import {Code} from '../ui/code.js';
import {checkbox, Field, fieldRow, Select, TextArea} from '../ui/form.js';
import {component, h} from '../ui/h.js';
import {loaded, notice} from '../ui/layout.js';
import {helpLink, isolated, mono} from '../ui/text.js';
import {tidy} from './filter.js';

/** @typedef {import('../logic/transform.js').TransformFields} Fields @typedef {import('../logic/transform.js').Rule} Rule */

/** @type {[Rule['kind'], string][]} */
const RULES = [['exclude', 'Hide'], ['mask', 'Mask'], ['rename', 'Rename'], ['include', 'Keep only']];

/** @type {Component<{stream: string, rule: Rule, label: string, suggestions?: string[], onChange: (rule: Rule) => void}>} */
const RuleTable = component(({stream, rule, onChange, ...field}) => {
    // A stored rule keeps its text, because saving another setting must not change it. Only typing sets the member whole.
    const {name, error} = useWholeName(stream, 'whole' in rule ? rule.table : '');
    useEffect(() => void (name !== undefined && name !== rule.whole && onChange({...rule, whole: name})));
    return Field({...field, value: rule.table, onInput: (table) => onChange({...rule, table, whole: undefined}), placeholder: 'All tables',
        hint: error ? sentence(error.message) : name !== undefined && name !== rule.table && ['That is ', isolated(name), '.']});
});

/**
 * @param {Rule} rule @param {number} number @param {{stream: string, suggestions?: string[]}} tables @param {boolean} reshapes
 * @param {(changed: Rule[]) => void} replace
 */
const ruleRow = (rule, number, tables, reshapes, replace) => fieldRow(
    Select({label: `Rule ${number}`, value: rule.kind, onChange: (kind) => replace([{...rule, kind: /** @type {Rule['kind']} */ (kind)}]),
        options: RULES.filter(([kind]) => reshapes || kind !== 'rename')}),
    RuleTable({...tables, rule, label: `Table of rule ${number}`, onChange: (changed) => replace([changed])}),
    Field({label: `Column of rule ${number}`, value: rule.column, onInput: (column) => replace([{...rule, column}]),
        required: rule.kind !== 'include', placeholder: rule.kind === 'include' ? 'No column' : ''}),
    rule.kind === 'rename'
        && Field({label: `New name of rule ${number}`, value: rule.to, onInput: (to) => replace([{...rule, to}]), required: true}),
    button({label: 'Delete', about: `rule ${number}`, onClick: () => replace([])}));

/** @type {[string, string][]} */
const FORMATS = [
    ['native', 'The whole event'], ['row', 'The bare row'], ['cloudevents', 'A CloudEvent'], ['debezium', 'As Debezium writes it'],
    ['debezium-schema', 'Debezium with the schema of Kafka Connect'], ['debezium-legacy', 'Debezium’s envelope with Penstock’s values'],
    ['sequin', 'As Sequin writes it'], ['body', 'Built by an expression'],
];

/** @typedef {{formats?: [string, string][], reshapes?: boolean}} Offer without `reshapes`, a transform can only hide */

/** @type {Component<{stream: string, fields: Fields, onChange: (fields: Fields) => void} & Offer>} */
export const TransformFields = component(({stream, fields, onChange, formats = FORMATS, reshapes = true}) => {
    const {rules, format, body, context = true} = fields;
    const tables = {stream, suggestions: useTableNames(stream)};
    return [
        rules.map((rule, index) =>
            ruleRow(rule, index + 1, tables, reshapes, (changed) => onChange({...fields, rules: rules.toSpliced(index, 1, ...changed)}))),
        h('div.actions',
            button({label: 'Add a rule for a column', icon: 'plus', small: true,
                onClick: () => onChange({...fields, rules: [...rules, {kind: 'exclude', table: '', column: '', to: ''}]})}),
            h('span.hint', `A rule ${reshapes ? 'hides, masks or renames' : 'hides or masks'} it for this group. The stream keeps it.`)),
        rules.length > 0 && checkbox('Allow tables and columns that do not exist yet', fields.allowsUnknown,
            (allowsUnknown) => onChange({...fields, allowsUnknown})),
        checkbox(`Hide the context of transactions${Array.isArray(context) ? `, except ${context.join(', ')}` : ''}`, context !== true,
            (hidden) => onChange({...fields, context: hidden ? false : undefined})),
        reshapes && formats.length > 0 && Select({label: 'Message', value: format,
            onChange: (word) => onChange({...fields, format: word}), options: formats, hint: helpLink('formats', 'Help on formats')}),
        format === 'body' && TextArea({label: 'Expression of the message', value: body, required: true,
            onInput: (text) => onChange({...fields, body: text}),
            hint: ['An example is ', mono('{"text": "Order " + record.id + " is " + record.status}'), '.']}),
    ];
});

/** @param {Api.TransformTest['results'][0]} result */
const comparison = ({offset: at, input, output, error}) => h('div.beside', {key: at},
    Code({label: `Event ${offset(at)}`, text: stringify(input, '  ')}),
    error === undefined
        ? Code({label: `Message of event ${offset(at)}`, text: stringify(output, '  ')})
        : notice('warn', 'The transform fails, so this event would become a dead letter. ', isolated(sentence(error))));

/** @type {Component<{stream: string, filter: Api.Filter, transform: Api.Transform}>} */
export const TransformTrial = component(({stream, filter, transform}) => {
    const state = useQuery(useSettled(actions.testTransform(stream, tidy(filter), transform)), {everyMillis: 10_000, keep: true});
    return h('div.stack', loaded(state, ({results}) => [
        warningsOf(stream, state.data),
        results.length === 0 && h('p.muted', 'No stored event matches the filter, so the transform cannot be tried yet.'),
        results.map(comparison),
    ]));
});
