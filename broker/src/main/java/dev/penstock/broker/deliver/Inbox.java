package dev.penstock.broker.deliver;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Tasks for one thread, in order. Any thread adds, and decides whether to wake it: that costs more than most tasks. */
final class Inbox {
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Thread waiting;

    void add(Runnable task) {
        addWithoutWaking(task);
        wake();
    }

    void addWithoutWaking(Runnable task) {
        tasks.add(task);
    }

    void wake() {
        LockSupport.unpark(waiting);
    }

    /** Returns at once if there is a task; may return early. */
    void await(long nanos) {
        waiting = Thread.currentThread();
        if (tasks.isEmpty()) {
            LockSupport.parkNanos(this, nanos);
        }
        waiting = null;
    }

    /** Runs tasks until there is none. */
    void runAll() {
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
            task.run();
        }
    }
}
