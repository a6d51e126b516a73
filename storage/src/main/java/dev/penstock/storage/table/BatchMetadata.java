package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.BrokenStateException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.LastEvent;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Metadata of a batch: what only apply knows. Key {@code 04 | stream id 4B | base offset 8B}. Also the
 * index of the LOG column family, read without loading a batch.
 *
 * @param batchBytes length of the stored batch
 * @param logIndex Raft index of the append, for people
 * @param maxCommitMicros largest commit time in the stream up to this batch
 * @param chain digest of the stream, this batch included
 * @param duplicates places in the batch, rising, of duplicate messages to queues
 * @param lastEvents empty if they are not known
 */
public record BatchMetadata(
        long baseOffset,
        int eventCount,
        int batchBytes,
        long logIndex,
        long stampMillis,
        long wallMillis,
        long maxCommitMicros,
        long chain,
        List<Integer> duplicates,
        List<LastEvent> lastEvents) {

    public BatchMetadata {
        duplicates = List.copyOf(duplicates);
        lastEvents = List.copyOf(lastEvents);
    }

    public static byte[] key(int streamId, long baseOffset) {
        return RowKey.of(RowKey.BATCH_METADATA, streamId, baseOffset);
    }

    /** Metadata of the last batch that begins at or before the offset. */
    public static Optional<BatchMetadata> floor(KeyReader reader, int streamId, long offset) {
        KeyReader.Row row = reader.floor(ColumnFamily.STATE, key(streamId, offset), key(streamId, 0));
        return Optional.ofNullable(row).map(found -> decode(RowKey.longAt(found.key(), 5), found.value()));
    }

    /** Metadata of the batch that has the offset, if that is stored. */
    public static Optional<BatchMetadata> holding(KeyReader reader, StreamState stream, long offset) {
        if (offset < stream.earliest() || offset >= stream.end()) {
            return Optional.empty();
        }
        // Most readers go on where the batch before ends, and a look-up costs less than a search.
        return get(reader, stream.id(), offset)
                .or(() -> floor(reader, stream.id(), offset))
                .filter(metadata -> offset < metadata.endOffset());
    }

    /** Metadata of the stream's last batch. The question is always the same, so that a reader can remember the answer. */
    public static Optional<BatchMetadata> last(KeyReader reader, int streamId) {
        return floor(reader, streamId, Long.MAX_VALUE);
    }

    public static Optional<BatchMetadata> get(KeyReader reader, int streamId, long baseOffset) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId, baseOffset)))
                .map(value -> decode(baseOffset, value));
    }

    /** Key range of all batches of the stream from the base offset on. */
    public static KeyRange range(int streamId, long fromBaseOffset) {
        return KeyRange.within(RowKey.of(RowKey.BATCH_METADATA, streamId), key(streamId, fromBaseOffset));
    }

    /** Metadata under a cursor over {@link #range}. */
    public static BatchMetadata at(Cursor cursor) {
        return decode(RowKey.longAt(cursor.key(), 5), cursor.value());
    }

    public static BatchMetadata of(KeyReader.Row row) {
        return decode(RowKey.longAt(row.key(), 5), row.value());
    }

    public static void append(Transaction tx, int streamId, BatchMetadata metadata) {
        tx.insertKnownAbsent(ColumnFamily.STATE, key(streamId, metadata.baseOffset), metadata.encode());
    }

    /** Deletes the metadata; the batch itself stays in {@link LogTable}. */
    public static void delete(Transaction tx, int streamId, long baseOffset) {
        tx.deleteExisting(ColumnFamily.STATE, key(streamId, baseOffset));
    }

    public long endOffset() {
        return baseOffset + eventCount;
    }

    /** Stored batch with its metadata. */
    public StoredBatch withBatch(KeyReader reader, int streamId, Numbering numbering, StreamTables tables) {
        byte[] batch = LogTable.get(reader, streamId, baseOffset);
        if (batch == null) {
            throw new BrokenStateException("expected a batch of stream " + streamId + " at offset " + baseOffset);
        }
        return new StoredBatch(
                streamId,
                baseOffset,
                eventCount,
                batch,
                logIndex,
                stampMillis,
                wallMillis,
                maxCommitMicros,
                chain,
                duplicates,
                numbering,
                tables);
    }

    public byte[] encode() {
        ByteWriter out = RowValue.write(48)
                .varint(eventCount)
                .varint(batchBytes)
                .varint(logIndex)
                .i64(stampMillis)
                .i64(wallMillis)
                .i64(maxCommitMicros)
                .i64(chain)
                .varint(duplicates.size());
        int before = 0;
        for (int duplicate : duplicates) {
            out.varint(duplicate - before);
            before = duplicate;
        }
        if (!lastEvents.isEmpty()) {
            out.varint(lastEvents.size());
            lastEvents.forEach(last -> out.varint(last.subject()).varint(last.index()));
        }
        return out.toBytes();
    }

    private static BatchMetadata decode(long baseOffset, byte[] value) {
        ByteReader in = RowValue.read("batch metadata row", value);
        int eventCount = in.bounded("an event count", Integer.MAX_VALUE);
        int batchBytes = in.bounded("a batch length", Integer.MAX_VALUE);
        long logIndex = in.nonNegative("a log index");
        long stampMillis = in.i64();
        long wallMillis = in.i64();
        long maxCommitMicros = in.i64();
        long chain = in.i64();
        int count = in.count("duplicates", 1);
        List<Integer> duplicates = new ArrayList<>(count);
        int at = 0;
        for (int i = 0; i < count; i++) {
            at += in.bounded("a duplicate", eventCount - 1 - at);
            duplicates.add(at);
        }
        List<LastEvent> lastEvents = in.remaining() == 0
                ? List.of()
                : in.list(
                        "last events",
                        2,
                        () -> new LastEvent(
                                in.bounded("a subject", Integer.MAX_VALUE), in.bounded("an event", eventCount - 1)));
        in.finish();
        return new BatchMetadata(
                baseOffset,
                eventCount,
                batchBytes,
                logIndex,
                stampMillis,
                wallMillis,
                maxCommitMicros,
                chain,
                duplicates,
                lastEvents);
    }
}
