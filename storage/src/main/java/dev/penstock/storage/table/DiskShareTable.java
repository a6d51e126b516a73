package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.DiskShare;
import java.util.OptionalInt;

/** The {@link DiskShare} of streams, in percent. Key {@code 1e | stream id 4B}; the id 0 has the share of new streams. */
public final class DiskShareTable {

    private static final int NEW_STREAMS = 0;

    private DiskShareTable() {}

    public static int get(KeyReader reader, int streamId) {
        return read(reader, streamId).orElse(DiskShare.NONE);
    }

    /** Empty if none was ever recorded. */
    public static OptionalInt ofNewStreams(KeyReader reader) {
        return read(reader, NEW_STREAMS);
    }

    /** A stream without a share has no row. */
    public static void set(Transaction tx, int streamId, int percent) {
        if (percent != DiskShare.NONE) {
            write(tx, streamId, percent);
        } else if (read(tx, streamId).isPresent()) {
            tx.deleteExisting(ColumnFamily.STATE, key(streamId));
        }
    }

    public static void setForNewStreams(Transaction tx, int percent) {
        write(tx, NEW_STREAMS, percent);
    }

    private static void write(Transaction tx, int id, int percent) {
        tx.upsert(ColumnFamily.STATE, key(id), RowValue.write(2).varint(percent).toBytes());
    }

    private static OptionalInt read(KeyReader reader, int id) {
        byte[] value = reader.get(ColumnFamily.STATE, key(id));
        if (value == null) {
            return OptionalInt.empty();
        }
        ByteReader in = RowValue.read("disk share row", value);
        int percent = in.bounded("a share in percent", 100);
        in.finish();
        return OptionalInt.of(percent);
    }

    private static byte[] key(int id) {
        return RowKey.of(RowKey.DISK_SHARE, id);
    }
}
