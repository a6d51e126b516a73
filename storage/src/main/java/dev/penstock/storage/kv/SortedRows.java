package dev.penstock.storage.kv;

import dev.penstock.storage.kv.Changes.Change;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a transaction has touched in one column family, as a list in the order of their keys. Most keys follow
 * the last one of their table, and are found there; for others a tree has some of the rows. One thread.
 */
final class SortedRows {
    /** A search walks so many rows at most, but for the first time. */
    private static final int STEPS = 8;

    /** Tables that share a slot find each other's rows, and search. */
    private static final int SLOTS = 32;

    /** Row as stored and as changed; null = absent. */
    static final class Overlaid {
        final byte[] key;
        final byte @Nullable [] before;
        byte @Nullable [] now;

        @Nullable
        Overlaid next;

        private Overlaid(byte[] key, byte @Nullable [] before) {
            this.key = key;
            this.before = before;
            this.now = before;
        }

        boolean isChanged() {
            return before == null ? now != null : !Arrays.equals(before, now);
        }

        Change change(ColumnFamily family) {
            return new Change(family, key, now, before == null);
        }
    }

    /** No row: it stands before the first one. */
    private final Overlaid head = new Overlaid(new byte[0], null);

    private final @Nullable Overlaid[] lastOfTable = new Overlaid[SLOTS];
    private final NavigableMap<byte[], Overlaid> index = new TreeMap<>(Keys::compare);

    private int size;

    int size() {
        return size;
    }

    @Nullable
    Overlaid first() {
        return head.next;
    }

    /** The first row at or above the key. */
    @Nullable
    Overlaid ceiling(byte[] key) {
        return below(key).next;
    }

    /** The last row below the key. */
    @Nullable
    Overlaid lower(byte[] key) {
        Overlaid row = below(key);
        return row == head ? null : row;
    }

    @Nullable
    Overlaid get(byte[] key) {
        Overlaid row = ceiling(key);
        return row != null && Keys.compare(row.key, key) == 0 ? row : null;
    }

    /** The row of the key; added with this value if there was none. */
    Overlaid addIfAbsent(byte[] key, byte @Nullable [] stored) {
        Overlaid below = below(key);
        Overlaid next = below.next;
        if (next != null && Keys.compare(next.key, key) == 0) {
            return next;
        }
        Overlaid row = new Overlaid(key, stored);
        row.next = next;
        below.next = row;
        size++;
        return row;
    }

    private Overlaid below(byte[] key) {
        int slot = key.length == 0 ? 0 : key[0] & (SLOTS - 1);
        Overlaid last = lastOfTable[slot];
        Overlaid row = last != null && Keys.compare(last.key, key) < 0 ? walk(last, key, 2) : null;
        if (row == null) {
            row = search(key);
        }
        lastOfTable[slot] = row;
        return row;
    }

    private Overlaid search(byte[] key) {
        var indexed = index.lowerEntry(key);
        Overlaid row = indexed == null ? head : indexed.getValue();
        int steps = 0;
        for (Overlaid next = row.next; next != null && Keys.compare(next.key, key) < 0; next = next.next) {
            row = next;
            if (++steps % STEPS == 0) {
                index.put(row.key, row);
            }
        }
        return row;
    }

    /** The last row below the key; null if it is more than so many rows away. */
    private static @Nullable Overlaid walk(Overlaid from, byte[] key, int steps) {
        Overlaid next = from.next;
        if (next == null || Keys.compare(next.key, key) >= 0) {
            return from;
        }
        return steps == 0 ? null : walk(next, key, steps - 1);
    }
}
