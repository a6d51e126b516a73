package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.storage.model.BackfillState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the chunks of one snapshot share: their request, and the changes of the stream since. Replicator thread only, but for {@link #fetch}. */
final class TableRead {

    /**
     * @param moves those whose keys the request has
     * @param earlierMoves searches the log, if the backfill comes from another connection
     */
    record Plan(RowReader.Request request, List<MovedRows.Move> moves, Supplier<Optional<MovedRows>> earlierMoves) {}

    /** @param chunksPerRead as {@link RowReader#chunksPerRead} */
    record Result(List<ReadRows> chunks, int chunksPerRead, Optional<MovedRows> earlierMoves) {}

    final BackfillState of;
    final BackfillRun run;
    final Plan plan;
    final RowReader.Request request;
    final TouchedKeys touched = new TouchedKeys();
    final SnapshotGate.Check check;

    /** The number of the stream's newest table version before the read. */
    final int lastVersion;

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
            BackfillRun run,
            RowReader.Request scan,
            int lastVersion,
            Optional<KeylessRun> keyless,
            long begunNanos) {
        this.of = of;
        this.run = run;
        this.plan = run.plan(of, scan);
        this.request = plan.request;
        this.check = run.gate.nextRead();
        this.lastVersion = lastVersion;
        this.keyless = keyless;
        this.begunNanos = begunNanos;
    }

    /** Reads the rows, on the reading thread. */
    Result fetch(RowReader reader, NumberForms forms, EventLimit limit) throws SourceFault, BackfillRefused {
        List<ReadRows> chunks = keyless.isPresent()
                ? keyless.get().read(this, reader, forms, limit)
                : ReadRows.render(request, reader.read(request, check), forms, limit);
        return new Result(chunks, reader.chunksPerRead(), plan.earlierMoves.get());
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
