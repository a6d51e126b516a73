package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.replicator.toast.HeldMessages.Held;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Re-selected rows that are not yet matched to their updates. Only the stream up to the transaction that wrote a row
 * tells that, so a row whose writer it has not reached counts as not found. One thread, one use.
 */
final class ReselectedRows {

    /** The longest time for which it keeps the thread from its other work. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long the stream may stand still before the rows are given up. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ReselectBatch batch;
    private final ValueRequest.Result result;
    private final KeyHistory history;

    private final Queue<Found> open = new ArrayDeque<>();
    private long movedNanos = System.nanoTime();
    private boolean hasMoved;
    private boolean hasAskedForFlush;

    ReselectedRows(ReselectBatch batch, ValueRequest.Result result, KeyHistory history) {
        this.batch = batch;
        this.result = result;
        this.history = history;
        result.rows().stream().filter(row -> !row.values().isEmpty()).forEach(open::add);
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
        while (!open.isEmpty() && isReached(open.element())) {
            open.remove();
        }
        return !open.isEmpty() && history.hasRoom();
    }

    private boolean isReached(Found row) {
        return history.hasCommitOf(row.writer()) || !result.walEnd().isAfter(history.reached());
    }

    /** Returns by place what the changes get of these rows. */
    Map<Long, ReselectBatch.Match> match() {
        return batch.match(result, this::isReached);
    }
}
