import type {Handler} from './around.js';
import type {ChangeEvent} from './events.js';
import {asksToRetryLater} from './verdicts.js';

// All copies of @opentelemetry/api 1.x in a process work together through these two symbols. An import of that package would
// fail in the bundler of an application that lacks it.
const API = Symbol.for('opentelemetry.js.api.1');
const SPAN = Symbol.for('OpenTelemetry Context Key SPAN');

/** `SpanKind.CONSUMER` and `SpanStatusCode.ERROR`. */
const CONSUMER = 4;
const ERROR = 2;

const TRACEPARENT = /^00-(?!0{32})([\da-f]{32})-(?!0{16})([\da-f]{16})-([\da-f]{2})$/;

/** The same limit as for the headers of a webhook. */
const TRACESTATE = /^[ -~]{1,512}$/;

interface Api {
    trace?: {getTracer(name: string): {startSpan(name: string, options: object, parent: Context | undefined): Span}};
    context?: {active(): Context; with<R>(context: Context, work: () => R): R};
}

interface Context {
    getValue(key: symbol): unknown;
    setValue(key: symbol, value: unknown): Context;
}

interface Span {
    spanContext(): {traceId: string; spanId: string; traceFlags: number; traceState?: {serialize(): string}};
    recordException(error: Error | string): void;
    setStatus(status: {code: number}): void;
    end(): void;
}

function api(): Api {
    return (globalThis as {[API]?: Api})[API] ?? {};
}

/** The active span in the form of W3C, whatever propagator the application has. It is empty without a span. */
export function currentTrace(): {traceparent?: string; tracestate?: string} {
    const span = api().context?.active().getValue(SPAN) as Span | undefined;
    if (span === undefined) {
        return {};
    }
    const {traceId, spanId, traceFlags, traceState} = span.spanContext();
    const traceparent = `00-${traceId}-${spanId}-${traceFlags.toString(16).padStart(2, '0')}`;
    const tracestate = traceState?.serialize();
    return TRACEPARENT.test(traceparent) ? {traceparent, ...(tracestate ? {tracestate} : {})} : {};
}

/** Returns the handler itself unless the application has registered a tracer provider and a context manager. */
export function traced<E>(group: string, handler: Handler<E>): Handler<E> {
    const {trace, context} = api();
    if (trace === undefined || context === undefined) {
        return handler;
    }
    const tracer = trace.getTracer('penstock');
    return async (event, message) => {
        const {id, offset, metadata} = (event ?? {}) as Partial<ChangeEvent>;
        const attributes = {
            'messaging.system': 'penstock',
            'messaging.operation.type': 'process',
            'messaging.operation.name': 'process',
            'messaging.destination.name': group,
            // The `id` of a bare row is one of its values, which do not belong in a trace.
            ...(typeof offset === 'string' && metadata !== undefined ? {'messaging.message.id': id} : {}),
        };
        const parent = context.active().setValue(SPAN, remoteSpan(metadata?.context?.traceparent, metadata?.context?.tracestate));
        const span = tracer.startSpan(`process ${group}`, {kind: CONSUMER, attributes}, parent);
        try {
            // A query of Prisma that the handler returns begins only when it is awaited, so that happens inside the span.
            await context.with(parent.setValue(SPAN, span), async () => { await handler(event, message); });
        } catch (error) {
            if (!asksToRetryLater(error)) {
                span.recordException(error instanceof Error || typeof error === 'string' ? error : typeof error);
                span.setStatus({code: ERROR});
            }
            throw error;
        } finally {
            span.end();
        }
    };
}

/** Every role of the database can write any JSON into a context. */
function remoteSpan(traceparent: unknown, tracestate: unknown): object | undefined {
    const [, traceId, spanId, flags] = (typeof traceparent === 'string' ? TRACEPARENT.exec(traceparent) : null) ?? [];
    if (flags === undefined) {
        return undefined;
    }
    const traceState = typeof tracestate === 'string' && TRACESTATE.test(tracestate) ? stateOf(tracestate.split(',').map((one) => one.trim())) : undefined;
    const spanContext = {traceId, spanId, traceFlags: parseInt(flags, 16), traceState, isRemote: true};
    return {spanContext: () => spanContext, isRecording: () => false};
}

/** A `TraceState`, which samplers read and extend. */
function stateOf(entries: string[]): object {
    const without = (key: string): string[] => entries.filter((entry) => !entry.startsWith(`${key}=`));
    return {
        get: (key: string) => entries.find((entry) => entry.startsWith(`${key}=`))?.slice(key.length + 1),
        set: (key: string, value: string) => stateOf([`${key}=${value}`, ...without(key)]),
        unset: (key: string) => stateOf(without(key)),
        serialize: () => entries.join(','),
    };
}
