// The page for backups, without a schedule and with a target that loses its backups.
import {renameSync} from 'node:fs';
import {join} from 'node:path';
import {DIRECTORY} from './programs.js';
import {assertAccessible, press, pressAndConfirm, sees} from './tab.js';

const TARGET = join(DIRECTORY, 'backups');

export const BACKUP_SETTINGS = `backup: {target: '${TARGET}', interval: 3s, keep: 3}\n`;

/** @type {Suite} */
export const noBackups = {
    async 'should say how to schedule backups'(tab) {
        await press(tab, 'Backups');
        await sees(tab, 'No backups are scheduled');
    },
};

/** @type {Suite} */
export const backups = {
    async 'should list the backups, miss them and start over'(tab) {
        await press(tab, 'Backups');
        await sees(tab, 'Up to date');
        await sees(tab.getByRole('table', {name: 'Backups'}), 'This history');
        await assertAccessible(tab);

        renameSync(TARGET, `${TARGET}-unmounted`);

        await sees(tab, 'Mount the same share on every node');
        await pressAndConfirm(tab, 'Start over');
        await sees(tab, 'Up to date');
    },
};
