// Every program that the console offers, for each format and for a queue.
import assert from 'node:assert/strict';
import {it} from 'node:test';
import {consumerSnippets} from '../../../main/resources/console/logic/snippets.js';
import {api, sql, until} from './programs.js';
import {Project} from './project.js';
import {assertAccessible, play, press, sees, snippet, tick, type, visit} from './tab.js';

/** @typedef {import('./tab.js').Tab} Tab @typedef {import('./programs.js').DemoInfo} DemoInfo */

const LANGUAGES = ['curl', 'Python', 'JavaScript', 'TypeScript', 'Java'];

/** @type {Record<string, RegExp>} what a program prints of the row, by format */
const PRINTED = {
    native: /insert.*pasted/s, row: /status.*pasted/s, cloudevents: /row\.insert\.v1.*pasted/s, debezium: /^(?=.*\bc\b).*pasted/s,
    sequin: /^(?=.*insert).*pasted/s, body: /is pasted/,
};

/** @param {Tab} tab @param {string} name */
async function createQueue(tab, name) {
    await visit(tab, '#/consumers');
    await press(tab, 'Create a queue');
    await tick(tab, /^FIFO/);
    await type(tab, 'Name', name);
    await type(tab, 'Retention in days', '2');
    await press(tab, 'Create the queue');
}

/** @param {Tab} tab @param {string} language */
async function copy(tab, language) {
    await press(tab, 'Generate a key');
    await sees(tab, 'The code below contains your new key.');
    return snippet(tab, language);
}

/** @typedef {{name: string, start: ReturnType<Project['paste']>, printed: RegExp}} Pasted */

/** @param {DemoInfo} demo @param {Pasted} pasted */
async function run(demo, {name, start, printed}) {
    const program = start();
    try {
        await program.until(`the message of ${name}`, (output) => printed.test(output));
        await until(`the acknowledgement of ${name}`, async () => {
            const group = await api(demo, 'GET', `groups/${name}`);
            return group.in_flight + group.delayed + group.ready === 0;
        });
    } finally {
        await program.stop('SIGKILL');
    }
    await api(demo, 'DELETE', `groups/${name}`);
}

/** Each program has a group of its own. @param {Tab} tab @param {DemoInfo} demo @param {Project} project */
async function runAll(tab, demo, project) {
    /** @type {Pasted[]} */
    const all = [];
    const base = new URL(demo.console_url).origin;
    const {token} = await api(demo, 'POST', 'keys', {scopes: ['consume']});
    for (const language of LANGUAGES) {
        for (const [format, printed] of Object.entries(PRINTED)) {
            const name = `${language}-${format}`;
            const transform = format === 'body' ? {body: '"It is " + record.status'} : {format};
            const group = await api(demo, 'POST', 'groups', {name, filter: {where: 'record.status == "pasted"'}, transform});
            all.push({name, printed, start: project.paste(language, consumerSnippets({base, group, token})[language] ?? '')});
        }
        const name = `${language}-queue`;
        await createQueue(tab, name);
        await sql(demo.postgres, await tab.getByText(/^SELECT pg_logical_emit_message/).innerText());
        all.push({name, printed: /Hello/, start: project.paste(language, await copy(tab, language))});
    }
    assert.deepEqual(await tab.getByRole('group', {name: 'the code'}).getByRole('button').allInnerTexts(), LANGUAGES);
    await assertAccessible(tab);
    await sql(demo.postgres, 'insert into orders (status) values (\'pasted\')');
    await project.installClient();
    await project.compile();
    while (all.length > 0) {
        await Promise.all(all.splice(0, 2).map((pasted) => run(demo, pasted)));
    }
}

/** @type {Scene} */
async function refuseQueues(tab, demo) {
    await api(demo, 'POST', 'groups', {name: 'taken', ordering: 'key'});
    await createQueue(tab, 'taken');
    await sees(tab, 'A group or a queue has the name taken already.');
    await type(tab, 'Name', 'jobs');
    await type(tab, 'Delay in seconds', '901');
    await press(tab, 'Create the queue');
    await sees(tab.getByRole('alert'), 'DelaySeconds');
    await assertAccessible(tab);
    await type(tab, 'Delay in seconds', '9');
    await press(tab, 'Create the queue');
    await sees(tab, 'jobs is created.');
    const {sqs_queue: name, queue} = await api(demo, 'GET', 'groups/jobs');
    assert.deepEqual([name, queue.delay, queue.message_retention], ['jobs.fifo', '9s', '172800s']);
}

/** @param {World} world */
export function snippetsSuite(world) {
    it('should offer programs that compile, and get the messages of their group in its format',
        () => play(world, (tab, demo) => runAll(tab, demo, new Project(world))));
    it('should create a queue, or say why not', () => play(world, refuseQueues));
}
