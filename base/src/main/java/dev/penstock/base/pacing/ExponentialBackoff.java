package dev.penstock.base.pacing;

/**
 * A delay that is multiplied with each attempt, up to a maximum. The caller counts the attempts. Immutable.
 *
 * <p>The backoff of a group is not one of these. It is {@link dev.penstock.storage.model.Backoff}, because the state machine applies it, and
 * its results must never change.
 */
public record ExponentialBackoff(long initialMillis, double multiplier, long maxMillis) {

    public ExponentialBackoff {
        if (initialMillis < 1 || maxMillis < initialMillis || !(multiplier > 1)) {
            throw new IllegalArgumentException("expected a positive delay that grows up to its maximum, but got "
                    + initialMillis + " ms, multiplied by " + multiplier + " up to " + maxMillis + " ms");
        }
    }

    public static ExponentialBackoff doubling(long initialMillis, long maxMillis) {
        return new ExponentialBackoff(initialMillis, 2, maxMillis);
    }

    /** Returns the delay after this many attempts. It is the initial delay after the first one. */
    public long delayMillis(int attempts) {
        // A double does not overflow, and the cast turns one that is too large into Long.MAX_VALUE.
        return Math.min(maxMillis, (long) (initialMillis * Math.pow(multiplier, Math.max(1, attempts) - 1)));
    }

    /**
     * Returns between half of the delay and all of it, so that those who have failed together do not try again together.
     *
     * @param random a number from 0 to 1
     */
    public long jitteredDelayMillis(int attempts, double random) {
        return Math.round(delayMillis(attempts) * (1 + random) / 2);
    }
}
