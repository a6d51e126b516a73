package dev.penstock.broker.engine.delivery;

import java.util.concurrent.TimeUnit;

/**
 * The wait of a busy group's next round for the consumers that the last one has served: an entry costs far more than a
 * request in it. It ends when as many requests have come, and at the latest after a few times that round's commit:
 * docs/internals/decisions.md#one-round-of-grants-per-group. One thread at a time.
 */
final class Linger {
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final int MAX_COMMITS = 3;

    /** Requests for more messages cost more than an entry. If they waited for each other, cores would be idle. */
    private static final int SMALL_MESSAGES = 200;

    private int missing;
    private long untilNanos;

    /**
     * @param requests that the round has served; a single consumer has nobody to wait for
     * @param messages that it has granted
     */
    void begin(int requests, int messages, long commitNanos, long nowNanos) {
        missing = requests > 1 && messages <= requests * SMALL_MESSAGES && commitNanos > 0 ? requests : 0;
        untilNanos = nowNanos + Math.min(commitNanos * MAX_COMMITS, MAX_NANOS);
    }

    void requestCame() {
        missing = Math.max(0, missing - 1);
    }

    /** True if it has ended by this call. */
    boolean endIfDue(long nowNanos) {
        boolean isDue = isOn() && untilNanos - nowNanos <= 0;
        missing = isDue ? 0 : missing;
        return isDue;
    }

    boolean isOn() {
        return missing > 0;
    }

    long untilNanos() {
        return untilNanos;
    }
}
