package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.BackfillState;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Chunk under way: its request, the changes of the stream since, and its progress. Replicator thread only. */
final class ChunkWork {
    final BackfillState of;
    final RowReader.Request request;
    final TouchedKeys touched;
    /** Transactions that the stream delivered before it began to record changes. */
    final DeliveredXids before;

    final long begunNanos;
    long readNanos;
    /** Present if the table may be one without a key. */
    Optional<KeylessRun> keyless = Optional.empty();

    private final String nonce = UUID.randomUUID().toString();
    CompletableFuture<ReadRows> rows = new CompletableFuture<>();

    @Nullable
    CompletableFuture<Boolean> marked;

    @Nullable
    CompletableFuture<?> stored;

    /** Where the next chunk begins, once that is known and the next one may be read before this one is stored. */
    Optional<BackfillState> next = Optional.empty();

    /** Whether its rows are proposed as a batch. The log refuses any later batch unless it has stored that one. */
    boolean isAppended;

    ChunkWork(BackfillState of, RowReader.Request request, DeliveredXids before, long begunNanos) {
        this.of = of;
        this.request = request;
        this.touched = new TouchedKeys(of.schema(), of.table());
        this.before = before;
        this.begunNanos = begunNanos;
    }

    /** Content of the message that marks the chunk's place in the stream. */
    String marker() {
        return of.id() + ":" + of.chunks() + ":" + nonce;
    }

    /** True for chunks behind the first one: the table may be large, and so may its recorded changes. */
    boolean isLater() {
        return of.chunks() > 0;
    }

    /** Lets the next chunk begin after these rows, unless the backfill has a rate, is paced, or may be that of a table without a key. */
    void continueAfter(ReadRows read) {
        if (!read.complete() && of.rowsPerSecond() == 0 && !of.paced() && keyless.isEmpty()) {
            next = Optional.of(of.afterChunk(chunk(read).cursor()));
        }
    }

    boolean beginsAt(BackfillState state) {
        return state.id() == of.id() && state.chunks() == of.chunks() && Arrays.equals(state.cursor(), of.cursor());
    }

    /** Reads the rows, on the reading thread. */
    ReadRows read(RowReader reader, NumberForms forms, EventLimit limit) throws SourceFault, BackfillRefused {
        return keyless.isPresent()
                ? keyless.get().read(this, reader, forms, limit)
                : ReadRows.render(request, reader.read(request, before::areSeenBy), forms, limit);
    }

    TouchedKeys.Evaluated evaluate(ReadRows read) {
        return runOf(read).map(run -> run.evaluate(read)).orElseGet(() -> touched.evaluate(read));
    }

    /** Returns the only group that gets the rows, or 0. */
    int groupId(ReadRows read) {
        return runOf(read).map(run -> run.groupId).orElse(of.groupId());
    }

    private Optional<KeylessRun> runOf(ReadRows read) {
        return keyless.filter(run -> read.of().keyColumns().isEmpty());
    }

    ReplicatedLog.Chunk chunk(ReadRows read) {
        return new ReplicatedLog.Chunk(
                of.id(),
                of.chunks(),
                read.cursor().getBytes(StandardCharsets.UTF_8),
                read.isTruncate() ? 0 : read.events().size(),
                read.of().estimate(),
                read.complete());
    }
}
