package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.BackfillState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What the chunks of one snapshot share: their request, and the changes of the stream since. Replicator thread only, but for {@link #run}. */
final class TableRead {

    /** @param chunksPerRead as {@link RowReader#chunksPerRead} */
    record Result(List<ReadRows> chunks, int chunksPerRead) {}

    final BackfillState of;
    final RowReader.Request request;
    final TouchedKeys touched;

    /** Transactions that the stream delivered before it began to record changes. */
    final DeliveredXids before;

    /** Present if the table may be one without a key. */
    final Optional<KeylessRun> keyless;

    final long begunNanos;
    long readNanos;
    long storedRows;
    CompletableFuture<Result> result = new CompletableFuture<>();

    @Nullable
    CompletableFuture<Boolean> marked;

    TableRead(
            BackfillState of,
            RowReader.Request request,
            DeliveredXids before,
            Optional<KeylessRun> keyless,
            long begunNanos) {
        this.of = of;
        this.request = request;
        this.touched = new TouchedKeys(of.schema(), of.table());
        this.before = before;
        this.keyless = keyless;
        this.begunNanos = begunNanos;
    }

    /** Reads the rows, on the reading thread. */
    Result run(RowReader reader, NumberForms forms, EventLimit limit) throws SourceFault, BackfillRefused {
        List<ReadRows> chunks = keyless.isPresent()
                ? keyless.get().read(this, reader, forms, limit)
                : ReadRows.render(request, reader.read(request, before::areSeenBy), forms, limit);
        return new Result(chunks, reader.chunksPerRead());
    }

    /** Returns whether the next read may begin before these rows are stored. */
    boolean allowsReadAhead() {
        return of.rowsPerSecond() == 0 && !of.paced() && keyless.isEmpty();
    }

    /** The first read of a table is small. After it the table may be large, and so may its recorded changes. */
    int weight() {
        return of.chunks() == 0 ? 0 : Math.min(2, request.chunks());
    }
}
