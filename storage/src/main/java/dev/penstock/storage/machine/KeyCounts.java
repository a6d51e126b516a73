package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.UnsettledTable;

/**
 * Counts of unsettled messages in an ordered group. Those by subject decide when a barrier may pass. Those by key only save reads that
 * would find nothing, so they cannot change a decision. Derived from the rows. Apply thread only.
 */
final class KeyCounts {
    /** There is no limit on the messages with rows, so their keys are counted in this many classes. */
    private static final int CLASSES = 1 << 13;

    private final LongCounts bySubject = new LongCounts();
    private final LongCounts ofRows = new LongCounts();
    private final LongCounts inRanges = new LongCounts();

    static KeyCounts load(KeyReader reader, int groupId, long generation) {
        KeyCounts loaded = new KeyCounts();
        try (Cursor cursor =
                reader.cursor(ColumnFamily.STATE, UnsettledTable.range(groupId, generation, 0, ReplayedOffset.BASE))) {
            for (; cursor.isValid(); cursor.next()) {
                loaded.add(UnsettledTable.at(cursor).message());
            }
        }
        LeasedRangeTable.messages(reader, groupId, generation, 0)
                .forEach(message -> loaded.addInRange(message.order()));
        return loaded;
    }

    void add(UnsettledMessage message) {
        changeRows(message.order(), 1);
    }

    void remove(UnsettledMessage message) {
        changeRows(message.order(), -1);
    }

    void addInRange(KeyOrder order) {
        changeRanges(order, 1);
    }

    void removeFromRange(KeyOrder order) {
        changeRanges(order, -1);
    }

    boolean isInRange(long keyHash) {
        return inRanges.get(keyHash) != 0;
    }

    /** Returns false if the key table certainly lacks the key. */
    boolean mayContain(long keyHash) {
        return ofRows.get(keyHash & (CLASSES - 1)) != 0;
    }

    int ofSubject(long subject) {
        return subject == 0 ? 0 : bySubject.get(subject);
    }

    private void changeRows(KeyOrder order, int by) {
        for (long key : order.keys()) {
            ofRows.add(key & (CLASSES - 1), by);
        }
        bySubject.add(order.subject(), by);
    }

    private void changeRanges(KeyOrder order, int by) {
        for (long key : order.keys()) {
            inRanges.add(key, by);
        }
        bySubject.add(order.subject(), by);
    }
}
