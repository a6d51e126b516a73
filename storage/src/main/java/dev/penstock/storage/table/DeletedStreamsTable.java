package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.DeletedStreams;

/** The one row of {@link DeletedStreams}. Key {@code 3a}. */
public final class DeletedStreamsTable {

    private DeletedStreamsTable() {}

    public static DeletedStreams get(KeyReader reader) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.DELETED));
        if (value == null) {
            return DeletedStreams.NONE;
        }
        ByteReader in = RowValue.read("deleted streams row", value);
        DeletedStreams deleted = new DeletedStreams(
                in.bounded("a number of streams", Integer.MAX_VALUE), in.varint(), in.list("names", 1, in::text));
        in.finish();
        return deleted;
    }

    public static void put(Transaction tx, DeletedStreams deleted) {
        ByteWriter out = RowValue.write(64)
                .varint(deleted.counted())
                .varint(deleted.end())
                .varint(deleted.names().size());
        deleted.names().forEach(out::text);
        tx.upsert(ColumnFamily.STATE, RowKey.of(RowKey.DELETED), out.toBytes());
    }
}
