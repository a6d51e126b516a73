package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.DueTable;
import dev.penstock.storage.table.OutageTable;
import dev.penstock.storage.table.UnsettledTable;
import java.util.TreeMap;

/**
 * Number of due rows by time. Derived from the due table, so that the next time is known without a walk over the
 * tombstones of acknowledged messages. Apply thread only.
 */
final class DueTimes {

    private final TreeMap<Long, Integer> counts = new TreeMap<>();

    /** Those of the rows that are delays, and so end by delay time. */
    private final TreeMap<Long, Integer> delays = new TreeMap<>();

    private long outageMillis;

    static DueTimes load(KeyReader reader) {
        DueTimes times = new DueTimes();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, DueTable.range(0))) {
            for (; cursor.isValid(); cursor.next()) {
                times.add(DueTable.at(cursor).dueMillis());
            }
        }
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, UnsettledTable.all())) {
            for (; cursor.isValid(); cursor.next()) {
                UnsettledMessage message = UnsettledTable.at(cursor).message();
                if (message.state() == UnsettledMessage.State.DELAYED) {
                    times.delays.merge(message.dueMillis(), 1, Integer::sum);
                }
            }
        }
        times.outageMillis = OutageTable.get(reader).totalMillis();
        return times;
    }

    void add(long dueMillis) {
        counts.merge(dueMillis, 1, Integer::sum);
    }

    void add(UnsettledMessage message) {
        add(message.dueMillis());
        if (message.state() == UnsettledMessage.State.DELAYED) {
            delays.merge(message.dueMillis(), 1, Integer::sum);
        }
    }

    void remove(long dueMillis) {
        counts.computeIfPresent(dueMillis, (due, count) -> count == 1 ? null : count - 1);
    }

    void remove(UnsettledMessage message) {
        remove(message.dueMillis());
        if (message.state() == UnsettledMessage.State.DELAYED) {
            delays.computeIfPresent(message.dueMillis(), (due, count) -> count == 1 ? null : count - 1);
        }
    }

    /** How far delay time is ahead of log time. */
    long outageMillis() {
        return outageMillis;
    }

    void outageMillis(long total) {
        outageMillis = total;
    }

    /** Log time at which the next lease or delay ends; {@link Long#MAX_VALUE} if there is none. */
    long next() {
        long first = counts.isEmpty() ? Long.MAX_VALUE : counts.firstKey();
        return delays.isEmpty() ? first : Math.min(first, Math.max(0, delays.firstKey() - outageMillis));
    }

    /** Next time after this one that has a row which is due at this log time; {@link Long#MAX_VALUE} if there is none. */
    long dueAfter(long dueMillis, long clockMillis) {
        Long any = counts.higherKey(dueMillis);
        if (any != null && any <= clockMillis) {
            return any;
        }
        Long delay = delays.higherKey(dueMillis);
        return delay != null && delay - outageMillis <= clockMillis ? delay : Long.MAX_VALUE;
    }
}
