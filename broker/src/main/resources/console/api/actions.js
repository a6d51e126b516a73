// Everything that the console does, each request with the command that does the same. No command contains a secret.
import {path} from '../logic/address.js';
import {replacing} from '../logic/changes.js';
import {endpointOptions} from '../logic/endpoint.js';
import {positionWord} from '../logic/position.js';
import {withoutPassword, words} from '../logic/shell.js';
import {sinkOptions, withoutSecrets} from '../logic/sinks.js';

/** @param {string} method @param {(string | number)[]} segments @param {string[]} command @param {object} [body] */
const request = (method, segments, command, body) => ({method, path: path(['v1', ...segments]), command, body});

/** @param {(string | number)[]} segments @param {string[]} command @param {object} [body] */
const post = (segments, command, body) => request('POST', segments, command, body);

/** @param {(string | number)[]} segments @param {string[]} command @param {object} body */
const create = (segments, command, body) => ({...post(segments, command, body), creates: true});

/** @param {ReturnType<typeof request>} action @param {number} [timeoutMillis] */
const once = (action, timeoutMillis) => ({...action, once: true, timeoutMillis});

/** To plan a replay, a node reads its whole range. */
const PLAN_MILLIS = 30 * 60_000;

/** @param {Api.Filter} [filter] */
const filterOptions = (filter) => ({table: filter?.tables, action: filter?.actions, where: filter?.where});

/** @param {Api.Settings} settings */
const settingOptions = (settings) => ({
    ...filterOptions(settings.filter), 'mode': settings.mode, 'visibility-timeout': settings.visibility_timeout,
    'max-deliveries': settings.max_deliveries, 'retention': settings.retention,
    'backoff': settings.backoff ?? undefined, 'max-rate': settings.max_rate ?? undefined,
    'max-in-flight': settings.max_in_flight ?? undefined,
    'remove-unmatched': settings.remove_unmatched?.toString(),
    'transform': settings.transform === undefined ? undefined : JSON.stringify(settings.transform ?? {}),
});

/** @param {Api.NewConsumer} consumer */
const consumerOptions = (consumer) => ({
    'stream': consumer.stream, ...settingOptions(consumer), 'at': consumer.start, 'ordering': consumer.ordering,
    'backfill': consumer.backfill, 'paced-backfill': consumer.paced_backfill,
    'pulse': consumer.delivery === 'pulse',
});

/** @param {Api.Database} database */
const databaseOptions = ({slot, publication, tables, accept_decoding_bugs: accepts}) =>
    ({'table': tables, slot, publication, 'accept-decoding-bugs': accepts ?? undefined});

/** @param {Api.Role} [role] */
const maskedRole = (role) => role && {user: role.user, password: 'PASSWORD'};

/** @param {string[]} segments @param {string[]} command @param {Api.Database & {statements?: string[], as?: Api.Role}} body */
const postDatabase = (segments, command, body) =>
    ({...post(segments, command, body), shown: {...body, url: withoutPassword(body.url), as: maskedRole(body.as)}});

/** The doctor needs the slot that a source of this name would get. @param {Api.Database} database */
const doctorOptions = (database) => databaseOptions({...database, slot: database.slot ?? `penstock_${database.name ?? 'main'}`});

/** @type {(database: Api.Database) => Api.Action<Api.Report>} */
export const checkDatabase = (database) =>
    postDatabase(['databases', 'check'], words('doctor', [withoutPassword(database.url)], doctorOptions(database)), database);

/** @type {(database: Api.Database, statements: string[], as?: Api.Role) => Api.Action<Api.Report>} */
export const fixDatabase = (database, statements, as) => postDatabase(['databases', 'fix'],
    words('doctor', [withoutPassword(database.url)], {...doctorOptions(database), 'run': statements, 'fix-as': as?.user}),
    {...database, statements, as});

/** @type {(database: Api.Database) => Api.Action<Api.Tables>} */
export const listTables = (database) =>
    postDatabase(['databases', 'tables'], words('sources tables', [withoutPassword(database.url)]), database);

/** @param {Api.Database & {name: string}} source */
export function addSource(source) {
    const command = words('sources add', [source.name, withoutPassword(source.url)], databaseOptions(source));
    return /** @type {Api.Action<Api.Created<Api.Source>>} */ ({...postDatabase(['sources'], command, source), creates: true});
}

