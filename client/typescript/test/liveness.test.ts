import assert from 'node:assert/strict';
import {test, type TestContext} from 'node:test';
import {Liveness} from '../src/liveness.js';
import {SteppedWorld} from './world.js';

/** A node that responds to each probe after a time, and a request that waits for it and is repeated after each alarm. */
class Watched {
    readonly world = new SteppedWorld();
    readonly liveness = new Liveness('http://node', this.world);
    readonly probes: number[] = [];
    readonly alarms: number[] = [];
    #leave = (): void => undefined;

    constructor(context: TestContext, public responseMillis: number, status = 200) {
        this.world.fetch = (_, {signal}) => new Promise((resolve, reject) => {
            this.probes.push(this.world.now());
            signal?.addEventListener('abort', () => { reject(new Error('aborted')); });
            void this.world.wait(this.responseMillis).then(() => { resolve(new Response(null, {status})); });
        });
        this.#wait();
        context.after(async () => {
            this.#leave();
            await this.world.pass(10_000);
        });
    }

    #wait(): void {
        this.#leave = this.liveness.watch(() => {
            this.alarms.push(this.world.now());
            this.#wait();
        });
    }
}

test('raises the alarm when a probe has missed two allowances', async (context) => {
    const {world, liveness, probes, alarms} = new Watched(context, Infinity);

    await world.pass(1_000);

    assert.deepEqual([probes, alarms, liveness.isSilent], [[300], [1_000], true]);
});

test('sends no probe while something comes from the node', async (context) => {
    const {world, liveness, probes} = new Watched(context, Infinity);

    for (let piece = 0; piece < 10; piece++) {
        await world.pass(299);
        liveness.heard();
    }

    assert.deepEqual(probes, []);
});

test('waits for a node that answers probes, also with an error', async (context) => {
    const {world, probes, alarms} = new Watched(context, 10, 404);

    await world.pass(2_000);

    assert.deepEqual([probes, alarms], [[300, 710, 1_120, 1_530, 1_940], []]);
});

test('is served in the end by a node that is slow to answer anything', async (context) => {
    const {world, liveness, alarms} = new Watched(context, 1_300);

    await world.pass(60_000);

    assert.deepEqual([alarms, liveness.isSilent], [[1_000], false]);
});

test('doubles the allowance with each alarm, up to five seconds', async (context) => {
    const {world, alarms} = new Watched(context, Infinity);

    await world.pass(12_000);

    assert.deepEqual(alarms.map((at, index) => at - (alarms[index - 1] ?? 0)), [1_000, 1_700, 3_100, 5_900]);
    await world.pass(10_000);
    assert.equal(alarms.at(-1), 22_000);
});

test('forgets an alarm after ten seconds', async (context) => {
    const node = new Watched(context, Infinity);
    await node.world.pass(1_000);
    node.responseMillis = 0;
    await node.world.pass(11_000);

    node.responseMillis = Infinity;
    await node.world.pass(1_100);

    assert.equal(node.alarms.length, 2);
});

test('does not take a blocked event loop for a silent node', async (context) => {
    const {world, probes, alarms} = new Watched(context, Infinity);
    await world.pass(300);

    for (let allowance = 0; allowance < 3; allowance++) {
        await world.block(500);
    }

    assert.deepEqual([probes, alarms], [[300], []]);
});
