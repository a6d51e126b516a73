// ConsoleCommandsIT runs the lines of commands.txt against a cluster, in their order.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {it} from 'node:test';
import * as actions from '../../../main/resources/console/api/actions.js';
import {commandLine, curl} from '../../../main/resources/console/logic/shell.js';

const SECRET = 'hunter2';
const database = {url: `postgresql://me:${SECRET}@db/shop`, name: 'crm', slot: 'old', publication: 'own',
    tables: ['public.a', 'public.b']};
const role = {user: 'owner', password: SECRET};
const endpoint = {url: 'https://app.example/hook', timeout: '5s', headers: {'X-Token': SECRET}};
const filter = {tables: ['public.a'], actions: ['insert', 'read'], where: 'record.n > 1'};
const consumer = {name: 'billing', stream: 'crm', filter, mode: 'rows', ordering: 'key', max_deliveries: 5, paced_backfill: true};
const ofHook = /** @type {Api.SinkSetting[]} */ ([{name: 'headers', kind: 'json', secret: true}]);
const groups = /** @type {Api.Group[]} */ ([{name: 'billing', delivery: 'pull'}, {name: 'hook', delivery: 'webhook'}]);
const transform = {exclude: {'public.a': ['secret']}, format: 'row'};
/** @type {Api.SinkSetting[]} */
const definitions = Object.entries({database: 'text', password: 'text', tls_ca: 'pem', truncate: 'flag', batch_size: 'integer'})
    .map(([name, kind]) => ({name, kind, description: '', required: false, secret: name === 'password'}));
const destination = {database: `postgresql://me:${SECRET}@db/copy`, password: SECRET, truncate: true, batch_size: 100};
const sink = /** @type {Api.Group} */ ({name: 'copy', delivery: 'sink'});
const timer = {table: 'public.b', due: 'at + 9h', where: 'id > 1', time_zone: 'UTC', max_overdue: '1d'};
const tree = {root: 'public.a', columns: ['n'], with: ['b (x, y)']};
const backfill = /** @type {Api.Backfill} */ ({source: 'crm', id: 1});

const MOVE_SLOT = 'SELECT pg_replication_slot_advance(\'old\', pg_current_wal_lsn())';

