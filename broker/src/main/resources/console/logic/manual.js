// Places in the manual, which the node serves beside the console.

/** The files are those of the folder docs. */
export const TOPICS = {
    contents: 'README.md',
    console: 'reference/console.md#pages',
    postgres: 'get-started/postgres.md',
    slots: 'reference/postgres.md#adopt-a-slot',
    publications: 'reference/postgres.md#publications',
    groups: 'reference/groups.md',
    deadLetters: 'reference/groups.md#retries-and-dead-letters',
    java: 'recipes/java.md',
    python: 'recipes/python.md',
    filters: 'recipes/filters.md',
    timers: 'recipes/timers.md',
    documents: 'recipes/documents.md',
    formats: 'recipes/formats.md',
    webhooks: 'recipes/webhooks.md',
    sinks: 'recipes/sinks.md',
    pulse: 'recipes/pulse.md',
    typeScript: 'recipes/typescript.md',
    queues: 'reference/sqs.md#queues-for-your-own-messages',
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
