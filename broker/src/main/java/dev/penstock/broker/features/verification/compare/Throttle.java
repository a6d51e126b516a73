package dev.penstock.broker.features.verification.compare;

import dev.penstock.base.pacing.RateLimiter;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps a comparison at its rate, and ends it on request. Any thread may call {@link #stop} and {@link #steps}. */
final class Throttle {

    private static final int MAX_CHUNK_ROWS = 5_000;
    private static final int CHUNKS_PER_SECOND = 10;

    private final RateLimiter limiter;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicLong steps = new AtomicLong();

    /** @param limiter counts rows */
    Throttle(RateLimiter limiter) {
        this.limiter = limiter;
    }

    int chunkRows() {
        return Math.min(MAX_CHUNK_ROWS, limiter.chunkSize(CHUNKS_PER_SECOND));
    }

    /** Waits until these rows have had their time. */
    void acquire(long rows) {
        record(rows);
        pause(rows == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(limiter.waitNanos(System.nanoTime())));
    }

    /** Makes the next rows wait for these. */
    void record(long rows) {
        limiter.recordEnded(rows, System.nanoTime());
    }

    /** Throws {@link CancellationException} if the comparison is to end. */
    void pause(long millis) {
        steps.incrementAndGet();
        try {
            if (!stopped.await(millis, TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new CancellationException();
    }

    long steps() {
        return steps.get();
    }

    void stop() {
        stopped.countDown();
    }
}
