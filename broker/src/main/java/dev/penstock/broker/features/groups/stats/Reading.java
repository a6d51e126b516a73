package dev.penstock.broker.features.groups.stats;

import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.MessageCounts;
import dev.penstock.broker.features.groups.GroupCatalog.Summary;
import dev.penstock.broker.features.groups.stats.Sample.Figures;
import dev.penstock.replicator.flow.SourceStatus;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counters and gauges of the leader at one moment. Two readings give a sample. Pure.
 *
 * @param nanos time by a monotonic clock
 */
record Reading(
        long nanos,
        Activities.Counts messages,
        TableEvents.Counts events,
        Collection<Summary> groups,
        List<SourceStatus> sources) {

    /** With these limits the history takes 10 MB at most. */
    static final int MAX_GROUPS = 250;

    private static final int MAX_TABLES = 150;

    /** @param watched groups that are kept even if there are too many */
    Sample since(Reading before, long endSeconds, Sample.Leader leader, Set<String> watched) {
        float seconds = (nanos - before.nanos) / 1e9f;
        Map<String, Figures> active = new HashMap<>();
        for (Summary group : groups) {
            Figures figures = figures(
                    messagesSince(before, group.name()),
                    seconds,
                    group.backlog(),
                    group.isBacklogKnown(),
                    group.inFlight(),
                    group.oldestUnsettledMillis());
            if (!figures.equals(Figures.IDLE) || watched.contains(group.name())) {
                active.put(group.name(), figures);
            }
        }
        Figures all = figures(
                messages.all().since(before.messages.all()),
                seconds,
                groups.stream().mapToLong(Summary::backlog).sum(),
                groups.stream().allMatch(Summary::isBacklogKnown),
                groups.stream().mapToLong(Summary::inFlight).sum(),
                groups.stream().mapToLong(Summary::oldestUnsettledMillis).max().orElse(0));
        boolean fits = active.size() <= MAX_GROUPS;
        return new Sample(
                endSeconds,
                leader,
                groups.size(),
                all,
                fits ? active : notable(active, watched),
                fits,
                sourcesSince(before, seconds),
                tablesSince(before, seconds));
    }

    /** Returns the acknowledgements per second of each group that has had any. */
    Map<String, Float> acknowledgedSince(Reading before) {
        float seconds = (nanos - before.nanos) / 1e9f;
        return messages.byGroup().keySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        group -> group, group -> messagesSince(before, group).acknowledged() / seconds));
    }

    private MessageCounts messagesSince(Reading before, String group) {
        MessageCounts now = messages.of(group);
        MessageCounts earlier = before.messages.of(group);
        if (now.equals(earlier)) {
            return MessageCounts.NONE;
        }
        MessageCounts step = now.since(earlier);
        // The counts begin anew if a group is deleted, and created again under its name.
        return step.delivered() < 0 || step.acknowledged() < 0 || step.redelivered() < 0 || step.dead() < 0
                ? now
                : step;
    }

    private static Figures figures(
            MessageCounts counts,
            float seconds,
            long backlog,
            boolean isBacklogKnown,
            long inFlight,
            long oldestMillis) {
        return new Figures(
                counts.delivered() / seconds,
                counts.acknowledged() / seconds,
                counts.redelivered() / seconds,
                counts.dead() / seconds,
                backlog,
                inFlight,
                isBacklogKnown ? oldestMillis / 1e3f : Float.NaN,
                (float) counts.latencies().quantileSeconds(0.5),
                (float) counts.latencies().quantileSeconds(0.99));
    }

    /** The watched groups, the busiest and those with the largest backlogs. */
    private static Map<String, Figures> notable(Map<String, Figures> active, Set<String> watched) {
        int each = (MAX_GROUPS - watched.size()) / 2;
        return Stream.of(
                        active.entrySet().stream().filter(group -> watched.contains(group.getKey())),
                        largest(active, Figures::delivered, each),
                        largest(active, Figures::backlog, each))
                .flatMap(some -> some)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (one, same) -> one));
    }

    private static <K, V> Stream<Map.Entry<K, V>> largest(Map<K, V> all, ToDoubleFunction<V> size, int limit) {
        return all.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparingDouble(size).reversed()))
                .limit(limit);
    }

    private Map<String, Sample.Source> sourcesSince(Reading before, float seconds) {
        Map<String, Sample.Source> figures = new HashMap<>();
        events.byStream().forEach((stream, count) -> {
            Optional<SourceStatus> status =
                    sources.stream().filter(one -> one.source().equals(stream)).findFirst();
            figures.put(
                    stream,
                    new Sample.Source(
                            Math.max(0, count - before.events.byStream().getOrDefault(stream, 0L)) / seconds,
                            status.filter(one -> one.state() == SourceStatus.State.STREAMING)
                                    .map(SourceStatus::lagBytes)
                                    .orElse(-1L),
                            status.map(SourceStatus::retainedWalBytes).orElse(-1L)));
        });
        return figures;
    }

    private Map<TableEvents.Table, Float> tablesSince(Reading before, float seconds) {
        Map<TableEvents.Table, Float> rates = new HashMap<>();
        events.byTable()
                .forEach((table, count) ->
                        rates.put(table, (count - before.events.byTable().getOrDefault(table, 0L)) / seconds));
        rates.values().removeIf(rate -> rate <= 0);
        return largest(rates, rate -> rate, MAX_TABLES)
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
