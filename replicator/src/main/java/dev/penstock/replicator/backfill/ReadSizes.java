package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.RowReader;
import dev.penstock.storage.model.BackfillState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides how many rows each backfill reads at once, and for how many chunks. Pure; one thread. */
final class ReadSizes {

    private record Size(int rowsPerChunk, int chunks) {}

    private static final Size FIRST = new Size(200, 1);

    /** Limit of the rows of one read, because a small row takes far more memory than its text. */
    private static final int MOST_ROWS = 50_000;

    private final Map<Long, Size> byBackfill = new HashMap<>();

    RowReader.Request request(BackfillState of, int allowedRows) {
        Size size = byBackfill.getOrDefault(of.id(), FIRST);
        int chunks = of.paced()
                ? 1
                : Math.max(1, Math.min(size.chunks, Math.min(MOST_ROWS, allowedRows) / size.rowsPerChunk));
        return new RowReader.Request(
                of.schema(),
                of.table(),
                of.where(),
                Checkpoint.of(of).rows(),
                Math.min(allowedRows, chunks * size.rowsPerChunk),
                chunks,
                List.of());
    }

    void adapt(BackfillState of, TableRead.Result read) {
        long rows =
                read.chunks().stream().mapToLong(chunk -> chunk.events().size()).sum();
        long bytes = read.chunks().stream().mapToLong(ReadRows::bytes).sum();
        // A little less than fits: rows beyond the last chunk are read in vain.
        long fit = rows == 0
                ? byBackfill.getOrDefault(of.id(), FIRST).rowsPerChunk
                : ReadRows.MAX_BYTES * 99L / 100 * rows / Math.max(1, bytes);
        byBackfill.put(
                of.id(),
                fit == 0 ? new Size(1, 1) : new Size((int) Math.min(ReadRows.MOST_ROWS, fit), read.chunksPerRead()));
    }

    /** Rows have to be read again. A short read is less likely to fail, or to be overtaken by changes. */
    void shrink(BackfillState of) {
        byBackfill.computeIfPresent(of.id(), (id, size) -> new Size(size.rowsPerChunk, 1));
    }

    void keepOnly(Collection<Long> running) {
        byBackfill.keySet().retainAll(running);
    }
}
