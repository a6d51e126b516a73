// Compares the streams of many filters with what findMany returns for them, and prints each difference.
import { readFileSync } from 'node:fs';
import { inspect, isDeepStrictEqual } from 'node:util';
import { PrismaPg } from '@prisma/adapter-pg';
import prisma from '@prisma/client';
import { withPulse } from '@prisma/extension-pulse';
import pg from 'pg';

const connectionString = process.env.DATABASE_URL;
const sql = new pg.Pool({ connectionString });
const db = new prisma.PrismaClient({ adapter: new PrismaPg({ connectionString }) }).$extends(
  withPulse({ apiKey: process.env.PENSTOCK_TOKEN, endpoint: process.env.PENSTOCK_URL }),
);
const enums = { Stage: { IN_PROGRESS: 'in-progress', DONE: 'done' } };
const at = new Date('2026-11-21T10:30:00.500Z');

const filters = {
  user: [{}, { email: 'ann@example.COM' }, { fullName: { contains: 'ü' } }, { role: { not: 'ADMIN' } }, { tags: { isEmpty: true } }],
  invoice: [{}, { stage: 'DONE' }, { stage: { notIn: ['VOID'] } }, { history: { has: 'IN_PROGRESS' } }, { total: { lt: 0 } }],
  sample: [
    {}, { text: { startsWith: '50%' } }, { text: { gt: '50' } }, { char: 'ab ' }, { char: { endsWith: 'b' } }, { varchar: '7' },
    { uuid: 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11' }, { inet: '10.0.0.1/32' }, { bit: '1010' }, { citext: { in: ['mixed'] } },
    { flag: { not: true } }, { small: { not: { gt: 1, lt: 5 } } }, { big: { gt: 9223372036854775806n } }, { real: 0.1 },
    { double: { gt: 1 } }, { decimal: { gte: '19.9' } }, { money: 0.011 }, { date: at }, { time: at }, { timetz: { gte: at } },
    { timestamp: { lt: at } }, { bytes: Buffer.from([0, 255]) }, { ints: { equals: [1, 2] } }, { NOT: { texts: { has: 'a' } } },
    { OR: [] }, { OR: [{}, { id: 1 }] }, { NOT: {} }, { jsonb: { path: ['n'], equals: 1 } }, { NOT: { jsonb: { path: ['n'], gt: 2 } } },
    { jsonb: { path: ['o', 'x'], equals: null } }, { jsonb: { path: ['t'], array_contains: ['a', { k: 2 }] } },
    { jsonb: { array_ends_with: [1] } }, { jsonb: { path: ['s'], string_starts_with: 'a' } },
  ],
};
const refusals = [
  ['invoice', {}, 'enums: { Stage'],
  ['draft', {}, 'add-table main public.Draft'],
  ['visit', {}, 'publish_via_partition_root'],
  ['product', {}, 'omit: { gross'],
  ['user', { delete: { role: 'ADMIN' } }, 'sources replica-identity --table'],
  ['sample', { create: { english: { gt: 'a' } } }, 'collation'],
];

/** The two clients use different classes for decimals and bytes. */
function plain(value) {
  if (value instanceof Uint8Array) return [...value];
  if (Array.isArray(value)) return value.map(plain);
  if (value === null || typeof value !== 'object' || value instanceof Date) return value;
  return value.toFixed ? { decimal: value.toFixed() } : Object.fromEntries(Object.entries(value).map(([k, v]) => [k, plain(v)]));
}

/** The first delete marks the end. */
async function created(stream) {
  const rows = [];
  for await (const event of stream) {
    if (event.action === 'delete') return rows;
    rows.push(event.created);
  }
}

await sql.query(readFileSync('tables.sql', 'utf8'));
await sql.query(`alter publication "${process.env.PUBLICATION}" add table "User", billing.invoices, samples, products`);
for (const [model, options, reason] of refusals) {
  const message = await db[model].stream(options).then(() => 'it opened', (error) => error.message);
  if (!message.includes(reason)) console.log(`${model}: expected ${reason}, but got: ${message}`);
}
const cases = [];
for (const [model, wheres] of Object.entries(filters)) {
  for (const where of wheres) {
    cases.push({ model, where, events: created(await db[model].stream({ create: where, delete: {}, enums })) });
  }
}
await sql.query(readFileSync('rows.sql', 'utf8'));
for (const one of cases) one.rows = await db[one.model].findMany({ where: one.where, orderBy: { id: 'asc' } });
await sql.query('delete from billing.invoices; delete from "User"; delete from samples');
for (const { model, where, events, rows } of cases) {
  const [seen, expected] = [plain(await events), plain(rows)];
  if (!isDeepStrictEqual(seen, expected)) console.log(inspect({ model, where, seen, expected }, { depth: 9, breakLength: Infinity }));
}
console.log('compared');
process.exit();
