import assert from 'node:assert/strict';
import {test, type TestContext} from 'node:test';
import {Health} from '../src/health.js';
import {PenstockClient, PenstockError, type ConsumerState} from '../src/index.js';
import {json, problem, serve} from './server.js';

function logOf(context: TestContext): string[] {
    const {warn, error} = console;
    const lines: string[] = [];
    console.warn = console.error = (line: string) => { lines.push(line.replace("the consumer of group 'work' ", '')); };
    context.after(() => Object.assign(console, {warn, error}));
    return lines;
}

test('logs the first fault, then one each minute, then the recovery', (context) => {
    const log = logOf(context);
    const fault = new PenstockError(503, {code: 'NO_LEADER', detail: 'wait'});
    let now = 0;
    const health = new Health('work', {}, () => now);

    for (; now < 90_000; now += 1_000) {
        health.failed(fault);
    }
    for (let turn = 0; turn < 100; turn++) {
        health.answered();
        health.failed(fault);
    }

    assert.deepEqual(log, ['has failed and tries again: NO_LEADER: wait', 'has failed for 60 s and tries again: NO_LEADER: wait', 'works again after 90 s']);
});

for (const loop of ['consume', 'messages']) {
    test(`${loop} tells a fault, the recovery without waiting for messages, and its end`, async (context) => {
        const log = logOf(context);
        const waits: unknown[] = [];
        const url = await serve(context, ({url: {pathname}, body}, response) => {
            const turn = pathname.endsWith('/receive') ? waits.push(body.wait) : 0;
            if (turn === 1) {
                problem(response, 503, 'NO_LEADER');
            } else if (turn === 3) {
                problem(response, 404, 'UNKNOWN_GROUP');
            } else {
                json(response, {visibility_timeout: '30s', messages: []});
            }
        });
        const client = new PenstockClient({url, token: 'id.secret'});
        const states: ConsumerState[] = [];
        const options = {onState: (state: ConsumerState) => { states.push(state); }};

        await assert.rejects(
            loop === 'consume' ? client.consume('work', () => undefined, options) : client.messages('work', options).next(),
            (error) => error === states.at(-1)?.cause,
        );

        assert.deepEqual(states.map(({phase}) => phase), ['starting', 'running', 'failing', 'running', 'ended']);
        assert.deepEqual(waits, ['20000ms', '0ms', '20000ms']);
        assert.deepEqual(log.map((line) => line.split(' ', 2).join(' ')), ['has failed', 'works again', 'has ended:']);
    });
}