/** @type {(source: string, change: Api.SourceChange) => Api.Action<Api.Source>} */
export function updateSource(source, change) {
    const shown = {...change, url: change.url && withoutPassword(change.url), password: change.password && 'PASSWORD'};
    const command = words('sources update', [source, ...(shown.url ? [shown.url] : [])],
        {'password-file': shown.password && 'FILE', 'numeric': change.numeric, 'bigint': change.bigint});
    return {...request('PATCH', ['sources', source], command, change), shown};
}

/** @type {(source: string, tables: string[], as?: Api.Role, dryRun?: boolean) => Api.Action<Api.FullIdentity>} */
export const setFullIdentity = (source, tables, as, dryRun) => ({
    ...post(['sources', source, 'replica-identity'],
        words('sources replica-identity', [source], {'table': tables, 'as': as?.user, 'dry-run': dryRun}), {tables, as, dry_run: dryRun}),
    shown: {tables, as: maskedRole(as), dry_run: dryRun},
});

/** @type {(source: string, table: string, column: string, as?: Api.Role, dryRun?: boolean) => Api.Action<Api.ExcludedColumns>} */
export const excludeColumn = (source, table, column, as, dryRun) => ({
    ...post(['sources', source, 'exclude-columns'],
        words('sources exclude-column', [source], {table, column, 'as': as?.user, 'dry-run': dryRun}),
        {table, columns: [column], as, dry_run: dryRun}),
    shown: {table, columns: [column], as: maskedRole(as), dry_run: dryRun},
});

/** @type {typeof excludeColumn} */
export const includeColumn = (source, table, column, as, dryRun) => ({
    ...post(['sources', source, 'include-columns'],
        words('sources include-column', [source], {table, column, 'as': as?.user, 'dry-run': dryRun}),
        {table, columns: [column], as, dry_run: dryRun}),
    shown: {table, columns: [column], as: maskedRole(as), dry_run: dryRun},
});

/** @type {(source: string, tables?: string[]) => Api.Action<Api.Report>} */
export const checkSource = (source, tables) =>
    post(['sources', source, 'check'], words('sources check', [source], {table: tables}), {tables});

/** @type {(source: string, statements: string[], as?: Api.Role) => Api.Action<Api.Report>} */
export const fixSource = (source, statements, as) => ({
    ...post(['sources', source, 'fix'], words('sources check', [source], {run: statements, as: as?.user}), {statements, as}),
    shown: {statements, as: maskedRole(as)},
});

/** @type {(source: string, table: string, as?: Api.Role) => Api.Action<Api.Schema<'AddedTables'>>} */
export const addTable = (source, table, as) => ({
    ...post(['sources', source, 'tables'], words('sources add-table', [source, table], {as: as?.user}), {tables: [table], as}),
    shown: {tables: [table], as: maskedRole(as)},
});

/** @type {(source: string, verb: 'pause' | 'resume') => Api.Action<Api.Source>} */
export const controlSource = (source, verb) => post(['sources', source, verb], words(`sources ${verb}`, [source]));

/** @type {(source: string) => Api.Action<Api.Schema<'AcceptedGap'>>} */
export const acceptGap = (source) => post(['sources', source, 'accept-gap'], words('sources accept-gap', [source]));

/**
 * The sinks that keep a copy get the rows, and so does the named consumer. With `*` everybody does.
 * @type {(source: string, group?: string) => Api.Action<Api.Schema<'AcceptedGap'>>}
 */
export const resync = (source, group) => (group === '*'
    ? post(['sources', source, 'resync'], words('sources resync', [source], {accept: 'shared_backfill'}), {accept: ['shared_backfill']})
    : post(['sources', source, 'resync'], words('sources resync', [source], {group}), {groups: group ? [group] : []}));

/** @type {(source: string, drop: boolean) => Api.Action<{detail: string | null}>} */
export const deleteSource = (source, drop) =>
    ({method: 'DELETE', path: path(['v1', 'sources', source], {drop}), command: words('sources delete', [source], {drop})});

/** @type {(stream: string, retention: Api.Retention | null) => Api.Action<Api.Stream>} */
export const retain = (stream, retention) => request('PATCH', ['streams', stream], words('streams retention', [stream], {
    'disk-share': retention?.disk_share, 'time': retention?.time, 'bytes': retention?.bytes, 'hold-bytes': retention?.hold_bytes,
    'unlimited': retention === null,
}), {retention});

