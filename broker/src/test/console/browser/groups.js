// Groups with messages, made through the API.
import assert from 'node:assert/strict';
import {api, sql} from './programs.js';

/** A group that has three rows of its own. @param {Target} demo @param {string} name @param {object} [settings] */
export async function groupWithRows(demo, name, settings) {
    await api(demo, 'POST', 'groups', {name, filter: {where: `record.status == '${name}'`}, visibility_timeout: '1h',
        accept: ['missing_old_values'], ...settings});
    await sql(demo.postgres, `insert into orders (status, note) values ('${name}', 'one'), ('${name}', 'two'), ('${name}', 'three')`);
}

/** @param {Target} demo @param {string} name @param {number} count */
export async function receive(demo, name, count) {
    /** @type {{receipt: string, event: {record?: {note: string}, note?: string}}[]} */
    const messages = [];
    while (messages.length < count) {
        const {messages: more} = await api(demo, 'POST', `groups/${name}/receive`, {max: 10, wait: '30s'});
        assert.notEqual(more.length, 0, `${name} has only ${messages.length} messages`);
        messages.push(...more);
    }
    return {receipts: messages.map(({receipt}) => receipt), notes: messages.map(({event}) => (event.record ?? event).note).sort()};
}
