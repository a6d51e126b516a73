package dev.penstock.broker.node.metrics;

import dev.penstock.broker.features.destinations.webhook.WebhookObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Measures the requests to the endpoints of webhooks. Thread-safe, never blocks. */
final class WebhookMeters implements WebhookObserver {

    /** Webhooks with metrics of their own. Each has a histogram for every class of status. */
    private static final int MAX_WEBHOOKS = 100;

    private static final String OTHER = "other";

    private static final Duration[] BUCKETS = NodeMetrics.millis(5, 20, 100, 500, 2_000, 10_000);

    private final MeterRegistry registry;
    private final MultiGauge disabled;
    private final Map<String, Counter> failures = new ConcurrentHashMap<>();
    private final Map<String, Timer> requests = new ConcurrentHashMap<>();
    private volatile List<String> lastDisabled = List.of();

    WebhookMeters(MeterRegistry registry) {
        this.registry = registry;
        this.disabled = MultiGauge.builder(Metric.WEBHOOK_DISABLED.meterName())
                .description(Metric.WEBHOOK_DISABLED.doc())
                .register(registry);
    }

    @Override
    public void answered(String webhook, int status, int failed, long millis) {
        String name = failures.containsKey(webhook) || failures.size() < MAX_WEBHOOKS ? webhook : OTHER;
        failures.computeIfAbsent(name, this::counter).increment(failed);
        String statusClass = status == 0 ? "none" : status / 100 + "xx";
        requests.computeIfAbsent(name + " " + statusClass, key -> timer(name, statusClass))
                .record(millis, TimeUnit.MILLISECONDS);
    }

    private Counter counter(String webhook) {
        return Counter.builder(Metric.WEBHOOK_FAILURES.meterName())
                .description(Metric.WEBHOOK_FAILURES.doc())
                .tags("webhook", webhook)
                .register(registry);
    }

    private Timer timer(String webhook, String statusClass) {
        return Timer.builder(Metric.WEBHOOK_REQUESTS.meterName())
                .description(Metric.WEBHOOK_REQUESTS.doc())
                .serviceLevelObjectives(BUCKETS)
                .tags("webhook", webhook, "status", statusClass)
                .register(registry);
    }

    /** Removes the metrics of deleted webhooks, to make room for new ones. */
    @Override
    public void existing(List<String> webhooks) {
        Set<String> kept = new HashSet<>(webhooks);
        kept.add(OTHER);
        forget(failures, name -> !kept.contains(name));
        forget(requests, key -> !kept.contains(key.substring(0, key.indexOf(' '))));
    }

    private void forget(Map<String, ? extends Meter> meters, Predicate<String> isGone) {
        meters.entrySet().removeIf(one -> isGone.test(one.getKey()) && registry.remove(one.getValue()) != null);
    }

    @Override
    public void disabled(List<String> webhooks) {
        if (!webhooks.equals(lastDisabled)) {
            lastDisabled = List.copyOf(webhooks);
            disabled.register(
                    webhooks.stream()
                            .map(webhook -> MultiGauge.Row.of(Tags.of("webhook", webhook), 1))
                            .toList(),
                    true);
        }
    }
}