/** @type {(stream: string) => Api.Action<unknown>} */
export const deleteStream = (stream) => request('DELETE', ['streams', stream], words('streams delete', [stream], {yes: true}));

/** @type {(stream: string, table: string) => Api.Action<{tables: string[], recipients: Api.Recipients}>} */
export const previewBackfill = (stream, table) => post(['backfills', 'preview'], [], {stream, table});

/** @type {(source: string, table: string, group?: string) => Api.Action<Api.Created<Api.Backfill>>} */
export const startBackfill = (source, table, group) =>
    once(create(['sources', source, 'backfills'], words('backfill start', [table], {source, group, paced: Boolean(group)}),
        {table, group, paced: group ? true : undefined}));

/** @type {(backfill: Api.Backfill, verb: 'pause' | 'resume' | 'cancel') => Api.Action<Api.Backfill>} */
export const controlBackfill = ({source, id}, verb) =>
    post(['sources', source, 'backfills', id, verb], words(`backfill ${verb}`, [String(id)], {source}));

/** @type {(consumer: Api.NewConsumer) => Api.Action<Api.Created<{name: string, secret?: string}>>} */
export const createGroup = (consumer) => create(['groups'], words('groups create', [consumer.name], consumerOptions(consumer)), consumer);

/** @type {(base: string, stream: string, name: string, attributes: Record<string, string>) => Api.Action<unknown>} */
export const createQueue = (base, stream, name, attributes) => ({
    method: 'POST', path: '', headers: {'Content-Type': 'application/x-amz-json-1.0', 'X-Amz-Target': 'AmazonSQS.CreateQueue'},
    body: {QueueName: name, Attributes: attributes, tags: {'penstock:stream': stream}}, program: 'aws',
    command: words('sqs create-queue', [], {'endpoint-url': base, 'queue-name': name, 'tags': `penstock:stream=${stream}`,
        'attributes': Object.entries(attributes).map((pair) => pair.join('=')).join(',')}),
});

/** @type {(consumer: Api.NewConsumer, endpoint: Api.SinkSettings, definitions: Api.SinkSetting[]) => Api.Action<Api.Webhook>} */
export const createWebhook = (consumer, endpoint, definitions) => ({
    ...post(['webhooks'], words('webhooks add', [consumer.name, String(endpoint.url ?? 'URL')],
        {...consumerOptions(consumer), ...endpointOptions(definitions, {...endpoint, url: null})}),
        {...consumer, ...endpoint}),
    shown: {...consumer, ...withoutSecrets(definitions, endpoint)},
});

/**
 * @type {(consumer: Api.NewConsumer, type: string, settings: Api.SinkSettings, definitions: Api.SinkSetting[])
 *     => Api.Action<Api.Created<Api.Sink>>}
 */
export const createSink = (consumer, type, settings, definitions) => ({
    ...create(['sinks'], words(`sinks add ${type}`, [consumer.name], {...sinkOptions(definitions, settings), ...consumerOptions(consumer)}),
        {...consumer, type, ...settings}),
    shown: {...consumer, type, ...withoutSecrets(definitions, settings)},
});

/**
 * It has the whole body of the creation, because filter and transform decide which tables and columns the destination needs.
 * @type {(creation: Api.Action<unknown>) => Api.Action<Api.TestResult>}
 */
export const testDestination = ({command, body, shown}) =>
    ({...post(['sinks', 'test'], command.toSpliced(3, 0, '--dry-run'), body), shown});

/** @type {(sink: string) => Api.Action<Api.TestResult>} */
export const testSink = (sink) => post(['sinks', sink, 'test'], words('sinks test', [sink]));

/** @type {(sink: string, changes: Api.SinkSettings, definitions: Api.SinkSetting[]) => Api.Action<Api.Sink>} */
export const updateSink = (sink, changes, definitions) => ({
    ...request('PATCH', ['sinks', sink], words('sinks update', [sink], sinkOptions(definitions, changes)), changes),
    shown: withoutSecrets(definitions, changes),
});

/** @type {(sink: string) => Api.Action<Api.Sink>} */
export const acceptSinkGap = (sink) => post(['sinks', sink, 'accept-gap'], words('sinks accept-gap', [sink]));

