package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.OutageCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Outages;

/** The single row of the {@link Outages}. Key {@code 3d}. */
public final class OutageTable {

    private OutageTable() {}

    public static Outages get(KeyReader reader) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.OUTAGES));
        if (value == null) {
            return Outages.NONE;
        }
        ByteReader in = RowValue.read("row of outages", value);
        Outages outages = OutageCodec.read(in);
        in.finish();
        return outages;
    }

    public static void set(Transaction tx, Outages outages) {
        tx.upsert(
                ColumnFamily.STATE,
                RowKey.of(RowKey.OUTAGES),
                OutageCodec.write(RowValue.write(64), outages).toBytes());
    }
}
