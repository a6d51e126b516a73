// The tables that somebody has ticked for a document, and the request that they make.
import {listed} from './format.js';
import {haltedBySource} from './health.js';

/** @type {Record<Api.Documents['state'], Status>} */
const STATES = {
    building: {tone: 'info', word: 'Building'}, live: {tone: 'good', word: 'Live'}, updating: {tone: 'info', word: 'Updating'},
    waiting: {tone: 'warn', word: 'Waiting'}, broken: {tone: 'bad', word: 'Broken'},
};

/** @param {Api.Documents} documents @param {{alerts?: Api.Alert[], cluster?: Api.Cluster}} watched @returns {Status} */
export function documentsStatus(documents, {alerts = [], cluster}) {
    const {name, state} = documents;
    const isStalled = alerts.some(({code, subject}) => code === 'documents_stalled' && subject === name);
    return isStalled && state !== 'waiting' ? {tone: 'warn', word: 'Stalled'} : haltedBySource(documents, cluster) ?? STATES[state];
}

/** @param {string} name */
const quoted = (name) => (/^\w+$/.test(name) ? name : `"${name.replaceAll('"', '""')}"`);

/** Whether the table is the outer one, or anywhere below it. @param {Api.TableChoice} table @param {Api.TableChoice} outer */
const isWithin = (table, outer) => outer.path.every((name, index) => table.path[index] === name);

/** @param {Api.TableChoice[]} tables @param {Api.TableChoice} outer @param {number} levels below the outer table */
export const below = (tables, outer, levels) =>
    tables.filter((table) => table.path.length === outer.path.length + levels && isWithin(table, outer));

/** @param {Api.TableChoice[]} ticked @param {Api.TableChoice} table */
export const withTable = (ticked, table) => [...ticked.filter((other) => below([other], table, 0).length === 0), table];

/** The tables below it go too. @param {Api.TableChoice[]} ticked @param {Api.TableChoice} table */
export const withoutTable = (ticked, table) => ticked.filter((other) => !isWithin(other, table));

/** @param {string} root @param {Api.TableChoice[]} ticked @returns {Api.Tree} */
export const treeOf = (root, ticked) => ({
    root,
    columns: ticked.find(({path}) => path.length === 0)?.columns ?? [],
    with: ticked.filter(({path}) => path.length > 0)
        .map(({entry, columns}) => (columns.length > 0 ? `${entry} (${columns.map(quoted).join(', ')})` : entry)),
});

/** Who misses a timer or documents when they are deleted. @param {string[]} [readers] */
export function readersText(readers) {
    if (!readers?.length) {
        return 'No group or destination reads them.';
    }
    return `They are read by ${listed(readers, 20)}, which ${readers.length === 1 ? 'gets' : 'get'} no more.`;
}
