package dev.penstock.broker.node.metrics;

import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.features.destinations.SinkObserver;
import dev.penstock.sinks.Outcome;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** Measures the batches of sinks, or the requests of webhooks. Thread-safe, never blocks. */
final class SinkMeters implements SinkObserver {

    /** Further sinks share the name {@link #OTHER}, because each name has histograms. */
    private static final int MAX_SINKS = 100;

    private static final String OTHER = "other";
    private static final Duration[] BUCKETS = NodeMetrics.millis(5, 20, 100, 500, 2_000, 10_000);

    private final MeterRegistry registry;
    private final String label;
    private final MultiGauge disabled;
    private final BiConsumer<Meters, Attempt> measure;
    private final Map<String, Meters> meters = new ConcurrentHashMap<>();
    private volatile Set<String> lastDisabled = Set.of();

    private SinkMeters(MeterRegistry registry, String label, Metric disabled, BiConsumer<Meters, Attempt> measure) {
        this.registry = registry;
        this.label = label;
        this.disabled = MultiGauge.builder(disabled.meterName())
                .description(disabled.doc())
                .register(registry);
        this.measure = measure;
    }

    static SinkMeters ofSinks(MeterRegistry registry) {
        return new SinkMeters(registry, "sink", Metric.SINK_DISABLED, (meters, attempt) -> {
            meters.time(Metric.SINK_BATCHES, attempt.millis());
            meters.count(Metric.SINK_EVENTS, attempt.accepted(), "outcome", "accepted");
            meters.count(Metric.SINK_EVENTS, attempt.rejected(), "outcome", "rejected");
            meters.count(
                    Metric.SINK_EVENTS,
                    Math.max(0, attempt.events().size() - attempt.accepted() - attempt.rejected()),
                    "outcome",
                    "failed");
        });
    }

    static SinkMeters ofWebhooks(MeterRegistry registry) {
        return new SinkMeters(registry, "webhook", Metric.WEBHOOK_DISABLED, (meters, attempt) -> {
            Optional<Integer> status = attempt.outcome().response().map(Outcome.Response::status);
            if (status.isPresent()) {
                meters.time(
                        Metric.WEBHOOK_REQUESTS,
                        attempt.millis(),
                        "status",
                        status.get() == 0 ? "none" : status.get() / 100 + "xx");
                meters.count(Metric.WEBHOOK_FAILURES, attempt.failed());
            }
        });
    }

    @Override
    public void sent(String sink, Attempt attempt) {
        String name = meters.containsKey(sink) || meters.size() < MAX_SINKS ? sink : OTHER;
        measure.accept(meters.computeIfAbsent(name, Meters::new), attempt);
    }

    @Override
    public void existing(Set<String> sinks, Set<String> disabledSinks) {
        meters.forEach((name, gone) -> {
            if (!sinks.contains(name) && !name.equals(OTHER)) {
                meters.remove(name);
                gone.timers.values().forEach(registry::remove);
                gone.counters.values().forEach(registry::remove);
            }
        });
        if (!disabledSinks.equals(lastDisabled)) {
            lastDisabled = Set.copyOf(disabledSinks);
            disabled.register(
                    disabledSinks.stream()
                            .map(sink -> MultiGauge.Row.of(Tags.of(label, sink), 1))
                            .toList(),
                    true);
        }
    }

    /** The meters of one name, by their further tags. */
    private final class Meters {

        private final String name;
        private final Map<List<String>, Timer> timers = new ConcurrentHashMap<>();
        private final Map<List<String>, Counter> counters = new ConcurrentHashMap<>();

        Meters(String name) {
            this.name = name;
        }

        void time(Metric metric, long millis, String... tags) {
            timers.computeIfAbsent(
                            List.of(tags),
                            absent -> Timer.builder(metric.meterName())
                                    .description(metric.doc())
                                    .serviceLevelObjectives(BUCKETS)
                                    .tags(Tags.of(tags).and(label, name))
                                    .register(registry))
                    .record(millis, TimeUnit.MILLISECONDS);
        }

        void count(Metric metric, int events, String... tags) {
            counters.computeIfAbsent(
                            List.of(tags),
                            absent -> Counter.builder(metric.meterName())
                                    .description(metric.doc())
                                    .tags(Tags.of(tags).and(label, name))
                                    .register(registry))
                    .increment(events);
        }
    }
}
