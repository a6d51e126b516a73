package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.Reject;
import dev.penstock.client.RetryLater;
import dev.penstock.client.SampleMessage;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.otel.bridge.OtelCurrentTraceContext;
import io.micrometer.tracing.otel.bridge.OtelPropagator;
import io.micrometer.tracing.otel.bridge.OtelTracer;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.extension.trace.propagation.B3Propagator;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

class ListenerObservationsTest {

    private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";
    private static final String SPAN = "b7ad6b7169203331";
    private static final String PARENT = "00-" + TRACE + "-" + SPAN + "-01";
    private static final TextMapPropagator W3C = W3CTraceContextPropagator.getInstance();

    private final List<SpanData> spans = new ArrayList<>();
    private final List<String> written = new ArrayList<>();

    @Test
    void shouldContinueTheTraceAndPassItOnWithoutTheUser() throws Exception {
        deliver(W3C, Map.of("traceparent", PARENT, "tracestate", "a=1", "user", "ann"), message -> {});

        SpanData span = spans.getFirst();
        assertThat(span.getName()).isEqualTo("process invoices");
        assertThat(span.getKind()).isEqualTo(SpanKind.CONSUMER);
        assertThat(span.getParentSpanId()).isEqualTo(SPAN);
        assertThat(written)
                .containsExactly(
                        "{\"traceparent\":\"00-%s-%s-01\",\"tracestate\":\"a=1\"}".formatted(TRACE, span.getSpanId()));
    }

    @Test
    void shouldDoSoInAnApplicationThatKnowsOnlyB3() throws Exception {
        deliver(B3Propagator.injectingMultiHeaders(), Map.of("traceparent", PARENT), message -> {});

        assertThat(written)
                .containsExactly("{\"traceparent\":\"00-%s-%s-01\"}"
                        .formatted(TRACE, spans.getFirst().getSpanId()));
    }

    @Test
    void shouldBeginATraceIfTheParentIsMalformedAndMarkAFailure() {
        IOException failure = new IOException("refused");

        assertThatThrownBy(() -> deliver(W3C, Map.of("traceparent", 7), message -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(spans.getFirst().getParentSpanContext().isValid()).isFalse();
        assertThat(spans.getFirst().getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    }

    @Test
    void shouldMarkNoFailureIfTheHandlerAsksForALaterDelivery() {
        RetryLater later = new RetryLater(Duration.ofMinutes(1));

        for (Exception thrown : List.of(later, new IOException(later), new Reject("never", later))) {
            assertThatThrownBy(() -> deliver(W3C, Map.of(), message -> {
                        throw thrown;
                    }))
                    .isSameAs(thrown);
        }

        assertThat(spans)
                .extracting(span -> span.getStatus().getStatusCode())
                .containsExactly(StatusCode.UNSET, StatusCode.UNSET, StatusCode.ERROR);
    }

    /** The application's wrapper notes the context that a write would get. */
    private void deliver(TextMapPropagator headers, Map<String, ?> context, MessageHandler handler) throws Exception {
        try (SdkTracerProvider sdk =
                SdkTracerProvider.builder().addSpanProcessor(new Collector()).build()) {
            Tracer otel = sdk.get("test");
            OtelTracer tracer = new OtelTracer(otel, new OtelCurrentTraceContext(), event -> {});
            OtelPropagator propagator = new OtelPropagator(ContextPropagators.create(headers), otel);
            ObservationRegistry registry = ObservationRegistry.create();
            registry.observationConfig()
                    .observationHandler(new PropagatingReceiverTracingObservationHandler<>(tracer, propagator));
            DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
            beans.registerSingleton("tracer", tracer);
            beans.registerSingleton("propagator", propagator);
            ConsumeOptions own = ConsumeOptions.defaults().around((message, next) -> {
                new CurrentContext(beans).get().ifPresent(written::add);
                next.handle(message);
            });

            new ListenerObservations(() -> registry)
                    .addTo(own, "invoices")
                    .around()
                    .handle(
                            SampleMessage.of("public.orders", Map.of("id", 1))
                                    .context(context)
                                    .build(),
                            handler);
        }
    }

    private final class Collector implements SpanProcessor {
        @Override
        public void onStart(Context parent, ReadWriteSpan span) {}

        @Override
        public boolean isStartRequired() {
            return false;
        }

        @Override
        public void onEnd(ReadableSpan span) {
            spans.add(span.toSpanData());
        }

        @Override
        public boolean isEndRequired() {
            return true;
        }
    }
}
