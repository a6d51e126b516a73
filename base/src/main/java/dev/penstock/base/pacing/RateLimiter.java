package dev.penstock.base.pacing;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps work at a number of units a second, such as rows or bytes. The size of a chunk of work is known only when it is done, so the caller
 * records it then, and waits before the next chunk. Times are those of a monotonic clock. Thread-safe.
 */
public final class RateLimiter {

    private static final long NO_WORK = Long.MIN_VALUE;

    /** The time at which the rate has caught up with the recorded work. */
    private final AtomicLong dueNanos;

    private volatile long perSecond;

    /** Makes a limiter that has no limit until it gets a rate. */
    public RateLimiter() {
        this(new AtomicLong(NO_WORK));
    }

    /** Makes a limiter that has no limit until it gets a rate, and that counts no time before its start towards any work. */
    public RateLimiter(long startNanos) {
        this(new AtomicLong(startNanos));
    }

    private RateLimiter(AtomicLong dueNanos) {
        this.dueNanos = dueNanos;
    }

    /**
     * Returns a limiter with a rate of its own that shares its time with this one, so each waits for the work of both.
     *
     * @param rate units in a second, or 0 for no limit
     */
    public RateLimiter withRate(long rate) {
        RateLimiter shared = new RateLimiter(dueNanos);
        shared.setRate(rate);
        return shared;
    }

    /**
     * Sets the rate of further work. Work that is recorded already keeps the time that it was given.
     *
     * @param rate units in a second, or 0 for no limit
     */
    public void setRate(long rate) {
        perSecond = rate;
    }

    /** Returns the size of a chunk, so that the work of a second is done in this many chunks. It is at least 1. */
    public int chunkSize(int chunksPerSecond) {
        long rate = perSecond;
        return rate == 0 ? Integer.MAX_VALUE : (int) Math.min(Integer.MAX_VALUE, Math.max(1, rate / chunksPerSecond));
    }

    /** Records work. Its time counts from {@code sinceNanos}, or from the end of the time of the earlier work if that is later. */
    public void record(long units, long sinceNanos) {
        reserve(costNanos(units), sinceNanos);
    }

    /** Records work that has just ended, and whose start is not known. Unused time counts towards this work, but not towards later work. */
    public void recordEnded(long units, long nowNanos) {
        long costNanos = costNanos(units);
        reserve(costNanos, nowNanos - costNanos);
    }

    /** Returns how long the next chunk has to wait, which is 0 if it may begin now. */
    public long waitNanos(long nowNanos) {
        long due = dueNanos.get();
        return perSecond == 0 || due == NO_WORK ? 0 : Math.max(0, due - nowNanos);
    }

    private long costNanos(long units) {
        long rate = perSecond;
        return rate == 0 ? 0 : TimeUnit.SECONDS.toNanos(units) / rate;
    }

    private void reserve(long costNanos, long sinceNanos) {
        if (costNanos > 0) {
            dueNanos.updateAndGet(due -> (due == NO_WORK || due - sinceNanos < 0 ? sinceNanos : due) + costNanos);
        }
    }
}
