// Every program that the console offers, for each format and for a queue.
import assert from 'node:assert/strict';
import {consumerSnippets} from '../../../main/resources/console/logic/snippets.js';
import {api, sql, until} from './programs.js';
import {Project} from './project.js';
import {onTheDemo} from './suite.js';
import {assertAccessible, generateKey, press, sees, snippet, tick, type, visit, wasTold} from './tab.js';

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

/** @typedef {{name: string, start: ReturnType<Project['paste']>, printed: RegExp}} Pasted */

/** @param {Target} demo @param {Pasted} pasted */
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

onTheDemo('the console with programs to copy', {
    async 'should offer programs that compile, and get the messages of their group in its format'(tab, demo) {
        // Each program has a group of its own.
        const project = new Project();
        /** @type {Pasted[]} */
        const all = [];
        const base = new URL(demo.console_url).origin;
        const {token} = await api(demo, 'POST', 'keys', {scopes: ['consume']});
        for (const language of LANGUAGES) {
            for (const [format, printed] of Object.entries(PRINTED)) {
                const name = `${language}-${format}`;
                const transform = format === 'body' ? {body: '"It is " + record.status'} : {format};
                const group = await api(demo, 'POST', 'groups', {name, filter: {where: 'record.status == "pasted"'}, transform,
                    accept: ['missing_old_values']});
                all.push({name, printed, start: project.paste(language, consumerSnippets({base, group, token})[language] ?? '')});
            }
            const name = `${language}-queue`;
            await createQueue(tab, name);
            await sql(demo.postgres, await tab.getByText(/^SELECT pg_logical_emit_message/).innerText());
            await generateKey(tab);
            all.push({name, printed: /Hello/, start: project.paste(language, await snippet(tab, language))});
        }
        assert.deepEqual(await tab.getByRole('group', {name: 'the code'}).getByRole('button').allInnerTexts(), LANGUAGES);
        await assertAccessible(tab);
        await sql(demo.postgres, 'insert into orders (status) values (\'pasted\')');
        await project.installClient();
        await project.compile();
        while (all.length > 0) {
            await Promise.all(all.splice(0, 2).map((pasted) => run(demo, pasted)));
        }
    },

    async 'should create a queue, or say why not'(tab, demo) {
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
        await wasTold(tab, 'jobs is created.');
        const {sqs_queue: name, queue} = await api(demo, 'GET', 'groups/jobs');
        assert.deepEqual([name, queue.delay, queue.message_retention], ['jobs.fifo', '9s', '172800s']);
    },
});
