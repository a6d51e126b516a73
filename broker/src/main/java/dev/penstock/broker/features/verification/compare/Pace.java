package dev.penstock.broker.features.verification.compare;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Keeps a comparison at its rate, and ends it on request. Any thread may call {@link #stop}. */
final class Pace {

    private static final int MAX_CHUNK_ROWS = 5_000;

    private final int rate;
    private final CountDownLatch stopped = new CountDownLatch(1);
    private long dueNanos = System.nanoTime();

    /** @param rate rows in a second, or 0 for no limit */
    Pace(int rate) {
        this.rate = rate;
    }

    int chunkRows() {
        return rate == 0 ? MAX_CHUNK_ROWS : Math.max(1, Math.min(MAX_CHUNK_ROWS, rate / 4));
    }

    /** Waits until these rows have had their time. */
    void took(long rows) {
        long now = System.nanoTime();
        long restNanos = rate == 0 ? 0 : Math.max(0, dueNanos - now + TimeUnit.SECONDS.toNanos(rows) / rate);
        dueNanos = now + restNanos;
        pause(TimeUnit.NANOSECONDS.toMillis(restNanos));
    }

    /** Throws {@link CancellationException} if the comparison is to end. */
    void pause(long millis) {
        try {
            if (!stopped.await(millis, TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new CancellationException();
    }

    /** Returns whether the future has completed within the time. */
    boolean await(CompletableFuture<?> future, long millis) {
        boolean isDone = future.handle((result, failure) -> true)
                .completeOnTimeout(false, millis, TimeUnit.MILLISECONDS)
                .join();
        pause(0);
        return isDone;
    }

    void stop() {
        stopped.countDown();
    }
}
