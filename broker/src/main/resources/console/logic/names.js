// The names of tables in search fields. The node completes a name that is to select a table: see queries.tableNames.
import {matches} from './scopes.js';

/** SQL writes double quotes around more names than Penstock does. @param {string} text */
const searched = (text) => text.trim().replaceAll('"', '').toLowerCase();

/** @param {string} name @param {string} search */
export const isFound = (name, search) => searched(name).includes(searched(search));

/** Whether an entry of a filter selects the table. A `*` in double quotes is no wildcard. @param {string} pattern @param {string} name */
export const selects = (pattern, name) => (pattern.replace(/"[^"]*"/g, '').includes('*') ? matches(pattern, name) : pattern === name);

/**
 * Ticks or unticks a table with its partitions. A partitioned table stands for all of them, so it is unticked with any one.
 * @param {Pick<Api.Table, 'name' | 'partition_of'>[]} tables @param {string[]} chosen @param {string} name @param {boolean} isTicked
 */
export function ticking(tables, chosen, name, isTicked) {
    const parents = new Map(tables.map((table) => [table.name, table.partition_of]));
    /** @type {(table: string | null | undefined) => string[]} */
    const line = (table) => (table ? [table, ...line(parents.get(table))] : []);
    const below = tables.map((table) => table.name).filter((table) => line(table).includes(name));
    const unticked = new Set([...below, ...line(name)]);
    return isTicked ? [...new Set([...chosen, ...below])] : chosen.filter((table) => !unticked.has(table));
}
