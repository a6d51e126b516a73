package dev.penstock.storage.table;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Batches, in the LOG column family. Key {@code stream id 4B | base offset 8B}; the value is the batch as the
 * replicator encoded it. A trimmed batch is gone from the other tables, but its row stays until its node frees the
 * space: no decision may depend on whether a row exists here.
 */
public final class LogTable {

    private LogTable() {}

    public static byte[] key(int streamId, long baseOffset) {
        byte[] key = new byte[12];
        RowKey.putInt(key, 0, streamId);
        RowKey.putLong(key, 4, baseOffset);
        return key;
    }

    public static long baseOffset(byte[] key) {
        return RowKey.longAt(key, 4);
    }

    /**
     * Key range of all batches of the streams from the first id on; of the last stream only those below the offset,
     * which must be the start of a batch or the end of the stream.
     */
    public static KeyRange between(int firstStreamId, int lastStreamId, long offset) {
        return new KeyRange(key(firstStreamId, 0), key(lastStreamId, offset));
    }

    public static byte @Nullable [] get(KeyReader reader, int streamId, long baseOffset) {
        return reader.get(ColumnFamily.LOG, key(streamId, baseOffset));
    }

    /** Appends a batch at the stream's end, where none can exist. */
    public static void append(Transaction tx, int streamId, long baseOffset, byte[] batch) {
        tx.insertKnownAbsent(ColumnFamily.LOG, key(streamId, baseOffset), batch);
    }

    /** Deletes a batch without reading it: it may have 16 MiB. */
    public static void delete(Transaction tx, int streamId, long baseOffset) {
        tx.deleteUnread(ColumnFamily.LOG, key(streamId, baseOffset));
    }
}
