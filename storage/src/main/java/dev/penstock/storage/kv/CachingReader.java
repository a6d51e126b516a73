package dev.penstock.storage.kv;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers small and absent rows, floors and empty ranges of STATE, of a store that does not change. Each request reads its group, each
 * append looks for the last batch, and most cursors begin among deleted rows: in RocksDB that takes longer than their other
 * work. As thread-safe as the store: slots hold immutable values, and a lost update costs a read.
 */
final class CachingReader implements KeyReader {
    private static final int SLOTS = 256;
    private static final int MAX_VALUE_BYTES = 4_096;
    private static final int MAX_EMPTY_RANGES = 1_024;

    private record Lookup(byte[] key, byte @Nullable [] value) {}

    private record Floor(
            byte[] key, byte[] lowest, @Nullable Row row) {}

    private final KeyReader stored;
    private final @Nullable Lookup[] rows = new Lookup[SLOTS];
    private final @Nullable Floor[] floors = new Floor[SLOTS];

    /** Ends of ranges without rows, by their starts. Guarded by {@code this}. */
    private final NavigableMap<byte[], byte[]> emptyRanges = new TreeMap<>(Keys::compare);

    CachingReader(KeyReader stored) {
        this.stored = stored;
    }

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        if (family != ColumnFamily.STATE) {
            return stored.get(family, key);
        }
        int slot = slotOf(key);
        Lookup known = rows[slot];
        if (known != null && Arrays.equals(known.key(), key)) {
            return known.value();
        }
        byte[] value = stored.get(family, key);
        if (value == null || value.length <= MAX_VALUE_BYTES) {
            rows[slot] = new Lookup(key, value);
        }
        return value;
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        if (family != ColumnFamily.STATE) {
            return stored.cursor(family, range);
        }
        KeyRange empty = emptyAt(range.from());
        byte[] from = empty.to();
        if (!range.isBelowEnd(from)) {
            return new NoRows();
        }
        // A caller may seek back into the part that is left out: it has no rows, so the store ends up at the same one.
        Cursor cursor = stored.cursor(family, new KeyRange(from, range.to()));
        byte[] end = cursor.isValid() ? cursor.key() : range.to();
        if (!Arrays.equals(from, end)) {
            rememberEmpty(empty.from(), end);
        }
        return cursor;
    }

    /** A range without rows that reaches the key; it ends there if no more is known. */
    private synchronized KeyRange emptyAt(byte[] key) {
        Map.Entry<byte[], byte[]> known = emptyRanges.floorEntry(key);
        return known == null || Keys.compare(known.getValue(), key) < 0
                ? new KeyRange(key, key)
                : new KeyRange(known.getKey(), known.getValue());
    }

    private synchronized void rememberEmpty(byte[] from, byte[] to) {
        if (emptyRanges.size() >= MAX_EMPTY_RANGES) {
            emptyRanges.clear();
        }
        emptyRanges.put(from, to);
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        if (family != ColumnFamily.STATE) {
            return stored.floor(family, key, lowest);
        }
        int slot = slotOf(key);
        Floor known = floors[slot];
        if (known != null && Arrays.equals(known.key, key) && Arrays.equals(known.lowest, lowest)) {
            return known.row;
        }
        Row row = stored.floor(family, key, lowest);
        if (row == null || row.value().length <= MAX_VALUE_BYTES) {
            floors[slot] = new Floor(key, lowest, row);
        }
        return row;
    }

    private static int slotOf(byte[] key) {
        return Arrays.hashCode(key) & (SLOTS - 1);
    }

    private static final class NoRows implements Cursor {
        @Override
        public boolean isValid() {
            return false;
        }

        @Override
        public byte[] key() {
            throw atEnd();
        }

        @Override
        public byte[] value() {
            throw atEnd();
        }

        @Override
        public void next() {
            throw atEnd();
        }

        @Override
        public void seek(byte[] key) {}

        @Override
        public void close() {}

        private static IllegalStateException atEnd() {
            return new IllegalStateException("expected a cursor on a row, but it is at its end");
        }
    }
}
