package dev.penstock.storage.kv;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts and deletes of one atomic write. Keys are distinct. Not thread-safe. */
public final class Changes {

    /**
     * Change of one row.
     *
     * @param value null = delete
     * @param isInsert it is known that there was no such row before
     */
    public record Change(ColumnFamily family, byte[] key, byte @Nullable [] value, boolean isInsert) {

        /** Net change of an earlier one and this; null if there is none. */
        @Nullable
        Change after(Change earlier) {
            if (earlier.isInsert && value == null) {
                return null;
            }
            return earlier.isInsert == isInsert ? this : new Change(family, key, value, earlier.isInsert);
        }

        int bytes() {
            return key.length + (value == null ? 0 : value.length);
        }
    }

    private final List<Change> list = new ArrayList<>();
    private long bytes;

    public Changes put(ColumnFamily family, byte[] key, byte[] value) {
        return add(new Change(family, key, value, false));
    }

    public Changes delete(ColumnFamily family, byte[] key) {
        return add(new Change(family, key, null, false));
    }

    Changes add(Change change) {
        list.add(change);
        bytes += change.bytes();
        return this;
    }

    public List<Change> list() {
        return list;
    }

    /** Size of keys and values. */
    public long bytes() {
        return bytes;
    }
}
