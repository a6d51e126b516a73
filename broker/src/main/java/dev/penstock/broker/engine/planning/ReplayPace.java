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
    private static final double SLACK_MILLIS = 5;

    private static final double SLACK_FACTOR = 1.25;

    /** The messages of one response take the same time, so a mean needs several responses. */
    private static final int TRIPS_PER_ADJUSTMENT = 5;

    /** The time without waiting is a mean too. The lowest time would make every busy machine look like a queue. */
    private static final int TRIPS_PER_PROBE = 20;

    /** After this many adjustments that time is measured again, because handlers change and a new leader is slow at first. */
    private static final int ADJUSTMENTS_PER_PROBE = 25;

    /** A lease that is older than this, and far older than the usual ones, is of a message that has failed without a word. */
    private static final long MIN_STALE_MILLIS = 2_000;

    private double allowance = FIRST_ALLOWANCE;

    /** This many of the next samples are of grants from before the probe. */
    private int earlier = FIRST_ALLOWANCE;

    private boolean isProbing = true;
    private double baseMillis;
    private long lastMeanMillis;
    private long adjustments;
    private boolean wasUsedUp;
    private long sumMillis;
    private int samples;

    /** A probe has one message out. With more it would measure the queue of the last probe's allowance, and the time would creep up. */
    int allowance() {
        return isProbing && (earlier == 0 || adjustments > 0) ? 1 : (int) allowance;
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
        if (earlier > 0) {
            earlier--;
            return;
        }
        sumMillis += millis;
        if (++samples >= (isProbing ? TRIPS_PER_PROBE : TRIPS_PER_ADJUSTMENT) * allowance()) {
            adjust((double) sumMillis / samples);
            sumMillis = 0;
            samples = 0;
            wasUsedUp = false;
        }
    }

    private void adjust(double meanMillis) {
        lastMeanMillis = (long) meanMillis;
        if (isProbing) {
            baseMillis = meanMillis;
            allowance = adjustments++ == 0 ? 1 : allowance;
            isProbing = false;
            return;
        }
        if (++adjustments % ADJUSTMENTS_PER_PROBE == 0) {
            earlier = allowance();
            isProbing = true;
            return;
        }
        double factor = (SLACK_FACTOR * baseMillis + SLACK_MILLIS) / Math.max(1, meanMillis);
        double next =
                factor < 1 ? allowance() * Math.max(0.5, factor) : allowance * Math.min(factor, wasUsedUp ? 2 : 1);
        allowance = Math.clamp(next, 1, MAX_ALLOWANCE);
    }
}