const EXAMPLES = [
    actions.fixDatabase(database, [MOVE_SLOT], role), actions.checkDatabase(database), actions.listTables(database),
    actions.addSource(database), actions.checkSource('crm'), actions.addTable('crm', 'public.c', role),
    actions.fixSource('crm', ['GRANT SELECT ON "public"."c" TO "me"'], role), actions.setFullIdentity('crm', ['public.a'], role),
    actions.excludeColumn('crm', 'public.c', 'pin', role), actions.includeColumn('crm', 'public.c', 'pin', role),
    actions.createGroup({...consumer, paced_backfill: false, start: 'earliest', visibility_timeout: '1m'}),
    actions.controlSource('crm', 'pause'), actions.startBackfill('crm', 'public.a', 'billing'),
    .../** @type {const} */ (['pause', 'resume', 'cancel']).map((verb) => actions.controlBackfill(backfill, verb)),
    actions.controlSource('crm', 'resume'), actions.acceptGap('crm'), actions.resync('crm', 'billing'), actions.resync('crm', '*'),
    actions.previewTree('crm', tree), actions.createDocuments('docs', 'crm', tree), actions.updateDocuments('docs', {...tree, with: []}),
    actions.previewDocuments('docs'), actions.rebuildDocuments('docs'), actions.deleteDocuments('docs'),
    actions.checkTimer('crm', timer), actions.createTimer('unpaid', 'crm', timer),
    .../** @type {const} */ (['pause', 'resume', 'fire', 'dismiss']).map((verb) => actions.controlTimer('unpaid', verb)),
    actions.deleteTimer('unpaid'),
    actions.createGroup({name: 'mail', stream: 'crm', filter: {tables: filter.tables}, delivery: 'pulse'}),
    actions.updateGroup({name: 'billing', filter: {tables: filter.tables}}, {filter, retention: 'hold', max_deliveries: 0}),
    actions.updateGroup(consumer, {filter: {}, mode: 'changes'}), actions.updateGroup(consumer, {ordering: 'key'}),
    actions.seek('billing', {lsn: '0/16B3748'}), actions.seek('billing', {time: '2026-11-21T10:00:00.000Z'}),
    actions.seek('billing', {at: '0'}, {noEnd: true}), actions.discard('billing', '7000'), actions.acceptLoss('billing'),
    actions.discardMany('billing', {filter: {actions: ['insert']}, start: 'earliest', until: 'latest', dryRun: true}),
    actions.cancelReplay('billing', 7), actions.replay('billing', {at: '0'}, 'latest', {dryRun: true}),
    actions.replay('billing', {at: '0'}, 'latest', {changedRows: 'to_present'}),
    ...[{diedUntil: '2026-11-21T10:00:00.123Z'}, {numbers: ['7000']}]
        .flatMap((letters) => [actions.redrive('billing', letters), actions.deleteDeadLetters('billing', letters)]),
    actions.receive('billing'), actions.testFilter('crm', filter),
    actions.testTransform('crm', filter, transform), actions.updateGroup(consumer, {transform}),
    actions.updateGroup(consumer, {transform: null}),
    actions.testEndpoint(endpoint, ofHook), actions.createWebhook({...consumer, name: 'hook'}, endpoint, ofHook),
    actions.testWebhook('hook'), actions.rotateSecret('hook', '24h'),
    actions.updateWebhook('hook', {...endpoint, headers: {'X-Token': SECRET, 'X-Old': null}}, ofHook),
    actions.updateWebhook('hook', {url: endpoint.url, path: '', method: 'PUT', batch_size: 5, concurrency: 2}, ofHook),
    ...groups.flatMap((group) => [
        actions.controlGroup(group, 'pause'), actions.controlGroup(group, 'resume'), actions.retryNow(group),
        actions.retryNow(group, '7000'), actions.deleteGroup(group),
    ]),
    actions.testDestination(actions.createSink({name: 'NAME', stream: 'crm'}, 'postgres', destination, definitions)),
    actions.createSink({name: 'copy', stream: 'crm', filter: {tables: filter.tables}, transform: {exclude: transform.exclude}},
        'postgres', destination, definitions),
    actions.testSink('copy'), actions.acceptSinkGap('copy'),
    actions.verifySink('copy', true), actions.verifySink('copy', false), actions.cancelVerification('copy'),
    actions.skipSinkEvent('copy', '0000000000000042', true),
    actions.updateSink('copy', {password: null, tls_ca: 'PEM', truncate: false}, definitions), actions.controlGroup(sink, 'pause'),
    actions.deleteGroup(sink),
    actions.createKey('app', ['consume:a-*', 'view']), actions.rotateKey('app', '12h'), actions.revokeKey('app'),
    actions.retain('crm', null), actions.retain('crm', {disk_share: 70, time: '7d', bytes: '20GiB', hold_bytes: '50GiB'}),
    actions.updateSource('crm', {url: database.url, password: SECRET, bigint: 'text'}), actions.deleteSource('crm', true),
    actions.deleteGroup(/** @type {Api.Group} */ ({name: 'mail', delivery: 'pulse'})), actions.deleteStream('crm'),
    actions.startBackupsOver(), actions.finalizeUpgrade(), actions.transferLeadership('n2'),
];

it('should have an example of each action that shows a command of Penstock', () => {
    const examples = readFileSync(new URL(import.meta.url), 'utf8');
    assert.deepEqual(Object.keys(actions).filter((name) => !examples.includes(`actions.${name}(`)),
        ['acknowledge', 'createQueue', 'previewBackfill']);
});

it('should show the commands of commands.txt', () => {
    const expected = readFileSync(new URL('commands.txt', import.meta.url), 'utf8').trim().split('\n');
    assert.deepEqual(EXAMPLES.map(({command}) => commandLine(command)), expected);
});

it('should show no password and no value of a header', () => {
    assert.deepEqual(EXAMPLES.map((action) => commandLine(action.command) + curl(action, '')).filter((text) => text.includes(SECRET)), []);
});
