package dev.penstock.broker.features.streams.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Time until readers who have all events of a stream look again, together, so that one read serves them. The more there are, the
 * longer it is: each look costs every one of them a write. Thread-safe.
 */
final class GatherInterval {
    private static final int MIN_MILLIS = 20;
    private static final int MAX_MILLIS = 250;
    private static final int READERS_PER_MILLI = 4;

    private CompletableFuture<Boolean> end = CompletableFuture.completedFuture(true);
    private int waiting;

    /** Completes at the end of the present interval. */
    synchronized CompletableFuture<Boolean> end() {
        if (end.isDone()) {
            end = new CompletableFuture<Boolean>().completeOnTimeout(true, millis(waiting), TimeUnit.MILLISECONDS);
            waiting = 0;
        }
        waiting++;
        return end;
    }

    static int millis(int readers) {
        return Math.min(MAX_MILLIS, MIN_MILLIS + readers / READERS_PER_MILLI);
    }
}
