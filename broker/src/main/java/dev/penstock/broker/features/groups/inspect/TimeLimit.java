package dev.penstock.broker.features.groups.inspect;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The time that one inspection may take on a reader thread, from its creation on. Immutable. */
final class TimeLimit {

    /** Leaves time to write the response within a second. */
    private static final long MAX_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    private final LongSupplier nanoTime;
    private final long startNanos;

    TimeLimit(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    boolean isOver() {
        return nanoTime.getAsLong() - startNanos >= MAX_NANOS;
    }

    boolean isHalfOver() {
        return nanoTime.getAsLong() - startNanos >= MAX_NANOS / 2;
    }
}
