package dev.penstock.broker.node.metrics;

/** Writes docs/reference/metrics.md from {@link Metric}, so that the page cannot disagree with the program. */
final class MetricsReference {

    private static final String HEAD = """
            # Metrics

            <!-- Generated from broker.metrics.Metric; a test compares. Rewrite it with:
                 mvn -pl broker -am package -Dtest=MetricsReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dpenstock.docs.write=true -->

            `GET /metrics` on every node returns these metrics in Prometheus' text format. It needs an API key with the scope
            `monitor`, or `metrics.public: true`. [Monitoring](../production/monitoring.md) has alert rules and a dashboard for them.

            Names that end in `_total` are counters, histograms have `_count`, `_sum`, `_bucket` and `_max`, and all others are gauges. Only
            the leader has metrics of groups, sending, webhooks and members behind, so take the sum or the maximum over the nodes,
            and never the average.

            """;

    private static final String TAIL = """

            Micrometer adds the JVM and the process: `jvm_memory_used_bytes`, `jvm_gc_pause_seconds`, `jvm_threads_live_threads`,
            `process_cpu_usage`, `process_files_open_files`, `process_uptime_seconds` and others.
            """;

    private MetricsReference() {}

    static String markdown() {
        StringBuilder page = new StringBuilder(HEAD);
        page.append("| Metric | Meaning |\n| --- | --- |\n");
        for (Metric metric : Metric.values()) {
            page.append("| `").append(metric.prometheusName());
            if (!metric.labels().isEmpty()) {
                page.append('{').append(metric.labels()).append('}');
            }
            page.append(metric.kind() == Metric.Type.TIMER ? "`, histogram | " : "` | ")
                    .append(metric.doc())
                    .append(" |\n");
        }
        return page.append(TAIL).toString();
    }
}
