package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StreamState;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Counts the events that wait for a first delivery to each group. The log is counted once, in pieces: each call
 * continues where the one before stopped, and estimates the rest from what was counted.
 *
 * <p>Thread-safe. A call may wait for the turn for large events, so it holds no lock: it continues a copy of the counts, and the call
 * that ends last leaves its own.
 */
final class GroupBacklogs {
    private static final long MAX_DELAY_MILLIS = SendOptions.MAX_SQL_DELAY_SECONDS * 1_000L;

    private final BatchCache batches;
    private final LongSupplier nanoTime;
    private final CompiledFilters filters = new CompiledFilters();
    private final Map<Integer, Counts> counts = new ConcurrentHashMap<>();

    GroupBacklogs(BatchCache batches, LongSupplier nanoTime) {
        this.batches = batches;
        this.nanoTime = nanoTime;
    }

    /**
     * @param events that the group's filter wants and that were never delivered; those that are delayed or blocked by
     *     their key included
     * @param delayed of these, those whose delay is not over
     * @param first offset of the batch that has the first one, blocked ones excluded
     * @param isKnown false if too little of the log has been counted, so that the numbers are guesses
     */
    record Backlog(long events, long delayed, OptionalLong first, boolean isKnown) {

        /** Autoscalers stop the last consumer at 0, so an unknown backlog has at least one event that is due. */
        long shown() {
            return isKnown ? events : Math.max(events, delayed + 1);
        }

        long due() {
            return events - delayed;
        }
    }

    /** The counts of a group under one filter. */
    private record Counts(
            long generation, long planVersion, WantedEvents all, WantedEvents delayed, DelayedMessageCount ownDelays) {

        boolean isOf(GroupState group) {
            return generation == group.generation() && planVersion == group.planVersion();
        }

        Counts copy() {
            return new Counts(generation, planVersion, all.copy(), delayed.copy(), ownDelays.copy());
        }
    }

    private interface Counting {
        void advance(WantedEvents events, WantedEvents.Log log, long readPosition, long oldestStampMillis);
    }

    CompiledFilters filters() {
        return filters;
    }

    /** Drops the counts of deleted groups. */
    void keepOnly(Set<Integer> groupIds) {
        counts.keySet().retainAll(groupIds);
    }

    /**
     * The backlog without messages beyond the queue's retention, which leave it with the next receive.
     *
     * @param untilNanos when to stop counting
     * @param nowMillis log time
     */
    Backlog of(MachineView view, GroupState group, long untilNanos, long nowMillis) {
        return of(view, group, WantedEvents::count, untilNanos, nowMillis);
    }

    /** Returns what follows from the counts so far, at a cost that does not grow with the backlog. */
    Backlog estimated(MachineView view, GroupState group, long nowMillis) {
        return of(view, group, WantedEvents::estimate, nanoTime.getAsLong(), nowMillis);
    }

    private Backlog of(MachineView view, GroupState group, Counting counting, long untilNanos, long nowMillis) {
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        GroupFilter filter = filters.of(group).orElse(null);
        if (filter == null) {
            long unread = stream.end() - group.readPosition();
            return new Backlog(unread, 0, OptionalLong.of(group.readPosition()), unread == 0);
        }
        Counts before = counts.get(group.id());
        Counts count = before != null && before.isOf(group)
                ? before.copy()
                : new Counts(
                        group.generation(),
                        group.planVersion(),
                        new WantedEvents(filter),
                        new WantedEvents(filter),
                        new DelayedMessageCount());
        var log = new WantedEvents.Log(view, stream, batches, () -> nanoTime.getAsLong() - untilNanos >= 0);
        long keptMillis = group.config().queue().map(QueueConfig::keptMillis).orElse(Long.MAX_VALUE);
        counting.advance(count.all, log, group.readPosition(), nowMillis - keptMillis + 1);
        long delayed = count.all.first().isEmpty() ? 0 : delayed(count, log, group, filter, nowMillis);
        counts.put(group.id(), count);
        long blocked = group.blocked() == 0 ? 0 : BlockedEventCount.of(log, group, filter, view.blocked(group));
        long events = count.all.events(stream.end());
        boolean isKnown = count.all.isKnown(stream.end()) || (events > 0 && takesAll(group));
        return new Backlog(events + blocked, Math.min(delayed, events), count.all.first(), isKnown);
    }

    /** The backlog of such a group follows from its distance to the end of the stream. */
    private static boolean takesAll(GroupState group) {
        EventFilter filter = group.config().filter();
        return group.config().queue().isEmpty()
                && (filter.tables().isEmpty() || filter.namesAllTables())
                && filter.actions().isEmpty()
                && filter.where().isEmpty();
    }

    /** Returns the offset from which the group's events have yet to be counted. */
    long countedTo(GroupState group) {
        Counts known = counts.get(group.id());
        return Math.max(group.readPosition(), known != null && known.isOf(group) ? known.all.countedTo() : 0);
    }

    /** Returns how long the message at this offset is hidden before its first delivery. */
    long delayMillis(MachineView view, GroupState group, long offset) {
        long ofGroup = group.config().delayMillis();
        return filters.of(group)
                .filter(filter -> !filter.hasSingleDelay())
                .flatMap(filter -> batches.at(view, group.streamId(), offset)
                        .map(batch -> filter.delayMillis(batch, (int) (offset - batch.baseOffset()), ofGroup)))
                .orElse(ofGroup);
    }

    /** Looks only at what was appended within the longest delay. */
    private static long delayed(
            Counts count, WantedEvents.Log log, GroupState group, GroupFilter filter, long nowMillis) {
        boolean single = filter.hasSingleDelay();
        long longestMillis = single ? group.config().delayMillis() : MAX_DELAY_MILLIS;
        if (longestMillis == 0) {
            return 0;
        }
        long keptMillis = group.config().queue().map(QueueConfig::keptMillis).orElse(Long.MAX_VALUE);
        long dueStampMillis = log.view().outages().startOfDelay(longestMillis, nowMillis);
        count.delayed.count(log, count.all.first().orElseThrow(), Math.max(dueStampMillis, nowMillis - keptMillis) + 1);
        if (single) {
            return count.delayed.events(log.stream().end());
        }
        OptionalLong first = count.delayed.first();
        return first.isEmpty() ? 0 : count.ownDelays.of(log, group, filter, first.getAsLong(), nowMillis);
    }
}
