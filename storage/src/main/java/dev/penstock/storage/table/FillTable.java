package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Fill;
import java.util.Optional;

/** The fills of streams, finished ones included. Key {@code 33 | stream id 4B}. */
public final class FillTable {

    private FillTable() {}

    public static Optional<Fill> get(KeyReader reader, int streamId) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId)))
                .map(value -> {
                    ByteReader in = RowValue.read("fill row", value);
                    Fill fill = ModelCodec.readFill(in);
                    in.finish();
                    return fill;
                });
    }

    public static void put(Transaction tx, int streamId, Fill fill) {
        ByteWriter out = RowValue.write(256);
        ModelCodec.writeFill(out, fill);
        tx.upsert(ColumnFamily.STATE, key(streamId), out.toBytes());
    }

    public static void delete(Transaction tx, int streamId) {
        if (get(tx, streamId).isPresent()) {
            tx.deleteExisting(ColumnFamily.STATE, key(streamId));
        }
    }

    private static byte[] key(int streamId) {
        return RowKey.of(RowKey.FILL, streamId);
    }
}
