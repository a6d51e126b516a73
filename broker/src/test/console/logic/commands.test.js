// ConsoleCommandsTest lets the program parse each line of commands.txt, so the console shows only commands that exist.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {it} from 'node:test';
import * as actions from '../../../main/resources/console/api/actions.js';
import {commandLine, curl} from '../../../main/resources/console/logic/shell.js';

const SECRET = 'hunter2';
const database = {url: `postgresql://me:${SECRET}@db/shop`, name: 'crm', publication: 'own', tables: ['public.a', 'public.b']};
const role = {user: 'owner', password: SECRET};
const endpoint = {url: 'https://app.example/hook', timeout: '5s', headers: {'X-Token': SECRET}};
const filter = {tables: ['public.a'], actions: ['insert', 'read'], where: 'record.n > 1'};
const consumer = {name: 'billing', stream: 'crm', filter, mode: 'rows', ordering: 'key', max_deliveries: 5, exclusive_backfill: true};
const ofHook = /** @type {Api.SinkSetting[]} */ ([{name: 'headers', kind: 'json', secret: true}]);
const groups = /** @type {Api.Group[]} */ ([{name: 'billing', delivery: 'pull'}, {name: 'hook', delivery: 'webhook'}]);
const transform = {exclude: {'public.a': ['secret']}, format: 'row'};
/** @type {Api.SinkSetting[]} */
const definitions = Object.entries({database: 'text', password: 'text', tls_ca: 'pem', truncate: 'flag', batch_size: 'integer'})
    .map(([name, kind]) => ({name, kind, description: '', required: false, secret: name === 'password'}));
const destination = {database: `postgresql://me:${SECRET}@db/copy`, password: SECRET, tls_ca: 'PEM', truncate: true, batch_size: 100};
const sink = /** @type {Api.Group} */ ({name: 'copy', delivery: 'sink'});
const tree = {root: 'public.a', columns: ['n'], with: ['b.c (x, y)']};
const backfill = /** @type {Api.Backfill} */ ({source: 'crm', id: 3});

const EXAMPLES = [
    actions.startBackupsOver(),
    actions.previewTree('crm', tree), actions.createDocuments('docs', 'crm', tree), actions.updateDocuments('docs', {...tree, with: []}),
    actions.previewDocuments('docs'), actions.rebuildDocuments('docs'), actions.deleteDocuments('docs'),
    actions.checkDatabase(database), actions.fixDatabase(database, [], role), actions.listTables(database), actions.addSource(database),
    actions.checkSource('crm'), actions.fixSource('crm', [], role), actions.addTable('crm', 'public.c', role),
    .../** @type {const} */ (['pause', 'resume', 'accept-gap', 'resync']).map((verb) => actions.controlSource('crm', verb)),
    actions.deleteSource('crm', true), actions.startBackfill('crm', 'public.a', 'billing'),
    .../** @type {const} */ (['pause', 'resume', 'cancel']).map((verb) => actions.controlBackfill(backfill, verb)),
    actions.createGroup({...consumer, start: 'earliest', visibility_timeout: '1m'}), actions.createWebhook(consumer, endpoint, ofHook),
    actions.updateGroup('billing', {filter, retention: 'hold', max_deliveries: 0}), actions.updateGroup('billing', {filter: {}}),
    ...groups.flatMap((group) => [
        actions.controlGroup(group, 'pause'), actions.controlGroup(group, 'resume'), actions.retryNow(group, '7'),
        actions.deleteGroup(group),
    ]),
    actions.discard('billing', '7'), actions.seek('billing', {lsn: '0/16B3748'}),
    actions.seek('billing', {time: '2026-11-21T10:00:00.000Z'}),
    actions.redrive('billing'), actions.redrive('billing', ['7']), actions.deleteDeadLetters('billing'),
    actions.deleteDeadLetters('billing', ['7']),
    actions.receive('billing'), actions.testFilter('crm', filter), actions.testEndpoint(endpoint, ofHook), actions.testWebhook('hook'),
    actions.updateWebhook('hook', {...endpoint, headers: {'X-Token': SECRET, 'X-Old': null}}, ofHook), actions.rotateSecret('hook', '24h'),
    actions.createKey('app', ['consume:a-*', 'view']), actions.rotateKey('app', '12h'), actions.revokeKey('app'),
    actions.transferLeadership('n2'), actions.finalizeUpgrade(), actions.acceptLoss('billing'), actions.retain('crm', null),
    actions.retain('crm', {disk_share: 70, time: '7d', bytes: '20GiB', hold_bytes: '50GiB'}),
    actions.testTransform('crm', filter, transform), actions.updateGroup('billing', {transform}),
    actions.updateGroup('billing', {transform: null}), actions.createSink({...consumer, transform}, 'postgres', destination, definitions),
    actions.testDestination(actions.createSink({name: 'NAME', stream: 'crm'}, 'postgres', destination, definitions)),
    actions.testSink('copy'), actions.acceptSinkGap('copy'),
    actions.verifySink('copy', false), actions.verifySink('copy', true), actions.cancelVerification('copy'),
    actions.skipSinkEvent('copy', '0000000000000042', true),
    actions.updateSink('copy', {password: null, truncate: false}, definitions), actions.controlGroup(sink, 'pause'),
    actions.deleteGroup(sink), actions.updateSource('crm', {url: database.url, password: SECRET, bigint: 'text'}),
    actions.setFullIdentity('crm', ['public.a'], role), actions.createGroup({name: 'mail', stream: 'crm', delivery: 'pulse'}),
    actions.updateWebhook('hook', {url: endpoint.url, path: '', method: 'PUT', batch_size: 5, concurrency: 2}, ofHook),
];

it('should show the commands of commands.txt', () => {
    const expected = readFileSync(new URL('commands.txt', import.meta.url), 'utf8').trim().split('\n');
    assert.deepEqual(EXAMPLES.map(({command}) => commandLine(command)), expected);
});

it('should show no password and no value of a header', () => {
    assert.deepEqual(EXAMPLES.map((action) => commandLine(action.command) + curl(action, '')).filter((text) => text.includes(SECRET)), []);
});
