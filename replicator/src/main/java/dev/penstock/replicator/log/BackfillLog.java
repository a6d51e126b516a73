package dev.penstock.replicator.log;

import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.StreamTables;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** The part of a {@link ReplicatedLog} for backfills. Its futures complete as those of a {@link SourceLog} do. */
public interface BackfillLog {
    /** @param events decompresses them, after it has told their size to its argument */
    record Batch(long baseOffset, BatchHeader header, StreamTables tables, Function<IntConsumer, EventBatch> events) {
        public long endOffset() {
            return baseOffset + header.eventCount();
        }
    }

    /** Returns the stored offset after the last event that this node has applied. From any thread. */
    long endOffset();

    /** Returns the batch with a stored offset, or nothing if retention has deleted it. From any thread. */
    Optional<Batch> batchAt(long offset);

    /** Backfills of the source as applied on this node, by id, finished ones included. */
    List<BackfillState> backfills();

    /** One backfill; cheap, however many there are. */
    Optional<BackfillState> backfill(long id);

    /** Returns the only group that gets a backfill, if that is a copy which can replace all rows of a table without a key. */
    OptionalInt copyFor(BackfillState backfill);

    /** Interval at which a backfill that waits for its group calls {@link #rowsAllowed}. */
    long PACE_CHECK_NANOS = 50_000_000;

    /**
     * Returns how many rows the next chunk of a backfill may have, or 0 while it has to wait for its group. Once a chunk is allowed, it
     * stays so until it is stored. From any thread.
     */
    int rowsAllowed(BackfillState backfill);

    /**
     * Part of a backfill.
     *
     * @param number number of the chunk in the current state
     * @param cursor start of the next chunk
     * @param rows number of the table's rows in the chunk
     * @param last true if no row follows
     */
    record Chunk(long backfill, long number, byte[] cursor, long rows, long estimate, boolean last) {}

    /** Appends the rows and advances the backfill, atomically; in the order of calls with {@link SourceLog#append}. */
    CompletableFuture<SourceLog.AppendOutcome> append(Chunk chunk, EventBatch rows);

    /** Advances the backfill by a chunk without rows to store. */
    CompletableFuture<SourceLog.Outcome> advance(Chunk chunk);

    /** Marks the backfill as failed. */
    CompletableFuture<SourceLog.Outcome> failBackfill(long backfill, String reason);

    /** Returns whether a backfill is of documents, whose builder runs it. */
    boolean isOfDocuments(BackfillState backfill);
}
