package dev.penstock.broker.engine.delivery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A receive that has no response yet. Its client cancels the response when it goes away. */
record PendingReceive(ReceiveRequest request, long arrivedNanos, CompletableFuture<ReceiveResult> response) {

    /** A receive may wait this much longer than it asked for while its group may still find messages. */
    private static final long MAX_OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** It may wait this much longer for dead letters, which is less than the 2 seconds that the router allows. */
    static final long DEAD_LETTERS_MILLIS = 1_500;

    /** Returns when the receive is refused because exhausted messages are still not stored as dead letters. */
    long deadLettersDeadlineNanos() {
        return deadlineNanos(true) + TimeUnit.MILLISECONDS.toNanos(DEAD_LETTERS_MILLIS);
    }

    /** Returns when the receive gets an empty response. */
    long deadlineNanos(boolean foundNothing) {
        long waitNanos = TimeUnit.MILLISECONDS.toNanos(request.waitMillis());
        return arrivedNanos + waitNanos + (foundNothing ? 0 : MAX_OVERDUE_NANOS);
    }

    boolean isOver(long nowNanos, boolean foundNothing) {
        return nowNanos - deadlineNanos(foundNothing) >= 0;
    }
}
