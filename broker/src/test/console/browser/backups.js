// The page for backups, without a schedule and with a target that loses its backups.
import {renameSync} from 'node:fs';
import {join} from 'node:path';
import {it} from 'node:test';
import {startNode} from './programs.js';
import {assertAccessible, play, press, sees, signIn} from './tab.js';

/** @param {import('./tab.js').Tab} tab @param {string} target */
async function loseTheTarget(tab, target) {
    await press(tab, 'Backups');
    await sees(tab, 'Up to date');
    await sees(tab.getByRole('table', {name: 'Backups'}), 'This history');
    await assertAccessible(tab);

    renameSync(target, `${target}-unmounted`);

    await sees(tab, 'Mount the same share on every node');
    await press(tab, 'Start over');
    await press(tab.getByRole('dialog'), 'Start over');
    await sees(tab, 'Up to date');
}

/** @param {World} world */
export function backupsSuite(world) {
    it('should say how to schedule backups', () => play(world, async (tab) => {
        await press(tab, 'Backups');
        await sees(tab, 'No backups are scheduled');
    }));

    it('should list the backups, miss them and start over', async (context) => {
        const directory = join(world.directory, 'backed-up');
        const target = join(directory, 'target');
        const node = await startNode(directory, world.port + 10, `backup: {target: '${target}', interval: 3s, keep: 3}\n`);
        context.after(() => node.stop());
        await signIn(world, await node.address(), (tab) => loseTheTarget(tab, target));
    });
}
