package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.StreamTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives back the disk space of trimmed batches, deleted streams and removed dead letters. This is the work of one node, and
 * changes nothing that apply reads. Used by one thread, beside the apply thread.
 */
public final class LogSpace {

    /** A stream is rewritten only if it is at most this many times as large as the space that this frees. */
    private static final int MAX_REWRITTEN_PER_FREED = 4;

    /** A larger stream would keep snapshots waiting for too long, and its oldest file is a small part of it. */
    private static final long MAX_REWRITTEN_BYTES = 1L << 30;

    /** The newest files hold several streams, and are rewritten whole: four memtables of the default size. */
    private static final long MIXED_FILES_BYTES = 128L << 20;

    /**
     * The keys of a stream, together with those of the deleted streams before it.
     *
     * @param trimmed the beginning of {@code all}, which has no batch that is still stored
     * @param hasHoles true for dead letters, which are deleted one by one
     */
    private record Extent(KeyRange all, KeyRange trimmed, boolean isTrimmed, long storedBytes, boolean hasHoles) {}

    private final KeyValueStore store;

    public LogSpace(KeyValueStore store) {
        this.store = store;
    }

    /** The ranges without stored batches: one for each stream, however many streams have existed. */
    List<KeyRange> trimmed() {
        return extents().stream().filter(Extent::isTrimmed).map(Extent::trimmed).toList();
    }

    /**
     * Drops the files that hold nothing else than trimmed batches, and rewrites the streams whose remaining files are
     * largely unused. Snapshots that share these files keep their space until they are deleted.
     *
     * @param worthBytes a stream is not rewritten for less
     * @param spareBytes disk space that copies may take
     * @return by how many bytes the store has shrunk
     */
    public long free(long worthBytes, long spareBytes) {
        List<Extent> extents = extents();
        // The trims that were just read have to be on the disk before their batches are dropped.
        store.flush();
        long storedBytes = extents.stream().mapToLong(Extent::storedBytes).sum();
        long freed = 0;
        long spare = spareBytes;
        for (Extent extent : extents) {
            long before = unusedBytes(extent);
            if (extent.isTrimmed()) {
                store.reclaim(ColumnFamily.LOG, extent.trimmed());
            }
            long copied = extent.storedBytes() + Math.min(MIXED_FILES_BYTES, storedBytes - extent.storedBytes());
            if (copied <= spare && isWorthRewriting(extent, worthBytes)) {
                rewrite(extent);
                spare -= extent.storedBytes();
            }
            freed += Math.max(0, before - unusedBytes(extent));
        }
        return freed;
    }

    private boolean isWorthRewriting(Extent extent, long worthBytes) {
        return extent.storedBytes() <= MAX_REWRITTEN_BYTES
                && unusedBytes(extent) >= Math.max(worthBytes, extent.storedBytes() / MAX_REWRITTEN_PER_FREED);
    }

    /** Keys and indexes add up to half to the size of the smallest batches, which must not look like holes. */
    private long unusedBytes(Extent extent) {
        if (extent.hasHoles()) {
            return Math.max(0, store.bytesOnDisk(ColumnFamily.LOG, extent.all()) - extent.storedBytes() * 3 / 2);
        }
        return extent.isTrimmed() ? store.bytesOnDisk(ColumnFamily.LOG, extent.trimmed()) : 0;
    }

    private void rewrite(Extent extent) {
        if (extent.isTrimmed()) {
            store.discard(ColumnFamily.LOG, extent.trimmed());
        }
        store.compact(ColumnFamily.LOG, extent.all());
    }

    private List<Extent> extents() {
        List<Extent> extents = new ArrayList<>();
        int nextStreamId = MetaTable.counters(MetaTable.storedCounters(store)).nextStreamId();
        int first = 1;
        for (StreamState stream : StreamTable.all(store)) {
            extents.add(new Extent(
                    LogTable.between(first, stream.id(), Long.MAX_VALUE),
                    LogTable.between(first, stream.id(), stream.earliest()),
                    stream.id() > first || stream.earliest() > 0,
                    stream.bytes(),
                    stream.isInternal()));
            first = stream.id() + 1;
        }
        if (first < nextStreamId) {
            KeyRange deleted = LogTable.between(first, nextStreamId, 0);
            extents.add(new Extent(deleted, deleted, true, 0, false));
        }
        return extents;
    }
}
