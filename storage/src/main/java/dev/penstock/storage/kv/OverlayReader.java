package dev.penstock.storage.kv;

import dev.penstock.storage.kv.Changes.Change;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Stored rows with changes on top. As thread-safe as both are. */
record OverlayReader(Overlay overlay, KeyReader stored) implements KeyReader {

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        Change change = overlay.at(family, key);
        return change != null ? change.value() : stored.get(family, key);
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        return cursor(family, range, () -> {});
    }

    Cursor cursor(ColumnFamily family, KeyRange range, Runnable onClose) {
        return new OverlayCursor(overlay, family, range, stored.cursor(family, range), onClose);
    }

    /** Walks down both, no further than to the row: a trim leaves thousands of deletes below it. */
    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        Row row = stored.floor(family, key, lowest);
        Change exact = overlay.at(family, key);
        for (Change change = exact != null ? exact : overlay.before(family, key);
                change != null && Keys.compare(change.key(), row != null ? row.key() : lowest) >= 0;
                change = overlay.before(family, change.key())) {
            byte[] value = change.value();
            if (value != null) {
                return new Row(change.key(), value);
            }
            if (row != null && Arrays.equals(row.key(), change.key())) {
                row = Arrays.equals(row.key(), lowest) ? null : stored.floor(family, below(row.key()), lowest);
            }
        }
        return row;
    }

    /** Next lower key of the same length; keys of one table are equally long. */
    private static byte[] below(byte[] key) {
        byte[] below = key.clone();
        int borrow = below.length - 1;
        while (borrow >= 0 && below[borrow]-- == 0) {
            borrow--;
        }
        return below;
    }
}
