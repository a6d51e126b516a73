// Places in the manual, which the node serves beside the console.

/** The files are those of the folder docs. */
export const TOPICS = {
    contents: 'README.md',
    console: 'get-started/console.md#pages',
    postgres: 'get-started/postgres.md',
    slots: 'get-started/postgres.md#adopt-a-slot',
    publications: 'get-started/postgres.md#publications',
    groups: 'consume/groups.md',
    deadLetters: 'consume/groups.md#retries-and-dead-letters',
    java: 'consume/java.md',
    python: 'consume/python.md',
    filters: 'shape/filters.md',
    timers: 'shape/timers.md',
    documents: 'shape/documents.md',
    formats: 'shape/transforms.md#formats',
    webhooks: 'deliver/webhooks.md',
    sinks: 'deliver/sinks.md',
    pulse: 'consume/switching.md#prisma-pulse',
    typeScript: 'consume/typescript.md',
    queues: 'consume/sqs.md#queues-for-your-own-messages',
    migrations: 'production/migrations.md',
    members: 'production/members.md',
    security: 'production/security.md',
    backups: 'production/backup.md',
    runbook: 'production/runbook.md',
};

/** @typedef {keyof typeof TOPICS} Topic */

/** @type {Record<string, Topic>} */
const BY_DELIVERY = {webhook: 'webhooks', sink: 'sinks', pulse: 'pulse'};

/** @param {{delivery?: string, queue?: object}} [group] */
export const topicOf = (group) => (group?.queue ? 'queues' : BY_DELIVERY[group?.delivery ?? ''] ?? 'groups');

/** @param {string} place a file of the folder docs, with or without an anchor */
export const manualHref = (place) => `manual/${place.replace('.md', '.html')}`;

/** Splits a message of the server, so that each second part is a place in the manual that it names. @param {string} text */
export const splitAtPlaces = (text) => text.split(/(?<![\w/])docs\/([a-z-]+\/[a-z-]+\.md(?:#[\w-]+)?)/);

/** @typedef {{href: string, title: string, text: string}} Section */

/**
 * The sections that have all words, each with an excerpt. Those with more of the words in their titles come first.
 * @param {Section[]} sections @param {string} query @returns {Section[]}
 */
export function findSections(sections, query) {
    const words = query.toLowerCase().split(/\s+/).filter(Boolean);
    const hits = (/** @type {string} */ text) => words.filter((word) => text.toLowerCase().includes(word)).length;
    const excerpt = (/** @type {string} */ text) => {
        const start = text.lastIndexOf(' ', text.toLowerCase().indexOf(words[0] ?? '') - 60) + 1;
        return `${start > 1 ? '…' : ''}${text.slice(start, start + 180)}…`;
    };
    return sections.filter(({title, text}) => words.length > 0 && hits(`${title} ${text}`) === words.length)
        .sort((one, other) => hits(other.title) - hits(one.title))
        .slice(0, 20).map((section) => ({...section, text: excerpt(section.text)}));
}
