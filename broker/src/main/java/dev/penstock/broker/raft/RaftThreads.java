package dev.penstock.broker.raft;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads that a {@link RaftNode} has beside those of Ratis and the proposer. Thread-safe. */
final class RaftThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftThreads.class);

    private final ScheduledThreadPoolExecutor events =
            new ScheduledThreadPoolExecutor(1, task -> daemon(task, "penstock-raft-events"));
    private final ExecutorService checkpoints =
            Executors.newSingleThreadExecutor(task -> daemon(task, "penstock-checkpoint"));

    /** A thread that is not started yet. */
    static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /** An error of the JVM passes, and so ends this node while it applies an entry: what a listener missed would stay wrong. */
    static void guarded(Runnable listener) {
        try {
            listener.run();
        } catch (RuntimeException e) {
            LOG.error("A listener of the Raft adapter failed", e);
        }
    }

    /** Runs the task on the events thread, unless this node has stopped. */
    void onEvents(Runnable task) {
        if (!events.isShutdown()) {
            events.execute(() -> guarded(task));
        }
    }

    /** Runs the task on the events thread after a delay, unless this node has stopped by then. */
    void onEventsAfter(long millis, Runnable task) {
        if (!events.isShutdown()) {
            var unused = events.schedule(task, millis, TimeUnit.MILLISECONDS);
        }
    }

    ExecutorService checkpoints() {
        return checkpoints;
    }

    @Override
    public void close() {
        // Also drops the next round of the watch, which would find the directory gone.
        events.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        events.shutdown();
        checkpoints.shutdown();
    }
}
