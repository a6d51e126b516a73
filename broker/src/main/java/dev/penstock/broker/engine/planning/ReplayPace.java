package dev.penstock.broker.engine.planning;

/**
 * Decides how many replayed messages a group may have under lease: docs/internals/decisions.md#a-replay-takes-only-spare-capacity. The leader
 * cannot see the queues of consumers, but a message that waits in one takes longer from its grant to its acknowledgement. One thread.
 */
final class ReplayPace {

    /** A small replay comes in one response. */
    private static final int FIRST_ALLOWANCE = 10;

    /** This is the size of the largest receive. */
    private static final int MAX_ALLOWANCE = 1_000;

    /** A message may take this much longer than one that does not wait. The factor covers handlers whose times vary. */
    private static final double SLACK_MILLIS = 8;

    private static final double SLACK_FACTOR = 1.25;
    private static final int MIN_SAMPLES = 4;

    /** After this many adjustments the time without waiting is measured again, because handlers can become slower. */
    private static final int ADJUSTMENTS_PER_PROBE = 100;

    /** A lease that is older than this, and far older than the usual ones, is of a message that has failed without a word. */
    private static final long MIN_STALE_MILLIS = 2_000;

    private double allowance = FIRST_ALLOWANCE;
    private double baseMillis = Double.POSITIVE_INFINITY;
    private long lastMeanMillis;
    private long adjustments;
    private boolean wasUsedUp;
    private long sumMillis;
    private int samples;

    int allowance() {
        return (int) allowance;
    }

    long staleMillis() {
        return Math.max(MIN_STALE_MILLIS, 4 * lastMeanMillis);
    }

    /** Notes that the allowance has kept a message back. Otherwise nothing shows that a larger one would be safe. */
    void usedUp() {
        wasUsedUp = true;
    }

    /** Notes the time from the grant of a message until it was settled. */
    void settledAfter(long millis) {
        sumMillis += millis;
        if (++samples >= Math.max(MIN_SAMPLES, allowance)) {
            adjust((double) sumMillis / samples);
            sumMillis = 0;
            samples = 0;
            wasUsedUp = false;
        }
    }

    private void adjust(double meanMillis) {
        lastMeanMillis = (long) meanMillis;
        if (adjustments++ % ADJUSTMENTS_PER_PROBE == 0) {
            allowance = adjustments == 1 ? 1 : Math.max(1, allowance / 4);
            baseMillis = Double.POSITIVE_INFINITY;
            return;
        }
        baseMillis = Math.min(baseMillis, meanMillis);
        double factor = (SLACK_FACTOR * baseMillis + SLACK_MILLIS) / Math.max(1, meanMillis);
        allowance = Math.clamp(
                (factor < 1 ? allowance() : allowance) * Math.clamp(factor, 0.5, wasUsedUp ? 2 : 1), 1, MAX_ALLOWANCE);
    }
}
