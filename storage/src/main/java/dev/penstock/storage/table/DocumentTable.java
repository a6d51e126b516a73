package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.DocumentCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Definitions of documents with their progress. Key {@code 2c | stream id 4B | name in UTF-8}. */
public final class DocumentTable {

    private DocumentTable() {}

    /** Returns those of a stream, by name. */
    public static List<DocumentState> all(KeyReader reader, int streamId) {
        List<DocumentState> all = new ArrayList<>();
        try (Cursor cursor =
                reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.DOCUMENTS, streamId)))) {
            for (; cursor.isValid(); cursor.next()) {
                all.add(decode(streamId, cursor.value()));
            }
        }
        return all;
    }

    public static Optional<DocumentState> get(KeyReader reader, int streamId, String name) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId, name)))
                .map(value -> decode(streamId, value));
    }

    /** Returns the lowest offset that a builder has yet to read. A broken definition holds nothing, because it could fill the disk. */
    public static long lowestHeld(KeyReader reader, int streamId) {
        return all(reader, streamId).stream()
                .map(DocumentState::progress)
                .filter(progress -> !progress.isBroken())
                .mapToLong(DocumentProgress::position)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    public static void put(Transaction tx, DocumentState state) {
        ByteWriter out = RowValue.write(512).varint(state.id()).varint(state.revision());
        DocumentCodec.write(out, state.definition());
        DocumentCodec.write(out, state.progress());
        tx.upsert(ColumnFamily.STATE, key(state.streamId(), state.name()), out.toBytes());
    }

    public static void delete(Transaction tx, DocumentState state) {
        tx.deleteExisting(ColumnFamily.STATE, key(state.streamId(), state.name()));
    }

    private static DocumentState decode(int streamId, byte[] value) {
        ByteReader in = RowValue.read("documents row", value);
        DocumentState state = new DocumentState(
                streamId, in.varint(), in.varint(), DocumentCodec.readDefinition(in), DocumentCodec.readProgress(in));
        in.finish();
        return state;
    }

    private static byte[] key(int streamId, String name) {
        return new ByteWriter(32)
                .raw(RowKey.of(RowKey.DOCUMENTS, streamId))
                .raw(name.getBytes(StandardCharsets.UTF_8))
                .toBytes();
    }
}
