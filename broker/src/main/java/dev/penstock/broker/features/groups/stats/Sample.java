package dev.penstock.broker.features.groups.stats;

import java.util.Map;
import java.util.Optional;

/**
 * The figures of one step of the history. NaN stands for unknown. Immutable.
 *
 * @param seconds end of the step, since 1970; a multiple of its length
 * @param all rates, backlogs and messages in flight are the sums of all groups, the age is their maximum
 * @param groups without those whose figures are all 0
 * @param hasAllGroups false if there were too many groups to keep, so that nothing is known of a missing one
 * @param tables events per second of the busiest tables
 */
public record Sample(
        long seconds,
        Leader leader,
        int groupCount,
        Figures all,
        Map<String, Figures> groups,
        boolean hasAllGroups,
        Map<String, Source> sources,
        Map<TableEvents.Table, Float> tables) {

    /** The node that took a sample. */
    public record Leader(String node, long term, long sinceWallMillis) {}

    /** The first four are messages per second. */
    public record Figures(
            float delivered,
            float acknowledged,
            float redelivered,
            float dead,
            long backlog,
            long inFlight,
            float oldestUnsettledSeconds,
            float latencyP50Seconds,
            float latencyP99Seconds) {

        static final Figures IDLE = new Figures(0, 0, 0, 0, 0, 0, 0, Float.NaN, Float.NaN);

        /** The backlog is unknown together with the age of the oldest message. */
        public double knownBacklog() {
            return Float.isNaN(oldestUnsettledSeconds) ? Double.NaN : backlog;
        }
    }

    /** The amounts of WAL are -1 if they are unknown. */
    public record Source(float eventsPerSecond, long lagBytes, long retainedWalBytes) {}

    public Sample {
        groups = Map.copyOf(groups);
        sources = Map.copyOf(sources);
        tables = Map.copyOf(tables);
    }

    /** Empty if nothing is known of the group. */
    public Optional<Figures> group(String name) {
        return Optional.ofNullable(groups.getOrDefault(name, hasAllGroups ? Figures.IDLE : null));
    }

    public double eventsPerSecond() {
        return sources.values().stream().mapToDouble(Source::eventsPerSecond).sum();
    }
}
