package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/**
 * What a connection knows of one unfinished backfill between its chunks. It decides when the backfill is done: its scan has reached the end of the
 * table, no row has come without an event meanwhile, and the {@link MovedRows} are sent. Replicator thread only.
 */
final class BackfillRun {
    private static final int CHUNKS_BETWEEN_LOOKUPS = 8;
    private static final int MOST_KEYS = 1_000;

    final TableName table;
    final SnapshotGate gate = new SnapshotGate();
    private final BackfillLog log;
    private MovedRows moved = new MovedRows();
    private Optional<String> terms = Optional.empty();
    private boolean knowsEarlierMoves;
    private boolean isAtEnd;
    private long lastLookupChunk;
    private int mostKeys = MOST_KEYS;
    private long progress;

    /** The lowest number of moved rows since the scan has ended. A row that keeps moving does not lower it. */
    private int fewestMoved;

    /** The changes that arrive from now on get this stored offset or a later one. */
    private long offset;

    BackfillRun(BackfillState of, BackfillLog log) {
        this.table = new TableName(of.schema(), of.table());
        this.log = log;
        this.progress = Checkpoint.progressOf(of);
        this.offset = log.endOffset();
    }

    /** After the end of the scan all other rows are sent, so the backfill ends although keys keep changing. */
    void keyChanged(byte[] from, byte[] to) {
        if (!isAtEnd || moved.has(from) || moved.has(to)) {
            moved.add(to, offset);
        }
    }

    /** Returns the next read, which is the given one or a lookup of moved rows in its place. */
    TableRead.Plan plan(BackfillState of, RowReader.Request scan) {
        if (scan.cursor().isEmpty() && !isAtEnd) {
            moved = new MovedRows();
            terms = Optional.empty();
            knowsEarlierMoves = true;
        }
        if (!knowsEarlierMoves) {
            Optional<Checkpoint.Basis> stored = Checkpoint.of(of).basis();
            terms = stored.map(Checkpoint.Basis::terms);
            return new TableRead.Plan(
                    scan, List.of(), () -> stored.map(basis -> MovedRows.since(basis.offset(), table, log)));
        }
        if (moved.isEmpty() || (!isAtEnd && of.chunks() - lastLookupChunk < CHUNKS_BETWEEN_LOOKUPS)) {
            return new TableRead.Plan(scan, List.of(), Optional::empty);
        }
        lastLookupChunk = of.chunks();
        List<MovedRows.Move> moves = moved.first(Math.min(mostKeys, scan.maxRows()));
        return new TableRead.Plan(
                scan.forKeys(moves.stream().map(MovedRows.Move::values).toList(), isAtEnd ? "" : scan.cursor()),
                moves,
                Optional::empty);
    }

    void read(TableRead.Result result) {
        result.earlierMoves().ifPresent(moved::addAll);
        knowsEarlierMoves = true;
    }

    /** Returns whether rows may be missing before the cursor, so that the backfill has to {@link #beginAgain}. */
    boolean isOutdated(String present) {
        return moved.isIncomplete() || !terms.orElse(present).equals(present);
    }

    BackfillLog.Chunk beginAgain(BackfillState of) {
        isAtEnd = false;
        progress = 0;
        return new BackfillLog.Chunk(of.id(), of.chunks(), new byte[0], 0, of.estimate(), false);
    }

    /** Notes that the events of a chunk are sent, and returns the progress that is stored with them. */
    BackfillLog.Chunk advance(ChunkWork work, ReadRows rows, List<ChangeEvent> sent, String present) {
        List<MovedRows.Move> lookedFor = work.read.plan.moves();
        moved.remove(sent, rows.complete() ? lookedFor : List.of());
        if (lookedFor.isEmpty()) {
            isAtEnd = rows.complete();
            boolean hasMoved = !rows.cursor().equals(Checkpoint.of(work.of).rows());
            progress = rows.isTruncate() ? 0 : progress + Math.max(rows.events().size(), hasMoved ? 1 : 0);
            fewestMoved = moved.size();
        } else {
            progress += Math.max(0, fewestMoved - moved.size());
            fewestMoved = Math.min(fewestMoved, moved.size());
            mostKeys = rows.complete() ? MOST_KEYS : rows.events().size();
        }
        terms = Optional.of(present);
        offset = log.endOffset();
        Checkpoint next = new Checkpoint(
                lookedFor.isEmpty() ? rows.cursor() : Checkpoint.of(work.of).rows(),
                Optional.of(new Checkpoint.Basis(present, moved.firstOffset().orElse(offset), progress)));
        return new BackfillLog.Chunk(
                work.of.id(),
                work.of.chunks(),
                next.bytes(),
                rows.isTruncate() ? 0 : rows.events().size(),
                rows.of().estimate(),
                isAtEnd && moved.isEmpty());
    }
}
