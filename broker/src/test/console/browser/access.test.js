// Keys that are wrong, narrow or revoked, and a proxy with a prefix.
import assert from 'node:assert/strict';
import {request} from 'node:http';
import {api, serve} from './programs.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, open, press, sees, tick, type, visit, wasTold} from './tab.js';

onTheDemo('the console with other keys', {
    async 'should keep the key out of the address and of cookies, and explain a wrong one'(tab, demo) {
        assert.doesNotMatch(tab.url(), /key=/);
        assert.deepEqual(await tab.context().cookies(), []);
        await press(tab, 'Sign out');
        await type(tab, 'Key', 'no key');
        await press(tab, 'Sign in');
        await sees(tab, 'A key has an id and a secret');
        await type(tab, 'Key', `${demo.token}x`);
        await press(tab, 'Sign in');
        await sees(tab, 'The cluster does not accept this key.');
        await assertAccessible(tab);
    },

    async 'should say why a narrow key may not, and notice that it is revoked'(tab, demo) {
        await api(demo, 'POST', 'groups', {name: 'watched'});
        await press(tab, 'Keys');
        await press(tab, 'Create a key');
        await type(tab, 'Id', 'viewer');
        await tick(tab, /^consume/);
        await tick(tab, /^view/);
        await press(tab, 'Create the key');
        const token = await tab.getByRole('dialog').getByText(/^viewer\./).innerText();
        await press(tab, 'Done');
        await assertAccessible(tab);
        await press(tab, 'Audit');
        await sees(tab.getByRole('row', {name: /POST \/v1\/keys/}), 'viewer');
        await assertAccessible(tab);

        await visit(tab, `#key=${token}&to=consumers/watched`);
        await tab.getByRole('button', {name: 'Delete', disabled: true}).press('Enter');
        await wasTold(tab, 'This needs the scope admin. Your key viewer has only view.');
        await press(tab, 'Events');
        await sees(tab, 'Your key cannot see the contents of rows');
        await api(demo, 'DELETE', 'keys/viewer');
        await sees(tab, 'Your key has stopped working');
    },

    async 'should work behind a proxy with a prefix'(tab, demo, context) {
        const port = await serve(context, (incoming, outgoing) => {
            const path = /^\/tools\/penstock(\/.*)/.exec(incoming.url ?? '')?.[1];
            if (path === undefined) {
                outgoing.writeHead(404).end();
                return;
            }
            const {method, headers} = incoming;
            incoming.pipe(request(new URL(path, demo.console_url), {method, headers}, (response) =>
                response.pipe(outgoing.writeHead(response.statusCode ?? 502, response.headers))).on('error', () => outgoing.destroy()));
        });
        const base = `http://127.0.0.1:${port}/tools/penstock`;
        await api(demo, 'POST', 'groups', {name: 'proxied'});
        await open(tab, `${base}/console#key=${demo.token}&to=try/proxied`);
        await sees(tab, `url=${base}/v1/groups/proxied`);
        const [manual] = await Promise.all([tab.waitForEvent('popup'), press(tab, 'Java client')]);
        await sees(manual.getByRole('heading'), 'Java client');
        await manual.close();
        await press(tab, 'Sources');
        await sees(tab, 'Streaming');
        await assertAccessible(tab);
        await press(tab, 'main');
        await sees(tab, 'Confirmed LSN');
        await assertAccessible(tab);
    },
});
