// Runs beside the tests of examples/prisma, with their node.
import {AsyncLocalStorage} from 'node:async_hooks';
import {context, createTraceState, SpanKind, SpanStatusCode, trace} from '@opentelemetry/api';
import {AsyncLocalStorageContextManager} from '@opentelemetry/context-async-hooks';
import {InMemorySpanExporter, SimpleSpanProcessor, TracerProvider, type ReadableSpan} from '@opentelemetry/sdk-trace';
import {PrismaPg} from '@prisma/adapter-pg';
import {PenstockClient, Reject, RetryLater, type Handler} from 'penstock-client';
import {withContext} from 'penstock-client/prisma';
import {drain} from 'penstock-client/testing';
import {PrismaClient} from '../build/prisma/client.js';

const exporter = new InMemorySpanExporter();
context.setGlobalContextManager(new AsyncLocalStorageContextManager().enable());
trace.setGlobalTracerProvider(new TracerProvider({spanProcessors: [new SimpleSpanProcessor({exporter})]}));
const tracer = trace.getTracer('shop');

const login = new AsyncLocalStorage<string>();
const adapter = new PrismaPg({connectionString: process.env.DATABASE_URL, max: 2});
const Client = withContext(PrismaClient, {user: () => login.getStore()});
const prisma = new Client({adapter});
afterAll(() => prisma.$disconnect());

const ORDER = {data: {email: 'a'}};

function as<R>(user: string, work: () => Promise<R>): Promise<R> {
    return login.run(user, async () => await work());
}

async function users(): Promise<unknown[]> {
    return (await drain('welcome', () => undefined)).map(({event}) => event.metadata.context?.user);
}

async function handled(handler: Handler): Promise<ReadableSpan | undefined> {
    const stop = new AbortController();
    await new PenstockClient().consume('welcome', (event, message) => {
        stop.abort();
        return handler(event, message);
    }, {signal: stop.signal, onError: () => undefined});
    return exporter.getFinishedSpans().at(-1);
}

test('shows the request, the handler and what it writes in one trace', async () => {
    const caller = {traceId: 'a'.repeat(32), spanId: 'b'.repeat(16), traceFlags: 1, traceState: createTraceState('shop=1')};
    const request = await tracer.startActiveSpan('request', {}, trace.setSpanContext(context.active(), caller), async (span) => {
        await prisma.order.create(ORDER);
        return span.spanContext();
    });

    const span = await handled(() => prisma.order.create(ORDER));

    expect(span).toMatchObject({name: 'process welcome', kind: SpanKind.CONSUMER, parentSpanContext: {traceId: caller.traceId, spanId: request.spanId}});
    expect((await drain('welcome', () => undefined)).at(-1)?.event.metadata.context)
        .toEqual({traceparent: `00-${caller.traceId}-${span?.spanContext().spanId}-01`, tracestate: 'shop=1'});
});

test.each([null, 7, '00-nonsense'])('begins a trace and marks a failure if traceparent is %s', async (traceparent) => {
    await prisma.$transaction([
        prisma.$executeRaw`SELECT pg_logical_emit_message(true, 'penstock:context', ${JSON.stringify({traceparent})}::text)::text`,
        prisma.order.create(ORDER),
    ]);

    const span = await tracer.startActiveSpan('worker', () => handled(() => { throw new Error('no mail'); }));

    expect(span).toMatchObject({parentSpanContext: undefined, status: {code: SpanStatusCode.ERROR}, events: [{attributes: {'exception.message': 'no mail'}}]});
});

test.each([
    [new RetryLater(60_000), SpanStatusCode.UNSET],
    [new Error('wrapped', {cause: new RetryLater(60_000)}), SpanStatusCode.UNSET],
    [new Reject('never', {cause: new RetryLater(60_000)}), SpanStatusCode.ERROR],
])('marks no failure if the handler asks for a later delivery: %s', async (error, code) => {
    await prisma.order.create(ORDER);

    const span = await handled(() => { throw error; });

    expect(span?.status.code).toBe(code);
});

test('covers each kind of write outside a transaction', async () => {
    await as('ann', async () => {
        const {id} = await prisma.order.create(ORDER);
        // There are more failures than the pool has connections.
        for (let i = 0; i < 3; i++) {
            await expect(prisma.order.create({data: {id, email: 'a'}})).rejects.toMatchObject({code: 'P2002'});
        }
        expect(await prisma.order.createMany({data: [ORDER.data, ORDER.data]})).toEqual({count: 2});
        await prisma.order.upsert({where: {id: -1}, create: ORDER.data, update: {}});
        await prisma.$queryRaw`/* a comment */ with added as (/* another */ insert into "Order" (email) values ('a') returning id) select * from added`;
        await prisma.$executeRaw`do $$ begin commit; end $$`;
    });
    await prisma.order.create(ORDER);

    expect(await users()).toEqual(['ann', 'ann', 'ann', 'ann', 'ann', undefined]);
});

test('gives each of the requests that run at once its own user, also through an extension', async () => {
    const extended = prisma.$extends({query: {$allOperations: ({args, query}) => query(args)}});
    const roomy = {maxWait: 60_000, timeout: 60_000};

    await Promise.all(['ann', 'bob', ''].flatMap((email) => [
        as(email, () => prisma.order.create({data: {email}})),
        as(email, () => prisma.$transaction((transaction) => transaction.order.create({data: {email}}), roomy)),
        as(email, async () => expect(await prisma.$transaction([prisma.order.create({data: {email}})], roomy)).toMatchObject([{email}])),
        as(email, () => extended.$transaction([extended.order.count(), extended.order.create({data: {email}})], roomy)),
    ]));

    const events = (await drain('welcome', () => undefined)).map(({event}) => event);
    expect(events).toHaveLength(12);
    expect(events.map(({metadata}) => ({email: metadata.context?.user ?? ''}))).toMatchObject(events.map(({record}) => ({email: (record as {email: string}).email})));
});

test.each([['ann', false], ['eve', true]])('has the context of %s after a rollback to a savepoint', async (user, isByHand) => {
    await as('ann', () => prisma.$transaction(async (transaction) => {
        if (isByHand) {
            await transaction.$executeRaw`SELECT pg_logical_emit_message(true, ${'penstock:context'}, '{"user": "eve"}')::text`;
        }
        await expect(transaction.$transaction(async (nested) => {
            await nested.order.create(ORDER);
            throw new Error('undone');
        })).rejects.toThrow('undone');
        await transaction.$executeRaw`SAVEPOINT mine`;
        await transaction.order.create(ORDER);
        await transaction.$executeRaw`ROLLBACK TO mine`;
        await transaction.order.create(ORDER);
    }, {timeout: 60_000}));

    expect(await users()).toEqual([user]);
});

test('adds nothing to a transaction that reads', async () => {
    const [, assigned] = await as('ann', () => prisma.$transaction([
        prisma.$queryRaw`with one as (select ') delete from x' from "Order" for update) select * from one`,
        prisma.$queryRaw`select pg_current_xact_id_if_assigned()::text as id`,
    ]));

    expect(assigned).toEqual([{id: null}]);
});

test('refuses what it cannot write', async () => {
    const late = new (withContext(PrismaClient, {user: () => Promise.resolve('ann') as never}))({adapter});

    await expect(late.order.create(ORDER)).rejects.toThrow('a name or an id');
    expect(() => new Client({accelerateUrl: 'prisma://127.0.0.1'})).toThrow('a driver adapter for Postgres');
    expect(() => withContext(prisma as never)).toThrow('the class PrismaClient');
    await late.$disconnect();
});
