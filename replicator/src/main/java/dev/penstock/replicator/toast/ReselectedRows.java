package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.toast.HeldMessages.Held;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Re-selected rows that are not yet matched to their updates. Only the stream up to the transaction that wrote a row
 * tells that, so a row whose writer it has not reached counts as not found. One thread, one use.
 */
final class ReselectedRows {

    /** The longest time for which it keeps the thread from its other work. */
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** How long the stream may stand still before the rows are given up. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ReselectBatch lacking;
    private final ValueRequest.Result result;
    private final KeyHistory history;
    private final int mostKeys;
    private final Queue<Found> open = new ArrayDeque<>();
    private long movedNanos = System.nanoTime();
    private boolean hasMoved;
    private boolean hasAskedForFlush;

    /** @param mostKeys the limit of the history's size */
    ReselectedRows(ReselectBatch lacking, ValueRequest.Result result, KeyHistory history, int mostKeys) {
        this.lacking = lacking;
        this.result = result;
        this.history = history;
        this.mostKeys = mostKeys;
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

    private boolean pass(Held one) {
        hasMoved |= one.message() != null || one.lsn().isAfter(history.reached());
        history.pass(one);
        return wantsMore();
    }

    private boolean wantsMore() {
        while (!open.isEmpty() && isReached(open.element())) {
            open.remove();
        }
        return !open.isEmpty() && history.keys() < mostKeys;
    }

    private boolean isReached(Found row) {
        return history.hasCommitOf(row.writer()) || !result.walEnd().isAfter(history.reached());
    }

    /** Gives each change the row under its key if that is known to be its own, and otherwise nothing. */
    void assign(BiConsumer<RowChange, Found> to) {
        lacking.assign(
                result.rows().stream()
                        .map(row -> isReached(row) ? row : Found.NOTHING)
                        .toList(),
                history,
                to);
    }
}
