package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The times without a leader, for which log time has stood still. Delays end by delay time, which is log time plus all of them. Immutable.
 *
 * @param totalMillis how far delay time is ahead of log time
 * @param latest oldest first. A batch from before a forgotten outage waits as if that had not happened
 * @param clocks by node id, how far the wall clock of each member was ahead of log time, at most
 */
public record Outages(long totalMillis, List<Outage> latest, SortedMap<String, Long> clocks) {

    public static final Outages NONE = new Outages(0, List.of(), new TreeMap<>());

    /** A hundred years, so that no sum of times can overflow. */
    public static final long MAX_TOTAL_MILLIS = 100 * 366L * 24 * 60 * 60 * 1000;

    public static final int KEPT = 256;

    /**
     * @param index Raft index of the entry that has counted it
     * @param atMillis log time of that entry
     */
    public record Outage(long index, long atMillis, long millis) {}

    public Outages {
        latest = List.copyOf(latest);
        clocks = Collections.unmodifiableSortedMap(new TreeMap<>(clocks));
    }

    public Outages with(Outage outage, SortedMap<String, Long> nextClocks) {
        List<Outage> next = new ArrayList<>(latest);
        if (outage.millis() > 0) {
            next.add(outage);
        }
        return new Outages(
                totalMillis + outage.millis(), next.subList(Math.max(0, next.size() - KEPT), next.size()), nextClocks);
    }

    /**
     * Returns the least time that one of these clocks has gained on log time. Each is compared with itself, so it does not matter how wrong
     * it is. The clock of a new member is compared with the one that was furthest ahead.
     *
     * @param present by node id, how far the wall clock is ahead of log time, at least
     */
    public long shownBy(Map<String, Long> present) {
        if (clocks.isEmpty()) {
            return 0;
        }
        long furthest = Collections.max(clocks.values());
        long least = present.entrySet().stream()
                .mapToLong(clock -> clock.getValue() - clocks.getOrDefault(clock.getKey(), furthest))
                .min()
                .orElse(0);
        return Math.clamp(least, 0, MAX_TOTAL_MILLIS - totalMillis);
    }

    /** Returns the length of the outages after the entry with this Raft index. */
    public long millisAfter(long index) {
        long millis = 0;
        for (int i = latest.size() - 1; i >= 0 && latest.get(i).index() > index; i--) {
            millis += latest.get(i).millis();
        }
        return millis;
    }

    /** Returns the latest log time at which a delay can have begun that is over at this log time. */
    public long startOfDelay(long delayMillis, long endMillis) {
        long start = endMillis - delayMillis;
        for (int i = latest.size() - 1; i >= 0 && latest.get(i).atMillis() > start; i--) {
            start = Math.min(latest.get(i).atMillis(), start + latest.get(i).millis());
        }
        return start;
    }

    /** Returns the log time at which the lease or the delay of a message ends, unless there is another outage. */
    public long endOf(UnsettledMessage message) {
        return message.dueMillis() - (message.state() == UnsettledMessage.State.DELAYED ? totalMillis : 0);
    }
}
