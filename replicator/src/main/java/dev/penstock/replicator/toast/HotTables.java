package dev.penstock.replicator.toast;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/** The tables in which the newest update of a row has lately lacked its values because of the row's budget. Does no IO. One thread. */
final class HotTables {
    /** It is long enough for the alert to be seen after a single update. */
    private static final long SHOWN_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Enough to see the problem, and short enough for a status line. */
    private static final int MOST_NAMED = 10;

    private final SequencedMap<String, Long> notedNanos = new LinkedHashMap<>();

    void note(String table, long nowNanos) {
        notedNanos.putLast(table, nowNanos);
        if (notedNanos.size() > MOST_NAMED) {
            notedNanos.pollFirstEntry();
        }
    }

    List<String> causes(long nowNanos) {
        if (notedNanos.isEmpty()) {
            return List.of();
        }
        notedNanos.values().removeIf(nanos -> nowNanos - nanos > SHOWN_NANOS);
        return notedNanos.keySet().stream()
                .sorted()
                .map(table -> table + " has a row that is updated too often for the size of its unchanged values")
                .toList();
    }
}