/** @type {(sink: string, repair: boolean) => Api.Action<Api.SinkVerification>} */
export const verifySink = (sink, repair) => post(['sinks', sink, 'verify'], words('sinks verify', [sink], {repair}), {repair});

/** @type {(sink: string) => Api.Action<Api.SinkVerification>} */
export const cancelVerification = (sink) => post(['sinks', sink, 'verification', 'cancel'], words('sinks verify', [sink], {cancel: true}));

/** @type {(sink: string, offset: string, transaction: boolean) => Api.Action<Api.Schema<'Skipped'>>} */
export const skipSinkEvent = (sink, offset, transaction) =>
    post(['sinks', sink, 'skip'], words('sinks skip', [sink], {offset, transaction}), {offset, transaction});

/** The options for the parts of a filter that differ. @param {Api.Filter} before @param {Api.Filter} after */
function filterChanges(before, after) {
    const parts = /** @type {const} */ (['tables', 'actions', 'where']);
    const changed = parts.filter((part) => String(before[part] ?? '') !== String(after[part] ?? ''));
    return {...filterOptions(Object.fromEntries(changed.map((part) => [part, after[part]]))),
        clear: changed.filter((part) => !after[part]?.length)};
}

/** @type {(group: Pick<Api.Group, 'name' | 'filter' | 'transform'>, wanted: Api.Settings) => Api.Action<Api.Group>} */
export function updateGroup({name, filter, transform}, wanted) {
    const change = {
        ...wanted,
        ...(wanted.filter && {filter: replacing(filter, wanted.filter)}),
        ...(wanted.transform && {transform: replacing(transform, wanted.transform)}),
    };
    return request('PATCH', ['groups', name], words('groups update', [name],
        {...settingOptions({...change, filter: undefined}), ordering: change.ordering,
            ...filterChanges(filter, wanted.filter ?? filter)}), change);
}

/** @param {Api.Group} group */
const nounOf = (group) => (group.delivery === 'webhook' ? 'webhooks' : group.delivery === 'sink' ? 'sinks' : 'groups');

/** @type {(group: Api.Group, verb: 'pause' | 'resume') => Api.Action<Api.Controlled>} */
export const controlGroup = (group, verb) => post([nounOf(group), group.name, verb], words(`${nounOf(group)} ${verb}`, [group.name]));

/** @type {(group: Api.Group, offset?: string) => Api.Action<{retried: number}>} */
export const retryNow = (group, offset) =>
    post([nounOf(group), group.name, 'retry-now'], words(`${nounOf(group)} retry-now`, [group.name], {offset}), {offset});

/** @type {(group: Api.Group) => Api.Action<unknown>} */
export const deleteGroup = (group) => request('DELETE', [nounOf(group), group.name], words(`${nounOf(group)} delete`, [group.name]));

/** @type {(group: string) => Api.Action<Api.Schema<'AcceptedLosses'>>} */
export const acceptLoss = (group) => post(['groups', group, 'accept-loss'], words('groups accept-loss', [group]));

/** @type {(group: string, offset: string) => Api.Action<unknown>} */
export const discard = (group, offset) => post(['groups', group, 'discard'], words('groups discard', [group, offset]), {offset});

/** @type {(group: string, which: Api.Discard) => Api.Action<Api.Schema<'Discarded'>>} */
export const discardMany = (group, {filter, start, until, dryRun}) => once(post(['groups', group, 'discard'],
    words('groups discard', [group],
        {...filterOptions(filter), 'at': start && positionWord(start), 'until': until && positionWord(until), 'dry-run': dryRun}),
    {filter, start, until, dry_run: dryRun}), PLAN_MILLIS);

/** @type {(group: string, to: Api.Start, options?: {dryRun?: boolean, noEnd?: boolean}) => Api.Action<Api.Seek>} */
export const seek = (group, to, {dryRun, noEnd} = {}) => once(post(['groups', group, 'seek'],
    words('groups seek', [group], {'at': positionWord(to), 'no-end': noEnd, 'dry-run': dryRun}),
    {to, dry_run: dryRun, ...(noEnd && {until: null})}));

/**
 * @type {(group: string, start: Api.Start, until: Api.Start,
 *     options?: {dryRun?: boolean, changedRows?: Api.ChangedRows, filter?: Api.Filter}) => Api.Action<Api.Replay>}
 */
