package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.UnsettledTable;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Counts of unsettled messages in an ordered group. Exact by subject: a barrier waits until its subject has none. By
 * key in some thousand classes of hashes: a count of 0 saves a read of the key table that would find nothing, so it
 * cannot change a decision. Messages in leased ranges are not in that table, so their keys are here.
 * Derived from the rows. Apply thread only.
 */
final class KeyCounts {

    /** 16 KiB a group; with a thousand messages in flight it saves four of five reads. */
    private static final int CLASSES = 4096;

    /** Empty until the first key: unordered groups have no keys. */
    private int[] counts = {};

    private final Map<Long, Integer> bySubject = new TreeMap<>();

    private final NavigableSet<KeyAt> inRanges = new TreeSet<>();

    private record KeyAt(long key, long offset) implements Comparable<KeyAt> {
        @Override
        public int compareTo(KeyAt other) {
            return key != other.key ? Long.compare(key, other.key) : Long.compare(offset, other.offset);
        }
    }

    static KeyCounts load(KeyReader reader, int groupId, long generation) {
        KeyCounts loaded = new KeyCounts();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, UnsettledTable.range(groupId, generation, 0))) {
            for (; cursor.isValid(); cursor.next()) {
                loaded.add(UnsettledTable.at(cursor).message());
            }
        }
        LeasedRangeTable.messages(reader, groupId, generation, 0).forEach(loaded::addInRange);
        return loaded;
    }

    void add(UnsettledMessage message) {
        change(message.order(), 1);
    }

    void remove(UnsettledMessage message) {
        change(message.order(), -1);
    }

    void addInRange(UnsettledMessage message) {
        for (long key : message.order().keys()) {
            inRanges.add(new KeyAt(key, message.offset()));
        }
        changeSubject(message.order(), 1);
    }

    void removeFromRange(UnsettledMessage message) {
        for (long key : message.order().keys()) {
            inRanges.remove(new KeyAt(key, message.offset()));
        }
        changeSubject(message.order(), -1);
    }

    /** Returns whether a leased range has a message of the key below the offset. */
    boolean isInRangeBelow(long keyHash, long offset) {
        KeyAt before = inRanges.lower(new KeyAt(keyHash, offset));
        return before != null && before.key == keyHash;
    }

    /** Returns false if the key table certainly lacks the key. */
    boolean mayContain(long keyHash) {
        return counts.length > 0 && counts[classOf(keyHash)] != 0;
    }

    int ofSubject(long subject) {
        return bySubject.getOrDefault(subject, 0);
    }

    private void change(KeyOrder order, int by) {
        for (long key : order.keys()) {
            change(key, by);
        }
        changeSubject(order, by);
    }

    private void changeSubject(KeyOrder order, int by) {
        if (order.subject() != 0) {
            bySubject.merge(order.subject(), by, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    private void change(long keyHash, int by) {
        if (counts.length == 0) {
            counts = new int[CLASSES];
        }
        counts[classOf(keyHash)] += by;
    }

    private static int classOf(long keyHash) {
        return (int) ((keyHash * 0x9E3779B97F4A7C15L) >>> 52);
    }
}
