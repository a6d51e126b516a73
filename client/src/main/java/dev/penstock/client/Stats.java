package dev.penstock.client;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Rates and their history. Each list of values has one for each of {@code times}; null stands for unknown.
 *
 * @param times end of each step, in seconds since 1970
 * @param leaders the nodes that took the samples, oldest first
 * @param series by name, such as {@code acknowledged} (per second), {@code backlog} or {@code latency_p99_seconds}
 * @param sources null for one group
 * @param tables the busiest first; null for one group
 * @param groups number of groups; null for one group, or if it is unknown
 */
public record Stats(
        int stepSeconds,
        List<Long> times,
        List<Leader> leaders,
        Map<String, List<@Nullable Double>> series,
        @Nullable List<Source> sources,
        @Nullable List<Table> tables,
        @Nullable Integer groups) {

    /** A leader, with the time from which on it took samples. */
    public record Leader(String node, long term, String since) {}

    /** @param events per second */
    public record Source(
            String name,
            List<@Nullable Double> events,
            List<@Nullable Long> lagBytes,
            List<@Nullable Long> retainedWalBytes) {}

    /** @param eventsPerSecond mean of the range */
    public record Table(String stream, String table, double eventsPerSecond) {}
}
