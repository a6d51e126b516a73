// What an operator does to a group.
import assert from 'node:assert/strict';
import {groupWithRows, receive} from './groups.js';
import {api, sql, until} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, confirm, press, pressAndConfirm, sees, tick, type, visit, wasTold} from './tab.js';

/**
 * Saves the settings of a group over a slow network, and leaves the dialog. Returns the request, which has not reached the node yet.
 * @param {Tab} tab @param {string} timeout
 */
async function saveAndLeave(tab, timeout) {
    /** @type {import('playwright-core').Route | undefined} */
    let held;
    await tab.route('**/v1/groups/*', (route) => (route.request().method() === 'PATCH' ? (held = route) : route.continue()));
    await press(tab, 'Edit the settings');
    await type(tab, 'Visibility timeout', timeout);
    await confirm(tab, 'Save');
    await confirm(tab, 'Close');
    return until('the request', () => held);
}

onTheDemo('the console with groups', {
    async 'should seek a group after a preview'(tab, demo) {
        await groupWithRows(demo, 'replayed');
        await api(demo, 'POST', 'groups/replayed/ack', {receipts: (await receive(demo, 'replayed', 3)).receipts});
        await press(tab, 'Groups');
        await type(tab, 'Name', 'PLAY');
        await sees(tab, '1 to 1 of 1');
        await assertAccessible(tab);
        await press(tab, 'replayed');
        await press(tab, 'Seek');
        await tick(tab, /^The beginning/);
        await sees(tab, '3 events will be delivered again.');
        await sees(tab, 'penstock groups seek replayed --at earliest');
        await confirm(tab, 'Seek');
        await wasTold(tab, 'replayed continues at offset 0. An exactly-once handler', 'warn');
        assert.deepEqual((await receive(demo, 'replayed', 3)).notes, ['one', 'three', 'two']);
        await assertAccessible(tab);
    },

    async 'should replay a range after a choice about its changed rows, and cancel it'(tab, demo) {
        await groupWithRows(demo, 'billed');
        await api(demo, 'POST', 'groups/billed/ack', {receipts: (await receive(demo, 'billed', 3)).receipts});
        await sql(demo.postgres, `update orders set note = 'four' where status = 'billed' and note = 'one'`);
        const {messages: [update]} = await api(demo, 'POST', 'groups/billed/receive', {wait: '30s'});
        await api(demo, 'POST', 'groups/billed/ack', {receipts: [update.receipt]});
        await visit(tab, '#/consumers/billed');
        await press(tab, 'Replay');
        await type(tab, 'Until', update.event.offset);
        await press(tab, 'Preview');
        await sees(tab, '3 events will be delivered again.');
        await sees(tab, '1 row of this range has changed since.');
        await tick(tab, /^The range only/);
        await sees(tab, '--changed-rows range_only');
        await assertAccessible(tab);
        await confirm(tab, 'Replay');
        const {messages: [first]} = await api(demo, 'POST', 'groups/billed/receive', {wait: '30s'});
        assert.deepEqual([first.replay, first.event.record.note], [true, 'one']);
        await api(demo, 'POST', 'groups/billed/ack', {receipts: [first.receipt]});
        await sees(tab, '1 of 3 events settled');
        await assertAccessible(tab);
        await pressAndConfirm(tab, 'Cancel the replay');
        await sees(tab.getByRole('table', {name: 'Replays'}), 'Cancelled');
    },

    async 'should show a dead letter with its error, and redrive it'(tab, demo) {
        await groupWithRows(demo, 'failing', {max_deliveries: 1});
        await api(demo, 'POST', 'groups/failing/nack', {receipts: (await receive(demo, 'failing', 3)).receipts, error: '<b>no card</b>'});
        await visit(tab, '#/consumers/failing?tab=dead-letters');
        await sees(tab.getByRole('row').nth(3), '<b>no card</b>');
        await assertAccessible(tab);
        await press(tab.getByRole('row', {name: /two/}), /^Show/);
        await sees(tab, /^Dead letter \d/);
        const back = await tab.getByRole('link', {name: 'All dead letters'}).elementHandle();
        await press(tab, /^Redrive event/);
        await sees(tab, 'This dead letter is gone');
        assert.ok(await back?.evaluate((link) => link.isConnected), 'the link stays, so that it can keep the focus');
        assert.deepEqual((await receive(demo, 'failing', 1)).notes, ['two']);
        await press(tab, 'All dead letters');
        await sees(tab.getByRole('link', {name: /^Dead letters/}), '2');
        await press(tab, 'Delete all');
        await sees(tab, 'Delete 2 dead letters of failing?');
        await confirm(tab, 'Delete all');
        await sees(tab, 'There are no dead letters');
    },

    async 'should search dead letters, and redrive or delete the selected ones'(tab, demo) {
        // The messages of this group are bare rows.
        await groupWithRows(demo, 'sorted', {max_deliveries: 1, transform: {format: 'row'}});
        await api(demo, 'POST', 'groups/sorted/nack', {receipts: (await receive(demo, 'sorted', 3)).receipts, error: 'Card declined'});
        await visit(tab, '#/consumers/sorted?tab=dead-letters');
        await sees(tab.getByRole('row').nth(3), 'Card declined');
        await type(tab, 'Search the dead letters', 'THREE');
        await sees(tab, 'Select the matches');
        await press(tab, /^Show/);
        await sees(tab, '"note": "three"');
        await press(tab, 'All dead letters');
        await tick(tab, /^Select event/);
        await assertAccessible(tab);
        await pressAndConfirm(tab, 'Redrive selected');
        await sees(tab, 'No dead letter matches');
        assert.deepEqual((await receive(demo, 'sorted', 1)).notes, ['three']);

        const {token} = await api(demo, 'POST', 'keys', {scopes: ['view']});
        await assert.rejects(api({...demo, token}, 'GET', 'groups/sorted/dead-letters?search=one'), /lacks the scope consume:sorted/);

        await type(tab, 'Search the dead letters', 'declined');
        await press(tab, 'Select the matches');
        await pressAndConfirm(tab, 'Delete selected');
        await until('no dead letters', async () => (await api(demo, 'GET', 'groups/sorted')).dead_letters === 0);
        await wasTold(tab, '2 dead letters of sorted are deleted.');
    },

    async 'should report the late answer to a closed dialog, and leave the next dialog open'(tab, demo) {
        await api(demo, 'POST', 'groups', {name: 'slow'});
        await visit(tab, '#/consumers/slow');
        const accepted = await saveAndLeave(tab, '2m');
        await press(tab, 'Seek');
        await accepted.continue();
        await wasTold(tab, 'The settings of slow are saved.');
        assert.ok(await tab.getByRole('dialog', {name: 'Seek slow'}).isVisible(), 'the next dialog stays');
        await confirm(tab, 'Close');

        const refused = await saveAndLeave(tab, '3m');
        await api(demo, 'DELETE', 'groups/slow');
        await refused.continue();
        await wasTold(tab, 'slow', 'bad');
        await tab.unrouteAll({behavior: 'ignoreErrors'});
    },

    async 'should discard, retry and pause, and ask before it deletes'(tab, demo) {
        await groupWithRows(demo, 'stuck');
        await api(demo, 'POST', 'groups/stuck/nack', {receipts: (await receive(demo, 'stuck', 3)).receipts, delay: '1h'});
        await visit(tab, '#/consumers/stuck?tab=messages');
        await press(tab.getByRole('row', {name: /one/}), /^Discard/);
        await confirm(tab, 'Discard');
        await wasTold(tab, /^Event \d+ is discarded/);
        await assertAccessible(tab);
        await press(tab, 'Retry all now');
        await wasTold(tab, '2 messages can be delivered again.');
        assert.deepEqual((await receive(demo, 'stuck', 2)).notes, ['three', 'two']);
        await press(tab, 'Pause');
        await wasTold(tab, 'penstock groups pause stuck');
        assert.equal((await api(demo, 'GET', 'groups/stuck')).state, 'paused');

        await press(tab, 'Delete');
        await sees(tab, 'Delete the group stuck?');
        await tab.keyboard.press('Escape');
        assert.equal(await tab.locator(':focus').innerText(), 'Delete');
        await pressAndConfirm(tab, 'Delete');
        await wasTold(tab, 'stuck is deleted.');
        await assert.rejects(api(demo, 'GET', 'groups/stuck'), /UNKNOWN_GROUP/);
    },
});
