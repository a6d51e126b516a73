// Conditions that somebody picks, as the expression of a filter.
import {selects} from './names.js';

/** @typedef {{column: string, operator: string, value: string}} Condition */
/** @typedef {Pick<Api.Table['columns'][0], 'name' | 'type'>} Column */

/** @type {[operator: string, title: string][]} */
export const OPERATORS = [
    ['==', 'is'], ['!=', 'is not'], ['>', 'is above'], ['>=', 'is at least'], ['<', 'is below'], ['<=', 'is at most'],
    ['in', 'is one of'], ['not in', 'is none of'], ['like', 'is like'], ['== null', 'is null'], ['!= null', 'is not null'],
    ['changed', 'has changed'],
];

const NUMBER_TYPE = /^(smallint|integer|bigint|int[248]|numeric|real|double precision|float[48])(\(.*\))?$/;
const PLAIN_NAME = /^(?!(and|or|not|in|is|like|true|false|null)$)[a-z_]\w*$/i;

/** @param {string} operator */
export const takesValue = (operator) => operator !== 'changed' && !operator.endsWith('null');

/** A string literal of an expression. @param {string} text */
export const quoted = (text) => `'${text.replace(/['\\]/g, '\\$&')}'`;

/** Digits in a column of text stay text, because the literal decides how the column is read. @param {string} text @param {string} type */
function literal(text, type) {
    const bare = NUMBER_TYPE.test(type) ? /^-?\d+(\.\d+)?$/ : type.startsWith('bool') ? /^(true|false)$/i : undefined;
    return bare?.test(text.trim()) ? text.trim() : quoted(text.replace(/^'(.*)'$/, '$1'));
}

/** @param {Condition} condition @param {string} type of its column */
function textOf({column, operator, value}, type) {
    const step = PLAIN_NAME.test(column) ? `.${column}` : `[${quoted(column)}]`;
    switch (operator) {
        case 'changed': return `has(changes${step})`;
        case 'like': return `string(record${step}) like ${literal(value, 'text')}`;
        case 'in':
        case 'not in': return `record${step} ${operator} [${value.split(',').map((item) => literal(item.trim(), type)).join(', ')}]`;
        default: return `record${step} ${operator}${takesValue(operator) ? ` ${literal(value, type)}` : ''}`;
    }
}

/** A condition that lacks its value is left out. @param {string} typed @param {Condition[]} conditions @param {Column[]} columns */
export function expressionOf(typed, conditions, columns) {
    const picked = conditions.filter(({operator, value}) => value !== '' || !takesValue(operator))
        .map((condition) => textOf(condition, columns.find(({name}) => name === condition.column)?.type ?? ''));
    return picked.length === 0 ? typed : [...(typed.trim() ? [`(${typed.trim()})`] : []), ...picked].join(' and ');
}

/** The tables that the names and patterns of a filter select. @param {Api.Table[]} tables @param {string[]} [patterns] */
export const selectedTables = (tables, patterns = []) =>
    tables.filter(({name}) => patterns.length === 0 || patterns.some((pattern) => selects(pattern, name)));

/** Each name comes once. @param {Api.Table[]} tables */
export const columnsOf = (tables) => [...new Map(tables.flatMap(({columns}) => columns).map((column) => [column.name, column])).values()];
