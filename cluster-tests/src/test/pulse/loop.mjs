// Runs the loop of the manual, and prints the remark of each order. Its first handler lasts until standard input ends.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { PrismaPg } from '@prisma/adapter-pg';
import prisma from '@prisma/client';
import { withPulse } from '@prisma/extension-pulse';

const adapter = new PrismaPg({ connectionString: process.env.DATABASE_URL });
const client = new prisma.PrismaClient({ adapter }).$extends(
  withPulse({ apiKey: process.env.PENSTOCK_TOKEN, endpoint: process.env.PENSTOCK_URL }),
);
const released = once(process.stdin.resume(), 'end');

async function stream(options) {
  const opened = await client.order.stream(options);
  console.log('open');
  return opened;
}

async function handle(event) {
  console.log(event.created.remark);
  await released;
}

const [, loop] = readFileSync(process.argv[2], 'utf8').match(/```js\n(for \(;;\) [^`]+)```/);
const AsyncFunction = handle.constructor;
await new AsyncFunction('client', 'handle', loop)({ user: { stream } }, handle);
