package dev.penstock.broker.node.metrics;

import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.Latencies;
import dev.penstock.broker.features.groups.stats.TableEvents;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Writes the counters of groups and tables in Prometheus' text format. They are counted elsewhere, for the history too,
 * and Micrometer has no histogram that takes its buckets from outside. One thread.
 */
final class CountedMetrics {

    /** Some of the bounds of {@link Latencies}, because each one is a series for every group. */
    private static final long[] BUCKETS_MILLIS = {
        2, 5, 10, 20, 50, 100, 200, 500, 1_000, 5_000, 30_000, 300_000, 3_600_000
    };

    private final StringBuilder text = new StringBuilder();

    private CountedMetrics() {}

    /** @param groups names of those that have metrics of their own */
    static String text(List<String> groups, Activities.Counts messages, Map<TableEvents.Table, Long> tables) {
        CountedMetrics out = new CountedMetrics();
        if (!groups.isEmpty()) {
            out.counter(
                    Metric.GROUP_DELIVERED, groups, group -> messages.of(group).delivered());
            out.counter(
                    Metric.GROUP_REDELIVERED,
                    groups,
                    group -> messages.of(group).redelivered());
            out.counter(
                    Metric.GROUP_ACKNOWLEDGED,
                    groups,
                    group -> messages.of(group).acknowledged());
            out.counter(Metric.GROUP_DEAD, groups, group -> messages.of(group).dead());
            out.head(Metric.GROUP_LATENCY);
            groups.forEach(group -> out.histogram(
                    Metric.GROUP_LATENCY,
                    label("group", group),
                    messages.of(group).latencies()));
            out.head(Metric.LATENCY);
            out.histogram(Metric.LATENCY, "", messages.all().latencies());
        }
        if (!tables.isEmpty()) {
            out.head(Metric.TABLE_EVENTS);
            tables.forEach((table, events) -> out.line(
                    Metric.TABLE_EVENTS.prometheusName(),
                    label("stream", table.stream()) + "," + label("table", table.table()),
                    events));
        }
        return out.text.toString();
    }

    private void counter(Metric metric, List<String> groups, ToLongFunction<String> value) {
        head(metric);
        groups.forEach(group -> line(metric.prometheusName(), label("group", group), value.applyAsLong(group)));
    }

    private void histogram(Metric metric, String labels, Latencies latencies) {
        String name = metric.prometheusName();
        String before = labels.isEmpty() ? "" : labels + ",";
        for (long millis : BUCKETS_MILLIS) {
            line(name + "_bucket", before + label("le", Double.toString(millis / 1e3)), latencies.countUpTo(millis));
        }
        line(name + "_bucket", before + label("le", "+Inf"), latencies.count());
        line(name + "_count", labels, latencies.count());
        line(name + "_sum", labels, latencies.sumSeconds());
    }

    private void head(Metric metric) {
        text.append("# HELP ")
                .append(metric.prometheusName())
                .append(' ')
                .append(metric.doc())
                .append('\n');
        text.append("# TYPE ")
                .append(metric.prometheusName())
                .append(' ')
                .append(metric.kind().word())
                .append('\n');
    }

    private void line(String name, String labels, Number value) {
        text.append(name)
                .append(labels.isEmpty() ? "" : "{" + labels + "}")
                .append(' ')
                .append(value)
                .append('\n');
    }

    private static String label(String name, String value) {
        return name + "=\"" + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
