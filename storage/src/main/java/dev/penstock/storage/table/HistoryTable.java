package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.ClusterHistory;
import java.util.Optional;
import java.util.UUID;

/** The {@link ClusterHistory}, a single row. Key {@code 27}. */
public final class HistoryTable {

    private HistoryTable() {}

    public static byte[] key() {
        return RowKey.of(RowKey.HISTORY);
    }

    public static Optional<ClusterHistory> get(KeyReader reader) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key())).map(HistoryTable::decode);
    }

    public static void put(Transaction tx, ClusterHistory history) {
        ByteWriter out = RowValue.write(96)
                .uuid(history.id())
                .text(history.cluster())
                .u8(history.kind().code())
                .varint(history.index())
                .i64(history.begunMillis())
                .varint(history.ancestors().size());
        for (ClusterHistory.Ancestor ancestor : history.ancestors()) {
            out.flag(ancestor.id().isPresent());
            ancestor.id().ifPresent(out::uuid);
            out.text(ancestor.cluster()).varint(ancestor.index());
        }
        tx.upsert(ColumnFamily.STATE, key(), out.toBytes());
    }

    public static ClusterHistory decode(byte[] value) {
        ByteReader in = RowValue.read("history row", value);
        ClusterHistory history = new ClusterHistory(
                in.uuid(),
                in.text(),
                in.coded("kind of history", ClusterHistory.Kind.values()),
                in.varint(),
                in.i64(),
                in.list("ancestors", 3, () -> ancestor(in)));
        in.finish();
        return history;
    }

    private static ClusterHistory.Ancestor ancestor(ByteReader in) {
        Optional<UUID> id = in.flag("identity of an ancestor") ? Optional.of(in.uuid()) : Optional.empty();
        return new ClusterHistory.Ancestor(id, in.text(), in.varint());
    }
}
