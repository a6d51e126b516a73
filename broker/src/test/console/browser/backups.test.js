// The page for backups, with a target that loses its backups.
import {renameSync} from 'node:fs';
import {join} from 'node:path';
import {DIRECTORY} from './programs.js';
import {onANode} from './suite.js';
import {assertAccessible, press, pressAndConfirm, sees, wasTold} from './tab.js';

const TARGET = join(DIRECTORY, 'backups');

onANode('the console with backups', {
    async 'should list the backups, miss them and start over'(tab) {
        await press(tab, 'Backups');
        await sees(tab, 'Up to date');
        await sees(tab.getByRole('table', {name: 'Backups'}), 'This history');
        await assertAccessible(tab);

        renameSync(TARGET, `${TARGET}-unmounted`);

        await sees(tab, 'Mount the same share on every node');
        await pressAndConfirm(tab, 'Start over');
        await wasTold(tab, 'The backups start over.', 'good');
        await sees(tab, 'Up to date');
    },
}, `backup: {target: '${TARGET}', interval: 3s, keep: 3}\n`);
