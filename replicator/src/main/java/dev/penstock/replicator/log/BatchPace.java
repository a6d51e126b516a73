package dev.penstock.replicator.log;

/**
 * The pause between small batches while transactions come faster than the log commits. Without it appends follow each other
 * at once and keep the nodes busy, and a consumer is never back in time for a grant right behind an append:
 * docs/decisions.md#grants-follow-the-append-that-they-are-for. One thread.
 */
final class BatchPace {

    /** Length of the pause, in commits: the time of a response, and of the consumer's next request. */
    private static final int COMMITS = 2;

    private int transactions;
    /** The last batch had several transactions, and is being stored. */
    private boolean measuring;

    private long closedNanos;
    private long pauseNanos;

    void transactionEnded() {
        transactions++;
    }

    void closed(long nowNanos) {
        measuring = transactions > 1;
        transactions = 0;
        closedNanos = nowNanos;
        pauseNanos = 0;
    }

    /** All batches are stored. */
    void stored(long nowNanos) {
        if (measuring) {
            measuring = false;
            pauseNanos = (1 + COMMITS) * (nowNanos - closedNanos);
        }
    }

    /** Time until the next batch may close; 0 if it may now. */
    long restNanos(long nowNanos) {
        return pauseNanos == 0 ? 0 : Math.max(0, pauseNanos - (nowNanos - closedNanos));
    }
}
