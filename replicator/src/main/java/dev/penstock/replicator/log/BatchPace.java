package dev.penstock.replicator.log;

import java.util.concurrent.TimeUnit;

/**
 * The pace of small batches while transactions follow each other closely: one at a time, with a pause. Without it appends
 * keep the nodes busy, and a consumer is never back in time for a grant in the entry of an append:
 * docs/internals/decisions.md#grants-follow-the-append-that-they-are-for. One thread.
 */
final class BatchPace {

    /** Neither a commit nor the groups hold the next batch back for longer. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Nothing wakes the source when a group returns. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final long longestPauseNanos;
    private int transactions;
    /** The last batch had several transactions, and is being stored. */
    private boolean measuring;

    private boolean hadRows;
    private boolean expectsGroups;
    private long closedNanos;
    private long earlierCommitNanos = Long.MAX_VALUE;

    /** From {@code closedNanos} until the next batch may close. */
    private long gapNanos;

    BatchPace(long longestPauseNanos) {
        this.longestPauseNanos = longestPauseNanos;
    }

    void transactionEnded() {
        transactions++;
    }

    void closed(long nowNanos) {
        measuring = transactions > 1;
        hadRows = transactions > 0;
        transactions = 0;
        closedNanos = nowNanos;
        gapNanos = measuring ? LONGEST_WAIT_NANOS : 0;
    }

    /** All batches are stored. */
    void stored(long nowNanos) {
        if (measuring) {
            measuring = false;
            long commitNanos = nowNanos - closedNanos;
            // A response and the next request take about as long as a commit, but not as one that has met a stall.
            gapNanos = commitNanos + Math.min(Math.min(commitNanos, earlierCommitNanos), longestPauseNanos);
            earlierCommitNanos = commitNanos;
        }
    }

    void expectGroups(boolean any) {
        expectsGroups = any;
    }

    /** Time until it is worth asking again whether the next batch may close; 0 if it may now. */
    long restNanos(long nowNanos) {
        if (hadRows && expectsGroups && !measuring && nowNanos - closedNanos < LONGEST_WAIT_NANOS) {
            return POLL_NANOS;
        }
        return gapNanos == 0 ? 0 : Math.max(0, gapNanos - (nowNanos - closedNanos));
    }
}
