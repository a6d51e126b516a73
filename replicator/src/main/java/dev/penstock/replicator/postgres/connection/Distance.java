package dev.penstock.replicator.postgres.connection;

import java.util.concurrent.TimeUnit;

/** Tells how far away a server is. It goes by the quickest response, so that a busy machine does not look like a distant one. One thread. */
public final class Distance {

    private long quickestNanos = Long.MAX_VALUE;

    /** @param nanos the duration of a statement that gives the server next to no work */
    public void responded(long nanos) {
        quickestNanos = Math.min(quickestNanos, nanos);
    }

    /** Returns 0 before the first response. */
    public long roundTripMillis() {
        return quickestNanos == Long.MAX_VALUE ? 0 : TimeUnit.NANOSECONDS.toMillis(quickestNanos);
    }
}
