package dev.penstock.cluster.bench;

import dev.penstock.client.Message;
import dev.penstock.cluster.measure.Samples;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What the handlers of a group have got during a replay of the first offsets of its stream. Thread-safe. */
final class ReplayedRows {

    /** The offsets of the last replayed change of a row, of its newest change, and of the one that a consumer would keep. */
    private static final class Row {
        long replayed = -1;
        long newest = -1;
        long kept;
    }

    /** The offset after the range. */
    final int end;

    private final int events;
    private final BitSet replayed = new BitSet();
    private final Map<Long, Row> rows = new HashMap<>();

    /** The delays of live rows by the time of their change, in nanoseconds. */
    private final NavigableMap<Long, Long> delays = new TreeMap<>();

    private long outOfOrder;
    private long outside;
    private long redelivered;

    ReplayedRows(int events, int end) {
        this.end = end;
        this.events = events;
    }

    void add(Message message) {
        long now = System.nanoTime();
        int offset = Integer.parseInt(message.event().offset());
        long id = message.event().row().path("id").asLong();
        synchronized (this) {
            Row row = rows.computeIfAbsent(id, _ -> new Row());
            row.newest = Math.max(row.newest, offset);
            row.kept = offset;
            if (!message.replay()) {
                long written =
                        Long.parseLong(message.event().row().path("status").asText());
                delays.putIfAbsent(written, now - written);
            } else if (replayed.get(offset)) {
                // Its acknowledgement was lost with the leader.
                redelivered++;
            } else {
                replayed.set(offset);
                outOfOrder += offset < row.replayed ? 1 : 0;
                outside += offset >= end ? 1 : 0;
                row.replayed = offset;
            }
        }
    }

    synchronized int live() {
        return delays.size();
    }

    /** Returns the delays in milliseconds of the live rows that were changed between these times. */
    synchronized Samples delays(long fromNanos, long toNanos) {
        return new Samples(delays.subMap(fromNanos, toNanos).values().stream().mapToDouble(nanos -> nanos / 1e6));
    }

    synchronized void judge(Report report, boolean toPresent) {
        int missing = events - replayed.get(0, end).cardinality();
        long stale =
                rows.values().stream().filter(row -> row.kept != row.newest).count();
        report.put("missing", missing);
        report.put("out_of_order", outOfOrder);
        report.put("outside_the_range", outside);
        report.put("redelivered", redelivered);
        report.put("old_rows", stale);
        report.target(missing + outOfOrder + (toPresent ? stale : outside) == 0);
    }
}
