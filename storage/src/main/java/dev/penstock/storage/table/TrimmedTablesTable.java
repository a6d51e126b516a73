package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.LastEvent;
import dev.penstock.storage.model.TrimmedTables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The {@link TrimmedTables} of a stream. Key {@code 3a | stream id 4B}. */
public final class TrimmedTablesTable {

    private TrimmedTablesTable() {}

    public static Optional<TrimmedTables> get(KeyReader reader, int streamId) {
        byte[] value = reader.get(ColumnFamily.STATE, key(streamId));
        if (value == null) {
            return Optional.empty();
        }
        ByteReader in = RowValue.read("trimmed tables row", value);
        long from = in.varint();
        long to = in.varint();
        SortedMap<Integer, Long> ends = new TreeMap<>();
        for (int left = in.count("tables", 2); left > 0; left--) {
            ends.put(in.bounded("a table", Integer.MAX_VALUE), in.varint());
        }
        in.finish();
        return Optional.of(new TrimmedTables(from, to, ends));
    }

    /** Records the trim of the stream's oldest batches. Reads one row for each version of a table in them. */
    public static void add(Transaction tx, int streamId, List<BatchMetadata> oldest) {
        Map<Integer, Long> bySubject = new TreeMap<>();
        for (BatchMetadata batch : oldest) {
            if (batch.lastEvents().isEmpty()) {
                bySubject.put(LastEvent.ANY, batch.endOffset());
            }
            batch.lastEvents()
                    .forEach(last -> bySubject.merge(last.subject(), batch.baseOffset() + last.index() + 1, Math::max));
        }
        Map<Integer, Long> byTable = new TreeMap<>();
        bySubject.forEach((subject, end) -> byTable.merge(tableOf(tx, streamId, subject), end, Math::max));
        long from = oldest.getFirst().baseOffset();
        put(
                tx,
                streamId,
                get(tx, streamId)
                        .filter(known -> known.to() == from)
                        .orElseGet(() -> TrimmedTables.emptyAt(from))
                        .extended(oldest.getLast().endOffset(), byTable));
    }

    /** A table's id outlasts its versions, which go soon after their events. */
    private static int tableOf(KeyReader reader, int streamId, int subject) {
        if (subject == LastEvent.MESSAGES) {
            return subject;
        }
        return VersionTable.has(reader, streamId, subject)
                ? VersionTable.get(reader, streamId, subject).version().tableId()
                : LastEvent.ANY;
    }

    private static void put(Transaction tx, int streamId, TrimmedTables trimmed) {
        ByteWriter out = RowValue.write(64)
                .varint(trimmed.from())
                .varint(trimmed.to())
                .varint(trimmed.ends().size());
        trimmed.ends().forEach((table, end) -> out.varint(table).varint(end));
        tx.upsert(ColumnFamily.STATE, key(streamId), out.toBytes());
    }

    public static void delete(Transaction tx, int streamId) {
        if (tx.get(ColumnFamily.STATE, key(streamId)) != null) {
            tx.deleteExisting(ColumnFamily.STATE, key(streamId));
        }
    }

    private static byte[] key(int streamId) {
        return RowKey.of(RowKey.DELETED, streamId);
    }
}
