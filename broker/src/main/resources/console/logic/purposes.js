// What a destination is for, and which of its settings apply to that.

/**
 * @typedef {object} Purpose
 * @property {string} name
 * @property {string} title
 * @property {string} meaning
 * @property {Record<string, Record<string, string>>} types each with the settings that the purpose decides
 * @property {boolean} [keepsRows] true if it holds the present rows, and not events
 * @property {[string, string][]} [formats] those that apply, if not all
 */

/** @type {Purpose} */
const COPY = {name: 'copy', title: 'Keep a copy', meaning: 'Tables in another Postgres stay equal to yours.',
    types: {postgres: {}}, keepsRows: true, formats: []};

/** @type {Purpose[]} */
export const PURPOSES = [
    COPY,
    {name: 'index', title: 'Keep a search index or a cache', meaning: 'Elasticsearch, OpenSearch, Meilisearch, Typesense or Redis.',
        types: {elasticsearch: {}, opensearch: {}, meilisearch: {}, typesense: {}, redis: {structure: 'cache'}}, keepsRows: true,
        formats: [['native', 'The row'], ['body', 'Built by an expression']]},
    {name: 'queue', title: 'Send to a queue', meaning: 'Kafka, SQS, SNS, RabbitMQ, NATS or a Redis stream.',
        types: {kafka: {}, sqs: {}, sns: {}, rabbitmq: {}, nats: {}, redis: {}}},
    {name: 'endpoint', title: 'Call an endpoint', meaning: 'A webhook sends signed requests to your URL.', types: {webhook: {}}},
    {name: 'audit', title: 'Keep an audit table', meaning: 'Each change becomes a row in Postgres.',
        types: {postgres: {write_mode: 'audit'}}, formats: []},
    {name: 'archive', title: 'Keep an archive', meaning: 'A bucket gets the whole stream, for replays and for queries.',
        types: {archive: {}}, formats: []},
];

/** @param {string | undefined} name */
export const purposeOf = (name) => PURPOSES.find((purpose) => purpose.name === name) ?? COPY;

/** A type that no purpose names is a plugin's, and counts as a queue. @param {Purpose} purpose @param {string[]} installed */
export const typesOf = (purpose, installed) => [
    ...Object.keys(purpose.types).filter((type) => installed.includes(type)),
    ...installed.filter((type) => purpose.name === 'queue' && !PURPOSES.some(({types}) => Object.hasOwn(types, type))),
];

const OF_THE_PURPOSE = ['write_mode', 'structure'];
const FOR_ROWS = ['mirror', 'verify_every', 'verify_rate', 'background_rate', 'background_pause', 'apply_drops', 'ttl'];
const FOR_EVENTS = ['max_length', 'flatten'];
const NOT_FOR_MIRRORS = ['create_tables', 'truncate', 'apply_drops', 'ttl', 'key'];

/** @param {Purpose} purpose @param {boolean} isMirror @param {string} setting */
export const applies = ({name, keepsRows}, isMirror, setting) => ![
    ...OF_THE_PURPOSE, ...(keepsRows ? FOR_EVENTS : FOR_ROWS), ...(isMirror ? NOT_FOR_MIRRORS : []),
    ...(name === 'audit' ? ['truncate'] : []),
].includes(setting);
