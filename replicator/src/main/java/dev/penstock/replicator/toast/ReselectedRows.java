package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.replicator.toast.HeldMessages.Held;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Re-selected rows that are not yet matched to their updates. Only the stream up to the transaction that wrote a row
 * tells that, so a row whose writer it has not reached counts as not found. For a row that is gone, or whose values are null by now, the stream
 * tells which later change is the cause. One thread, one use.
 */
final class ReselectedRows {

    /** The longest time for which it keeps the thread from its other work. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long the stream may stand still before the rows are given up. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** @param last the last change that has asked for the row */
    private record Open(Found row, LackingChange last) {}

    private final ToastTable table;
    private final ReselectBatch batch;
    private final ValueRequest.Result result;
    private final KeyHistory history;

    private final Queue<Open> open = new ArrayDeque<>();
    private long movedNanos = System.nanoTime();
    private boolean hasMoved;
    private boolean hasAskedForFlush;

    ReselectedRows(ToastTable table, ReselectBatch batch, ValueRequest.Result result, KeyHistory history) {
        this.table = table;
        this.batch = batch;
        this.result = result;
        this.history = history;
        List<LackingChange> lastChanges = batch.lastChanges();
        for (int i = 0; i < result.rows().size(); i++) {
            Found row = result.rows().get(i);
            boolean isTooLarge = row.values().isEmpty() && row.readBytes() > 0;
            if (!isTooLarge) {
                open.add(new Open(row, lastChanges.get(i)));
            }
        }
    }

    /** Looks further ahead, and returns whether another call can tell more. */
    boolean lookAhead(ReadAhead ahead, SourceSession session) throws SourceFault {
        hasMoved = false;
        if (!wantsMore() || !ahead.show(history.nextPlace(), this::pass, STEP_NANOS)) {
            return false;
        }
        if (hasMoved) {
            movedNanos = System.nanoTime();
            return true;
        }
        if (!hasAskedForFlush) {
            hasAskedForFlush = true;
            session.requestFlush();
        }
        ahead.ping();
        return System.nanoTime() - movedNanos < PATIENCE_NANOS;
    }

    private boolean pass(Held one) throws SourceFault {
        hasMoved |= one.message() != null || one.lsn().isAfter(history.reached());
        history.pass(one);
        return wantsMore();
    }

    private boolean wantsMore() {
        while (!open.isEmpty() && isSettled(open.element())) {
            open.remove();
        }
        return !open.isEmpty() && history.hasRoom();
    }

    /** A row that is gone has no writer, so this saves reading on to the end of the WAL once the change that removed it has arrived. */
    private boolean isSettled(Open one) {
        return isReached(one.row)
                || (one.row.values().isEmpty()
                        && history.unendedOf(table, one.last).isEmpty());
    }

    private boolean isReached(Found row) {
        return history.hasCommitOf(row.writer()) || !result.walEnd().isAfter(history.reached());
    }

    /** Returns by place what the changes get of these rows. */
    Map<Long, ReselectBatch.Match> match() {
        return batch.match(result, this::isReached);
    }
}
