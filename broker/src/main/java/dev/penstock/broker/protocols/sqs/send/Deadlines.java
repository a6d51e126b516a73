package dev.penstock.broker.protocols.sqs.send;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Ends waits that take too long. The timer of {@link CompletableFuture#orTimeout} wakes on JDK 25 whenever a wait begins
 * or ends; this one only for a deadline before all others. Thread-safe; its thread ends when it is not needed.
 */
final class Deadlines {
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "penstock-send-deadlines");
        thread.setDaemon(true);
        return thread;
    });

    Deadlines() {
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(30, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
    }

    /** Runs {@code late} after the time, unless the future has ended. */
    void unlessDone(CompletableFuture<?> future, long nanos, Runnable late) {
        Future<?> due = timer.schedule(late, nanos, TimeUnit.NANOSECONDS);
        CompletableFuture<?> unused = future.whenComplete((value, failure) -> due.cancel(false));
    }
}
