package dev.penstock.storage.kv;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Remembers small rows and empty ranges of STATE, of a store that does not change. Each request reads its group, and most
 * entries look for a group's lowest message: in RocksDB that takes longer than their other work. As thread-safe as the
 * store: slots hold immutable values, and a lost update costs a read.
 */
final class CachingReader implements KeyReader {
    private static final int SLOTS = 256;
    private static final int MAX_VALUE_BYTES = 4_096;

    private final KeyReader stored;
    private final @Nullable Row[] rows = new Row[SLOTS];
    private final @Nullable KeyRange[] emptyRanges = new KeyRange[SLOTS];

    CachingReader(KeyReader stored) {
        this.stored = stored;
    }

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        if (family != ColumnFamily.STATE) {
            return stored.get(family, key);
        }
        int slot = slotOf(key);
        Row known = rows[slot];
        if (known != null && Arrays.equals(known.key(), key)) {
            return known.value();
        }
        byte[] value = stored.get(family, key);
        if (value != null && value.length <= MAX_VALUE_BYTES) {
            rows[slot] = new Row(key, value);
        }
        return value;
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        if (family != ColumnFamily.STATE) {
            return stored.cursor(family, range);
        }
        int slot = slotOf(range.to());
        KeyRange empty = emptyRanges[slot];
        if (empty != null && empty.contains(range)) {
            return new NoRows();
        }
        Cursor cursor = stored.cursor(family, range);
        if (!cursor.isValid()) {
            emptyRanges[slot] = range;
        }
        return cursor;
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        return stored.floor(family, key, lowest);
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
