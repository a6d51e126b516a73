package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.TableVersionCodec;
import dev.penstock.storage.kv.BrokenStateException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;

/**
 * Versions of tables. Key {@code 2a | stream id 4B | number 8B}. The row {@code 2b | stream id 4B} has their {@link Head}, from the
 * stream's first version on.
 */
public final class VersionTable {

    /** @param revision rises with each command that stores or removes versions */
    public record Head(int lastNumber, long revision) {

        public static final Head NONE = new Head(TableVersion.NONE, 0);
    }

    private VersionTable() {}

    public static Head head(KeyReader reader, int streamId) {
        byte[] value = reader.get(ColumnFamily.STATE, headKey(streamId));
        if (value == null) {
            return Head.NONE;
        }
        ByteReader in = RowValue.read("head row of table versions", value);
        Head head = new Head(in.bounded("a version", Integer.MAX_VALUE), in.varint());
        in.finish();
        return head;
    }

    public static void putHead(Transaction tx, int streamId, Head head) {
        tx.upsert(
                ColumnFamily.STATE,
                headKey(streamId),
                RowValue.write(16).varint(head.lastNumber).varint(head.revision).toBytes());
    }

    public static void deleteHead(Transaction tx, int streamId) {
        deleteIfPresent(tx, headKey(streamId));
    }

    /** Returns the lowest numbers of the stream's versions, at most {@code limit}. */
    public static List<Integer> numbers(KeyReader reader, int streamId, int limit) {
        List<Integer> numbers = new ArrayList<>();
        try (Cursor cursor =
                reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.TABLE_VERSION, streamId)))) {
            for (; cursor.isValid() && numbers.size() < limit; cursor.next()) {
                numbers.add((int) RowKey.longAt(cursor.key(), 5));
            }
        }
        return numbers;
    }

    public static boolean has(KeyReader reader, int streamId, int number) {
        return reader.get(ColumnFamily.STATE, key(streamId, number)) != null;
    }

    public static StreamTables.Stored get(KeyReader reader, int streamId, int number) {
        byte[] value = reader.get(ColumnFamily.STATE, key(streamId, number));
        if (value == null) {
            throw new BrokenStateException("expected the table version " + number + " of stream " + streamId);
        }
        ByteReader in = RowValue.read("table version row", value);
        StreamTables.Stored stored =
                new StreamTables.Stored(TableVersionCodec.read(in), in.varint(), in.varint(), in.i64());
        in.finish();
        return stored;
    }

    public static void insert(Transaction tx, int streamId, StreamTables.Stored stored) {
        ByteWriter out = TableVersionCodec.write(RowValue.write(512), stored.version());
        out.varint(stored.offset()).varint(stored.logIndex()).i64(stored.wallMillis());
        tx.insert(ColumnFamily.STATE, key(streamId, stored.version().number()), out.toBytes());
    }

    public static void delete(Transaction tx, int streamId, int number) {
        deleteIfPresent(tx, key(streamId, number));
    }

    private static void deleteIfPresent(Transaction tx, byte[] key) {
        if (tx.get(ColumnFamily.STATE, key) != null) {
            tx.deleteExisting(ColumnFamily.STATE, key);
        }
    }

    private static byte[] key(int streamId, int number) {
        return RowKey.of(RowKey.TABLE_VERSION, streamId, number);
    }

    private static byte[] headKey(int streamId) {
        return RowKey.of(RowKey.TABLE_VERSIONS_HEAD, streamId);
    }
}