export const replay = (group, start, until, {dryRun, changedRows, filter} = {}) => once(post(['groups', group, 'replays'],
    words('replay', [group],
        {'at': positionWord(start), 'until': positionWord(until), ...filterOptions(filter),
            'changed-rows': changedRows, 'dry-run': dryRun, 'no-wait': !dryRun}),
    {start, until, filter, changed_rows: changedRows, dry_run: dryRun}), PLAN_MILLIS);

/** @type {(group: string, id: number) => Api.Action<Api.Replay>} */
export const cancelReplay = (group, id) => request('DELETE', ['groups', group, 'replays', id], words('replay', [group], {cancel: true}));

/** @typedef {{numbers: string[], diedUntil?: undefined} | {numbers?: undefined, diedUntil: string}} Letters */

/** @typedef {{redriven: number, next: string | null, redriven_from?: string, redriven_until?: string, warnings?: string[]}} Redriven */

/** @type {(group: string, letters: Letters, previous?: Redriven) => Api.Action<Redriven>} */
export const redrive = (group, {numbers, diedUntil}, previous) => post(['groups', group, 'redrive'],
    words('dead-letters redrive', [group, ...numbers ?? []], {'died-until': diedUntil}),
    {
        dead_letters: numbers, died_until: diedUntil, offset: previous?.next ?? undefined,
        redriven_from: previous?.redriven_from, redriven_until: previous?.redriven_until,
    });

/**
 * The request deletes only the first of the numbers, or without them a limited number of dead letters.
 * @type {(group: string, letters: Letters, offset?: string) => Api.Action<{dropped: number, next: string | null}>}
 */
export const deleteDeadLetters = (group, {numbers = [], diedUntil}, offset) => ({
    method: 'DELETE', path: path(['v1', 'groups', group, 'dead-letters', ...numbers.slice(0, 1)], {died_until: diedUntil, offset}),
    command: words('dead-letters purge', [group, ...numbers], {'all': diedUntil !== undefined, 'died-until': diedUntil}),
});

/** @type {(group: string) => Api.Action<{messages: {receipt: string}[]}>} */
export const receive = (group) =>
    post(['groups', group, 'receive'], words('receive', [group], {max: 10, ack: true}), {max: 10, wait: '2s'});

/** @type {(group: string, receipts: string[]) => Api.Action<Api.Schema<'Results'>>} */
export const acknowledge = (group, receipts) => post(['groups', group, 'ack'], [], {receipts});

/** @type {(stream: string, filter: Api.Filter, settings?: Api.Settings, last?: number) => Api.Action<Api.FilterTest>} */
export const testFilter = (stream, filter, settings, last = 1000) => ({
    ...post(['filters', 'test'],
        words('filters test', filter.where ? [filter.where] : [], {stream, ...filterOptions({...filter, where: ''})}),
        {stream, filter, ...settings, last, preview: 1024}),
    rows: true,
});

/** @type {(stream: string, filter: Api.Filter, transform: Api.Transform) => Api.Action<Api.TransformTest>} */
export const testTransform = (stream, filter, transform) => ({
    ...post(['transforms', 'test'], words('transforms test', [], {stream, ...filterOptions(filter), transform: JSON.stringify(transform)}),
        {stream, filter, transform, limit: 2, preview: 2048}),
    rows: true,
});

/** @type {(endpoint: Api.SinkSettings, definitions: Api.SinkSetting[]) => Api.Action<Api.TestResult>} */
export const testEndpoint = (endpoint, definitions) => ({
    ...post(['webhooks', 'test'], words('webhooks test', [], endpointOptions(definitions, endpoint)), endpoint),
    shown: withoutSecrets(definitions, endpoint),
});

/** @type {(webhook: string) => Api.Action<Api.TestResult>} */
export const testWebhook = (webhook) => post(['webhooks', webhook, 'test'], words('webhooks test', [webhook]));

/** @type {(webhook: string, endpoint: Api.SinkSettings, definitions: Api.SinkSetting[]) => Api.Action<Api.Webhook>} */
export const updateWebhook = (webhook, endpoint, definitions) => ({
    ...request('PATCH', ['webhooks', webhook], words('webhooks update', [webhook], endpointOptions(definitions, endpoint)),
        endpoint),
    shown: withoutSecrets(definitions, endpoint),
});

