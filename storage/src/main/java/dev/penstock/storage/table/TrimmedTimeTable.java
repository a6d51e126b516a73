package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import java.util.OptionalLong;

/** The latest commit time among the deleted events of a stream, in microseconds. Key {@code 32 | stream id 4B}. */
public final class TrimmedTimeTable {

    private TrimmedTimeTable() {}

    public static OptionalLong get(KeyReader reader, int streamId) {
        byte[] value = reader.get(ColumnFamily.STATE, key(streamId));
        if (value == null) {
            return OptionalLong.empty();
        }
        ByteReader in = RowValue.read("trimmed time row", value);
        long micros = in.i64();
        in.finish();
        return OptionalLong.of(micros);
    }

    /** The time never falls, although the batches of a stream that was empty know nothing of earlier ones. */
    public static void raise(Transaction tx, int streamId, long micros) {
        long latest = Math.max(micros, get(tx, streamId).orElse(micros));
        tx.upsert(
                ColumnFamily.STATE, key(streamId), RowValue.write(9).i64(latest).toBytes());
    }

    public static void delete(Transaction tx, int streamId) {
        if (get(tx, streamId).isPresent()) {
            tx.deleteExisting(ColumnFamily.STATE, key(streamId));
        }
    }

    private static byte[] key(int streamId) {
        return RowKey.of(RowKey.TRIMMED_TIME, streamId);
    }
}
