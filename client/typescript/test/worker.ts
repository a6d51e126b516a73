// The worker of HealthyMessagesClusterIT, which describes what it has to do.
import {existsSync, writeSync} from 'node:fs';
import {setTimeout as sleep} from 'node:timers/promises';
import {PenstockClient} from '../src/index.js';

const {GROUP = '', GATES = '', CONCURRENCY, TIMEOUT_MILLIS} = process.env;
const stop = new AbortController();
process.once('SIGTERM', () => {
    stop.abort();
    writeSync(1, 'stopping 0 0\n');
});

await new PenstockClient().consume(GROUP, async ({record}, {deliveryCount, signal}) => {
    const {job, act} = record as {job: number; act: string};
    const say = (what: string): number => writeSync(1, `${what} ${job} ${deliveryCount}\n`);
    say('begin');
    if (act === 'fail') {
        throw new Error('refused');
    }
    for (let isOpen = act === 'ok'; !isOpen; isOpen = existsSync(`${GATES}/${job}`)) {
        if (act === 'wait' && signal.aborted) {
            say('signalled');
            return;
        } else if (act === 'block') {
            Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400);
        } else {
            await sleep(50);
        }
    }
    say('end');
}, {concurrency: Number(CONCURRENCY), timeoutMillis: Number(TIMEOUT_MILLIS), signal: stop.signal, onError: () => undefined});
process.exit();