/** @type {(webhook: string, overlap: string) => Api.Action<Api.Webhook>} */
export const rotateSecret = (webhook, overlap) =>
    once(post(['webhooks', webhook, 'rotate-secret'], words('webhooks rotate-secret', [webhook], {overlap}), {overlap}));

/** @type {(id: string, scopes: string[]) => Api.Action<Api.IssuedKey>} */
export const createKey = (id, scopes) =>
    post(['keys'], words('keys create', id ? [id] : [], {scope: scopes}), {id: id || undefined, scopes});

/** @type {(id: string, overlap: string) => Api.Action<Api.IssuedKey>} */
export const rotateKey = (id, overlap) => once(post(['keys', id, 'rotate'], words('keys rotate', [id], {overlap}), {overlap}));

/** @type {(id: string) => Api.Action<unknown>} */
export const revokeKey = (id) => request('DELETE', ['keys', id], words('keys revoke', [id]));

/** @type {() => Api.Action<{changed: boolean}>} */
export const startBackupsOver = () => post(['backup', 'start-over'], words('backup start-over', [], {yes: true}));

/** @type {(to: string) => Api.Action<Api.Schema<'Members'>>} */
export const transferLeadership = (to) => post(['cluster', 'transfer-leader'], words('cluster transfer-leader', [to]), {to});

/** @type {() => Api.Action<Api.Schema<'FinishedUpgrade'>>} */
export const finalizeUpgrade = () => post(['cluster', 'finalize-upgrade'], words('cluster finalize-upgrade', []));

/** @type {(stream: string, tree: Api.Tree) => Api.Action<Api.DocumentPreview>} */
export const previewTree = (stream, tree) =>
    ({...post(['documents', 'preview'], words('documents preview', [], {stream, ...tree}), {stream, ...tree}), rows: true});

/** @type {(name: string) => Api.Action<Api.DocumentPreview>} */
export const previewDocuments = (name) => ({...post(['documents', name, 'preview'], words('documents preview', [name]), {}), rows: true});

/** @type {(name: string, stream: string, tree: Api.Tree) => Api.Action<Api.Created<Api.Documents>>} */
export const createDocuments = (name, stream, tree) =>
    create(['documents'], words('documents add', [name], {stream, ...tree}), {name, stream, ...tree});

/** An empty option clears its list. @type {(name: string, tree: Api.Tree) => Api.Action<Api.Documents>} */
export const updateDocuments = (name, tree) => request('PATCH', ['documents', name], [...words('documents update', [name], {...tree}),
    ...Object.entries(tree).filter(([, value]) => value.length === 0).map(([option]) => `--${option}=`)], tree);

/** @type {(name: string) => Api.Action<Api.Documents>} */
export const rebuildDocuments = (name) => once(post(['documents', name, 'rebuild'], words('documents rebuild', [name]), {}));

/** @type {(name: string) => Api.Action<unknown>} */
export const deleteDocuments = (name) => request('DELETE', ['documents', name], words('documents delete', [name], {yes: true}));

/** @type {(name: string) => Api.Action<unknown>} */
export const deleteTimer = (name) => request('DELETE', ['timers', name], words('timers delete', [name], {yes: true}));

/** @param {string} stream @param {Api.TimerRule} rule */
const timerOptions = (stream, {time_zone: zone, max_overdue: limit, late_rows: late, ...rest}) =>
    ({stream, ...rest, 'time-zone': zone, 'max-overdue': limit, 'late-rows': late});

/** @type {(stream: string, rule: Api.TimerRule) => Api.Action<Api.TimerCheck>} */
export const checkTimer = (stream, rule) =>
    post(['timers', 'check'], words('timers check', [], timerOptions(stream, rule)), {stream, ...rule});

/** @type {(name: string, stream: string, rule: Api.TimerRule) => Api.Action<Api.Created<Api.Timer>>} */
export const createTimer = (name, stream, rule) =>
    create(['timers'], words('timers add', [name], timerOptions(stream, rule)), {name, stream, ...rule});

/** @type {(name: string, verb: 'pause' | 'resume' | 'fire' | 'dismiss') => Api.Action<Api.Timer>} */
export const controlTimer = (name, verb) => post(['timers', name, verb], words(`timers ${verb}`, [name]));
