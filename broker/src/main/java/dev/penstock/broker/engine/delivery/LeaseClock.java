package dev.penstock.broker.engine.delivery;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how old a grant is before its response leaves. The monotonic clock of a virtual machine stops while the
 * machine is paused, and leases expire on the other nodes meanwhile; its wall clock is corrected afterwards. So this
 * clock is the monotonic one, and also advances when the wall clock jumps forward against it. A wall clock that is set
 * forward makes grants look too old, and they are released; one that is set back changes nothing. Thread-safe.
 */
public final class LeaseClock implements LongSupplier {

    /** Tolerated difference of the clocks: corrections by NTP, and the time between reading them. */
    private static final long TOLERATED_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final LongSupplier nanoTime;
    private final InstantSource wallClock;
    private long wallAheadNanos;
    private long skippedNanos;

    public LeaseClock(LongSupplier nanoTime, InstantSource wallClock) {
        this.nanoTime = nanoTime;
        this.wallClock = wallClock;
        this.wallAheadNanos = wallNanos() - nanoTime.getAsLong();
    }

    @Override
    public synchronized long getAsLong() {
        long now = nanoTime.getAsLong();
        long jumped = wallNanos() - now - wallAheadNanos;
        if (Math.abs(jumped) > TOLERATED_NANOS) {
            wallAheadNanos += jumped;
            skippedNanos += Math.max(0, jumped);
        }
        return now + skippedNanos;
    }

    private long wallNanos() {
        Instant wall = wallClock.instant();
        return TimeUnit.SECONDS.toNanos(wall.getEpochSecond()) + wall.getNano();
    }
}
