// The names of tables in search fields. The node completes a name that is to select a table: see queries.tableNames.

/** SQL writes double quotes around more names than Penstock does. @param {string} text */
const searched = (text) => text.trim().replaceAll('"', '').toLowerCase();

/** @param {string} name @param {string} search */
export const isFound = (name, search) => searched(name).includes(searched(search));
