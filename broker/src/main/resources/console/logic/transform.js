// A transform as the lines of a form, and in words.
import {counted, listed} from './format.js';

/**
 * `whole` is the name that the node has made of `table`, which is as it was typed.
 * @typedef {{kind: 'exclude' | 'mask' | 'rename' | 'include', table: string, whole?: string, column: string, to: string}} Rule
 */
/**
 * `format` is `body` if the expression builds the message.
 * @typedef {{rules: Rule[], format: string, body: string, allowsUnknown: boolean, context?: Api.Transform['context']}} TransformFields
 */

const LISTS = /** @type {const} */ (['exclude', 'mask', 'include']);

/** @param {Api.Transform | null} [transform] @returns {TransformFields} */
export function fieldsOf(transform) {
    const named = LISTS.flatMap((kind) => Object.entries(transform?.[kind] ?? {})
        .flatMap(([table, columns]) => (columns.length > 0 ? columns : ['']).map((column) => ({kind, table, column, to: ''}))));
    const renamed = Object.entries(transform?.rename ?? {}).flatMap(([table, names]) =>
        Object.entries(names).map(([column, to]) => ({kind: /** @type {const} */ ('rename'), table, column, to})));
    return {
        rules: [...named, ...renamed], format: transform?.body ? 'body' : transform?.format ?? 'native', body: transform?.body ?? '',
        allowsUnknown: transform?.allow_unknown ?? false, context: transform?.context,
    };
}

/** @template T @param {Rule[]} rules @param {Rule['kind']} kind @param {(ofTable: Rule[]) => T} value */
function byTable(rules, kind, value) {
    const own = rules.filter((rule) => rule.kind === kind);
    const tables = [...new Set(own.map(({table}) => table))];
    return tables.length > 0
        ? Object.fromEntries(tables.map((table) => [table, value(own.filter((rule) => rule.table === table))]))
        : undefined;
}

/**
 * Undefined if it changes nothing. A line without a column is left out, but for an include, which then shows no column.
 * @param {TransformFields} fields @returns {Api.Transform | undefined}
 */
export function transformOf({rules, format, body, allowsUnknown, context}) {
    const complete = rules.filter(({kind, column}) => column !== '' || kind === 'include')
        .map((rule) => ({...rule, table: rule.whole ?? (rule.table.trim() || '*.*')}));
    /** @type {unknown[][]} */
    const members = [
        ...LISTS.map((kind) => [kind, byTable(complete, kind, (own) => own.map(({column}) => column).filter(Boolean))]),
        ['rename', byTable(complete, 'rename', (own) => Object.fromEntries(own.map(({column, to}) => [column, to])))],
        format === 'body' ? ['body', body.trim()] : ['format', format !== 'native' && format],
    ].filter(([, value]) => value);
    if (context !== undefined) {
        members.push(['context', context]);
    }
    return members.length > 0 ? {...Object.fromEntries(members), ...(allowsUnknown && {allow_unknown: true})} : undefined;
}

const VERBS = {exclude: 'hides', mask: 'masks', rename: 'renames', include: 'selects'};

/** @param {Api.Transform['context']} rule */
const contextText = (rule) =>
    (Array.isArray(rule) ? `shows only ${listed(rule)} of the context` : `${rule ? 'shows' : 'hides'} the context`);

/** @param {Api.Transform} transform */
export function transformText(transform) {
    const {rules, format, context} = fieldsOf(transform);
    const columns = Object.entries(VERBS).flatMap(([kind, verb]) => {
        const names = [...new Set(rules.filter((rule) => rule.kind === kind).map(({column}) => column || 'no column'))];
        return names.length > 0 ? [`${verb} ${names.length > 3 ? counted(names.length, 'column') : listed(names)}`] : [];
    });
    const shape = format === 'native' ? [] : [format === 'body' ? 'builds the message with an expression' : `writes the format ${format}`];
    return [...columns, ...(context === undefined ? [] : [contextText(context)]), ...shape].join('; ');
}

/** The format of the group's messages, or `body`. Those of a queue are never transformed. @param {Api.Group} group */
export const formatOf = ({queue, transform}) => (queue ? 'native' : fieldsOf(transform).format);
