package dev.penstock.broker.engine.planning;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets one thread of a node at a time work on large events. Decompressing, filtering and rendering an event of 16 MiB takes up to
 * ten times its size, for which the default heap has room once. Thread-safe.
 *
 * <p>A thread runs each task through this class. The task waits for the turn when it first comes to a large {@link LogBatch}, and
 * keeps it to its end, so it covers all that it makes of the events. A task that meets only ordinary batches takes no lock.
 *
 * <p>A lock under which a task reads events must be taken before that task reads any. Otherwise the task in turn can wait for the lock while
 * its owner waits for the turn.
 */
public final class LargeEventTurn {

    /** Twice what the replicator collects in a batch, so only a large event makes a batch larger. */
    public static final int LARGE_BYTES = 1 << 20;

    /**
     * Ends a deadlock: a waiting task holds a view, for which the installation of a snapshot waits, and for that waits the task in
     * turn if it opens another view. It is far more than all threads need for their turns.
     */
    private static final long MAX_WAIT_SECONDS = 20;

    /** Bound only while a task runs. As a parameter it would pass through every reader of the log. */
    private static final ThreadLocal<@Nullable Task> CURRENT = new ThreadLocal<>();

    /** Urgent tasks skip this line, so they wait for at most one task that is not urgent. */
    private final Semaphore line = new Semaphore(1, true);

    private final Semaphore turn = new Semaphore(1, true);

    /** @param admission is called when the task has got the turn, and may refuse it by throwing */
    public void run(Runnable admission, Runnable work) {
        run(new Task(List.of(line, turn), admission), work);
    }

    /** For a thread that all groups depend on. */
    public void runUrgent(Runnable work) {
        run(new Task(List.of(turn), () -> {}), work);
    }

    private static void run(Task task, Runnable work) {
        if (CURRENT.get() != null) {
            work.run();
            return;
        }
        CURRENT.set(task);
        try {
            work.run();
        } finally {
            CURRENT.set(null);
            task.needed.subList(0, task.held).forEach(Semaphore::release);
        }
    }

    /** Waits for the turn if this many bytes are large, unless this thread has it already or runs no task. */
    public static void awaitFor(long bytes) {
        Task task = bytes > LARGE_BYTES ? CURRENT.get() : null;
        if (task != null && task.held < task.needed.size()) {
            task.await();
        }
    }

    private static final class Task {
        private final List<Semaphore> needed;
        private final Runnable admission;
        private int held;

        Task(List<Semaphore> needed, Runnable admission) {
            this.needed = needed;
            this.admission = admission;
        }

        void await() {
            try {
                while (held < needed.size() && needed.get(held).tryAcquire(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                    held++;
                }
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
            if (held < needed.size()) {
                throw new Refused(
                        ErrorCode.OVERLOADED,
                        "the node reads one event above 1 MiB at a time, and others have taken " + MAX_WAIT_SECONDS
                                + " seconds; come again");
            }
            admission.run();
        }
    }
}
