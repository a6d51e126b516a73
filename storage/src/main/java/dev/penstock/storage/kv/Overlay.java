package dev.penstock.storage.kv;

import dev.penstock.storage.kv.Changes.Change;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Changes in the order of their keys, which a store does not have yet. {@link OverlayReader} reads both as one. */
interface Overlay {

    /** Change of the key, or null. */
    @Nullable
    Change at(ColumnFamily family, byte[] key);

    /** Last change below the key, or null. */
    @Nullable
    Change before(ColumnFamily family, byte[] key);

    /** Changes in the range, by rising key. */
    Iterator<Change> within(ColumnFamily family, KeyRange range);
}
