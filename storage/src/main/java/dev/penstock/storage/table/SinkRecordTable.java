package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.SinkRecord;

/** The records of sinks. Key {@code 31 | group id 4B | kind 8B}. */
public final class SinkRecordTable {
    private SinkRecordTable() {}

    private static byte[] key(int groupId, SinkRecord.Kind kind) {
        return RowKey.of(RowKey.SINK_RECORD, groupId, kind.code());
    }

    public static SinkRecord get(KeyReader reader, int groupId, SinkRecord.Kind kind) {
        byte[] value = reader.get(ColumnFamily.STATE, key(groupId, kind));
        if (value == null) {
            return new SinkRecord(0, RowKey.NOTHING);
        }
        ByteReader in = RowValue.read("row of a sink's record", value);
        return new SinkRecord(in.varint(), in.rest());
    }

    public static void put(Transaction tx, int groupId, SinkRecord.Kind kind, SinkRecord record) {
        tx.upsert(
                ColumnFamily.STATE,
                key(groupId, kind),
                RowValue.write(record.value().length + 16)
                        .varint(record.revision())
                        .raw(record.value())
                        .toBytes());
    }

    public static void delete(Transaction tx, int groupId) {
        for (SinkRecord.Kind kind : SinkRecord.Kind.values()) {
            if (get(tx, groupId, kind).exists()) {
                tx.deleteExisting(ColumnFamily.STATE, key(groupId, kind));
            }
        }
    }
}
