package dev.penstock.broker.features.verification.compare;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps a comparison at its rate, and ends it on request. Any thread may call {@link #stop} and {@link #steps}. */
final class Pace {

    private static final int MAX_CHUNK_ROWS = 5_000;

    private final int rate;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final AtomicLong dueNanos;
    private final AtomicLong steps = new AtomicLong();

    /**
     * @param rate rows in a second, or 0 for no limit
     * @param dueNanos is the same for all that share the rate
     */
    Pace(int rate, AtomicLong dueNanos) {
        this.rate = rate;
        this.dueNanos = dueNanos;
    }

    int chunkRows() {
        return rate == 0 ? MAX_CHUNK_ROWS : Math.max(1, Math.min(MAX_CHUNK_ROWS, rate / 10));
    }

    /** Waits until these rows have had their time. */
    void took(long rows) {
        owe(rows);
        pause(rows == 0 || rate == 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(dueNanos.get() - System.nanoTime()));
    }

    /** Makes the next rows wait for these. */
    void owe(long rows) {
        if (rows > 0 && rate > 0) {
            long now = System.nanoTime();
            dueNanos.updateAndGet(due -> now + Math.max(0, due - now + TimeUnit.SECONDS.toNanos(rows) / rate));
        }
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
