package dev.penstock.broker.node.metrics;

import dev.penstock.broker.features.destinations.SinkObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Measures the batches of sinks. Thread-safe, never blocks. */
final class SinkMeters implements SinkObserver {

    /** Further sinks share the name {@link #OTHER}, because each name has a histogram. */
    private static final int MAX_SINKS = 100;

    private static final String OTHER = "other";
    private static final Duration[] BUCKETS = NodeMetrics.millis(5, 20, 100, 500, 2_000, 10_000);

    private record Meters(Timer batches, Counter accepted, Counter rejected, Counter failed) {}

    private final MeterRegistry registry;
    private final MultiGauge disabled;
    private final Map<String, Meters> meters = new ConcurrentHashMap<>();
    private volatile Set<String> lastDisabled = Set.of();

    SinkMeters(MeterRegistry registry) {
        this.registry = registry;
        this.disabled = MultiGauge.builder(Metric.SINK_DISABLED.meterName())
                .description(Metric.SINK_DISABLED.doc())
                .register(registry);
    }

    @Override
    public void sent(String sink, int accepted, int rejected, int failed, long millis) {
        Meters of = meters.computeIfAbsent(
                meters.containsKey(sink) || meters.size() < MAX_SINKS ? sink : OTHER, this::register);
        of.batches.record(millis, TimeUnit.MILLISECONDS);
        of.accepted.increment(accepted);
        of.rejected.increment(rejected);
        of.failed.increment(failed);
    }

    private Meters register(String sink) {
        Timer batches = Timer.builder(Metric.SINK_BATCHES.meterName())
                .description(Metric.SINK_BATCHES.doc())
                .serviceLevelObjectives(BUCKETS)
                .tags("sink", sink)
                .register(registry);
        return new Meters(batches, counter(sink, "accepted"), counter(sink, "rejected"), counter(sink, "failed"));
    }

    private Counter counter(String sink, String outcome) {
        return Counter.builder(Metric.SINK_EVENTS.meterName())
                .description(Metric.SINK_EVENTS.doc())
                .tags("sink", sink, "outcome", outcome)
                .register(registry);
    }

    @Override
    public void existing(Set<String> sinks, Set<String> disabledSinks) {
        meters.forEach((name, gone) -> {
            if (!sinks.contains(name) && !name.equals(OTHER)) {
                meters.remove(name);
                List.of(gone.batches, gone.accepted, gone.rejected, gone.failed).forEach(registry::remove);
            }
        });
        if (!disabledSinks.equals(lastDisabled)) {
            lastDisabled = Set.copyOf(disabledSinks);
            disabled.register(
                    disabledSinks.stream()
                            .map(sink -> MultiGauge.Row.of(Tags.of("sink", sink), 1))
                            .toList(),
                    true);
        }
    }
}
