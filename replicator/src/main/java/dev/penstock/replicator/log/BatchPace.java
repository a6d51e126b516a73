package dev.penstock.replicator.log;

import java.util.concurrent.TimeUnit;

/**
 * The pace of small batches while transactions come faster than the log commits: one at a time, with a pause. Without it appends
 * keep the nodes busy, and a consumer is never back in time for a grant in the entry of an append:
 * docs/internals/decisions.md#grants-follow-the-append-that-they-are-for. One thread.
 */
final class BatchPace {

    /** A commit that takes longer holds the next batch back no further. */
    private static final long LONGEST_COMMIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long longestPauseNanos;
    private int transactions;
    /** The last batch had several transactions, and is being stored. */
    private boolean measuring;

    private long closedNanos;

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
        transactions = 0;
        closedNanos = nowNanos;
        gapNanos = measuring ? LONGEST_COMMIT_NANOS : 0;
    }

    /** All batches are stored. */
    void stored(long nowNanos) {
        if (measuring) {
            measuring = false;
            long commitNanos = nowNanos - closedNanos;
            // A response and the next request take about as long as a commit.
            gapNanos = commitNanos + Math.min(commitNanos, longestPauseNanos);
        }
    }

    /** Time until the next batch may close; 0 if it may now. */
    long restNanos(long nowNanos) {
        return gapNanos == 0 ? 0 : Math.max(0, gapNanos - (nowNanos - closedNanos));
    }
}
