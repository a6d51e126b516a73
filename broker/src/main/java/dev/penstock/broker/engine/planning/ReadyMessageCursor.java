package dev.penstock.broker.engine.planning;

/**
 * Position in an ordered group's ready messages. More of them may be blocked than one plan reads, and must not hide
 * free ones behind them: the next plan continues where this one ended. One thread.
 */
final class ReadyMessageCursor {

    private long from;
    private long since;

    /** The offset at which the next plan starts. */
    long from() {
        return from;
    }

    /** A plan ended before it had read all, though it had capacity left. */
    void endedAt(long offset, long appliedIndex) {
        if (from == 0) {
            since = appliedIndex;
        }
        from = offset;
    }

    /** All was seen; true if what earlier plans saw may have changed since. */
    boolean isStale(long appliedIndex) {
        boolean stale = from > 0 && appliedIndex > since;
        from = 0;
        return stale;
    }

    /** From the first one on again. */
    void restart() {
        from = 0;
    }
}
