package dev.penstock.client;

/** A delay that doubles with each attempt, up to a maximum. The client has its own, because it depends on no other module. Immutable. */
record ExponentialBackoff(long initialMillis, long maxMillis) {

    /** Returns the delay after this many attempts. It is the initial delay after the first one. */
    long delayMillis(int attempts) {
        // A double does not overflow, and the cast turns one that is too large into Long.MAX_VALUE.
        return Math.min(maxMillis, (long) (initialMillis * Math.pow(2, Math.max(1, attempts) - 1)));
    }

    /**
     * Returns between nothing and all of the delay, so that clients that have failed together do not try again together.
     *
     * @param random a number from 0 to 1
     */
    long jitteredDelayMillis(int attempts, double random) {
        return (long) (random * delayMillis(attempts));
    }
}
