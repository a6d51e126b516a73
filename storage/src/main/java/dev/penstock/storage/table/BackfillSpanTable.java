package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.BackfillSpan;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.Feature;
import java.util.Optional;

/** The spans of the backfills that began at {@link Feature#ARCHIVES} or later. Key {@code 34 | stream id 4B | backfill id 8B}. */
public final class BackfillSpanTable {

    private BackfillSpanTable() {}

    public static Optional<BackfillSpan> get(KeyReader reader, BackfillState backfill) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(backfill)))
                .map(value -> {
                    ByteReader in = RowValue.read("row of a backfill's span", value);
                    BackfillSpan span = new BackfillSpan(in.varint(), in.zigzag());
                    in.finish();
                    return span;
                });
    }

    public static void put(Transaction tx, BackfillState backfill, BackfillSpan span) {
        tx.upsert(
                ColumnFamily.STATE,
                key(backfill),
                RowValue.write(24).varint(span.first()).zigzag(span.end()).toBytes());
    }

    static void delete(Transaction tx, BackfillState backfill) {
        if (get(tx, backfill).isPresent()) {
            tx.deleteExisting(ColumnFamily.STATE, key(backfill));
        }
    }

    private static byte[] key(BackfillState backfill) {
        return RowKey.of(RowKey.BACKFILL_SPAN, backfill.streamId(), backfill.id());
    }
}
