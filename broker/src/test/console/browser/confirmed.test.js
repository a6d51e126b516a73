// An action does what its dialog has shown, whatever happens while the dialog is open or the request is in flight.
import assert from 'node:assert/strict';
import {groupWithRows, receive} from './groups.js';
import {api, PATIENCE_MILLIS, sql, until} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, confirm, loseAnswer, press, sees, signIn, tick, type, visit, wasTold} from './tab.js';

/** @param {Target} demo @param {string} name @param {number} count @param {number} total of its dead letters afterwards */
async function fail(demo, name, count, total) {
    await api(demo, 'POST', `groups/${name}/nack`, {receipts: (await receive(demo, name, count)).receipts});
    await until('the dead letters', async () => (await api(demo, 'GET', `groups/${name}`)).dead_letters === total);
}

/** @param {Target} demo @param {string} name of the group */
const addRow = (demo, name) => sql(demo.postgres, `insert into orders (status, note) values ('${name}', 'late')`);

/** Presses Tab until the control has the focus. @param {Tab} tab @param {import('playwright-core').Locator} control */
const tabTo = (tab, control) => until(`the focus on ${control}`,
    () => tab.keyboard.press('Tab').then(() => control.evaluate((element) => element === document.activeElement)), 0);

onTheDemo('the console with changes beside a dialog', {
    async 'should spare the dead letters that die while the dialog is open'(tab, demo) {
        await groupWithRows(demo, 'bounded', {max_deliveries: 1});
        await fail(demo, 'bounded', 3, 3);
        await visit(tab, '#/consumers/bounded?tab=dead-letters');
        const steps = /** @type {const} */ ([['Delete', 3, /3 dead letters .* deleted/], ['Redrive', 1, /1 dead letter went/]]);
        for (const [label, shown, done] of steps) {
            await press(tab, `${label} all`);
            await sees(tab, `${label} ${shown} dead letter`);
            await addRow(demo, 'bounded');
            await fail(demo, 'bounded', 1, shown + 1);
            await confirm(tab, `${label} all`);
            await wasTold(tab, done);
            assert.equal((await api(demo, 'GET', 'groups/bounded')).dead_letters, 1);
        }
        await api(demo, 'DELETE', 'groups/bounded');
    },

    async 'should not skip the events that arrive after the preview, and not seek twice'(tab, demo) {
        await groupWithRows(demo, 'skipping');
        await receive(demo, 'skipping', 3);
        await visit(tab, '#/consumers/skipping');
        await press(tab, 'Seek');
        await tick(tab, /^The end/);
        await sees(tab.getByRole('dialog'), /--at (latest|\d+)$/);
        await addRow(demo, 'skipping');
        await receive(demo, 'skipping', 1);
        await loseAnswer(tab, 'groups/skipping/seek');
        await press(tab.getByRole('dialog'), /^(Seek|Skip the events)$/);
        await sees(tab, 'may or may not have been carried out');
        await sees(tab, 'It could happen twice.');
        assert.ok(await tab.evaluate(() => document.activeElement?.matches('dialog [aria-disabled]')), 'the button keeps the focus');
        await assertAccessible(tab);
        await tab.unrouteAll();
        assert.deepEqual((await receive(demo, 'skipping', 1)).notes, ['late']);
        await api(demo, 'DELETE', 'groups/skipping');
    },

    async 'should tell of a change by somebody else before it overwrites that'(tab, demo) {
        await api(demo, 'POST', 'groups', {name: 'shared', filter: {actions: ['truncate']}});
        await visit(tab, '#/consumers/shared');
        await press(tab, 'Edit the settings');
        await type(tab, 'Deliveries before a dead letter', '9');
        await api(demo, 'PATCH', 'groups/shared', {max_deliveries: 4, max_in_flight: 7});
        await tab.keyboard.press('Enter');
        const message = tab.getByText('While you were editing, max_deliveries has changed to 4. So nothing was saved');
        await until('the message in sight', () => message.evaluate((element) => element.getBoundingClientRect().bottom < innerHeight));
        await assertAccessible(tab);
        assert.equal((await api(demo, 'GET', 'groups/shared')).max_deliveries, 4);
        await confirm(tab, 'Save');
        await wasTold(tab, 'The settings of shared are saved.');
        assert.partialDeepStrictEqual(await api(demo, 'GET', 'groups/shared'), {max_deliveries: 9, max_in_flight: 7});
        await api(demo, 'DELETE', 'groups/shared');
    },

    async 'should keep what was entered when the answer is lost, with the keyboard alone'(tab, demo) {
        await api(demo, 'POST', 'groups', {name: 'cut', filter: {actions: ['truncate']}});
        await visit(tab, '#/consumers/cut');
        const edit = tab.getByRole('button', {name: 'Edit the settings'});
        await tabTo(tab, edit);
        await tab.keyboard.press('Enter');
        await tabTo(tab, tab.getByLabel('Limit in flight'));
        await tab.keyboard.type('12');
        await loseAnswer(tab, 'groups/cut');
        await tab.keyboard.press('Enter');
        await sees(tab, 'may or may not have been carried out');
        await tab.unrouteAll();
        await tab.keyboard.press('Enter');
        await wasTold(tab, 'The settings of cut are saved.');
        await edit.and(tab.locator(':focus')).waitFor();
        assert.equal((await api(demo, 'GET', 'groups/cut')).max_in_flight, 12);
        await api(demo, 'DELETE', 'groups/cut');
    },

    async 'should stop waiting for an answer, and not rotate a secret twice'(shared, demo, context) {
        await api(demo, 'POST', 'keys', {id: 'unanswered', scopes: ['monitor']});
        // A tab keeps a clock that was installed, so this one is not shared.
        const tab = await shared.context().browser()?.newPage() ?? assert.fail('the tab has no browser');
        context.after(() => tab.close());
        tab.setDefaultTimeout(PATIENCE_MILLIS);
        await tab.clock.install();
        await signIn(tab, demo);
        await visit(tab, '#/keys');
        await press(tab, 'Rotate unanswered');
        await type(tab, 'Overlap', '3h');
        await tab.route('**/v1/keys/unanswered/rotate', () => undefined);
        await confirm(tab, 'Rotate');
        await sees(tab, 'The console waits for up to 2 minutes.');
        await tab.clock.fastForward('02:00');
        await sees(tab, 'may or may not have been carried out');
        await sees(tab, 'It could happen twice.');
        assert.equal(await tab.getByLabel('Overlap').inputValue(), '3h');
        await api(demo, 'DELETE', 'keys/unanswered');
    },
});
