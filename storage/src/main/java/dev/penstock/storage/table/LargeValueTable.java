package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.LargeValues;
import java.util.ArrayList;
import java.util.List;

/** The {@link LargeValues} of a source. Key {@code 30 | stream id 4B}; there is no row for {@link LargeValues#OF_OLD_SOURCE}. */
public final class LargeValueTable {

    private LargeValueTable() {}

    public static LargeValues get(KeyReader reader, int streamId) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.LARGE_VALUES, streamId));
        if (value == null) {
            return LargeValues.OF_OLD_SOURCE;
        }
        ByteReader in = RowValue.read("row of a source's large values", value);
        boolean omitsByDefault = in.flag("default for large values");
        List<LargeValues.Omitted> recent = new ArrayList<>();
        for (int count = in.integer(); count > 0; count--) {
            recent.add(new LargeValues.Omitted(in.text(), in.text(), in.zigzag(), in.i64()));
        }
        boolean hasNewDefaults = in.remaining() > 0 && in.flag("mark of the new defaults");
        in.finish();
        return new LargeValues(omitsByDefault, hasNewDefaults, recent);
    }

    public static void put(Transaction tx, int streamId, LargeValues values) {
        byte[] key = RowKey.of(RowKey.LARGE_VALUES, streamId);
        boolean isThere = tx.get(ColumnFamily.STATE, key) != null;
        if (values.equals(LargeValues.OF_OLD_SOURCE)) {
            if (isThere) {
                tx.deleteExisting(ColumnFamily.STATE, key);
            }
        } else if (isThere) {
            tx.update(ColumnFamily.STATE, key, encode(values));
        } else {
            tx.insert(ColumnFamily.STATE, key, encode(values));
        }
    }

    private static byte[] encode(LargeValues values) {
        ByteWriter out = RowValue.write(64)
                .flag(values.omitsByDefault())
                .zigzag(values.recent().size());
        values.recent()
                .forEach(one -> out.text(one.table())
                        .text(one.column())
                        .zigzag(one.bytes())
                        .i64(one.wallMillis()));
        return (values.hasNewDefaults() ? out.flag(true) : out).toBytes();
    }
}
