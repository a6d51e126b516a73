// A suite is a file of scenes that run in order in one tab of Chromium. It starts its own Postgres and nodes, so it depends on no other.
import {after, before, describe, it} from 'node:test';
import {startDemo, startNode, stopAll} from './programs.js';
import {launch, signIn, stage} from './tab.js';

const browser = await launch();

/** @param {string} name @param {Suite} scenes @param {() => Promise<Target>} start */
function declare(name, scenes, start) {
    describe(name, () => {
        const play = stage(browser);
        /** @type {Target} */
        let target;
        before(async () => (target = await start()));
        after(() => Promise.all([browser.close(), stopAll()]));
        for (const [title, scene] of Object.entries(scenes)) {
            it(title, (context) => play(async (tab) => {
                await signIn(tab, target);
                await scene(tab, target, context);
            }));
        }
    });
}

/** Declares a suite whose pages come from a follower of the demo. @param {string} name @param {Suite} scenes */
export const onTheDemo = (name, scenes) => declare(name, scenes, startDemo);

/** Declares a suite on a new node without a source. @param {string} name @param {Suite} scenes @param {string} [settings] of the node */
export const onANode = (name, scenes, settings = '') => declare(name, scenes, () => startNode(settings));
