// The names of tables in search fields. The node completes a name that is to select a table: see queries.tableNames.
import {matches} from './scopes.js';

/** SQL writes double quotes around more names than Penstock does. @param {string} text */
const searched = (text) => text.trim().replaceAll('"', '').toLowerCase();

/** @param {string} name @param {string} search */
export const isFound = (name, search) => searched(name).includes(searched(search));

/** Whether an entry of a filter selects the table. A `*` in double quotes is no wildcard. @param {string} pattern @param {string} name */
export const selects = (pattern, name) => (pattern.replace(/"[^"]*"/g, '').includes('*') ? matches(pattern, name) : pattern === name);
