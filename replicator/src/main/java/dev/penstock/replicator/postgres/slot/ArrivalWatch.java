package dev.penstock.replicator.postgres.slot;

import dev.penstock.replicator.postgres.connection.PendingFrame;
import java.io.IOException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the next message of a quiet stream on a thread of its own, in a blocking read, so that the replicator's
 * thread can sleep. Only this thread reads from the connection in that time; the other one may write. The thread ends
 * soon after the connection is closed.
 */
final class ArrivalWatch {

    private static final long THREAD_KEPT_MILLIS = 1_000;

    private final PendingFrame pending;
    private final ThreadPoolExecutor thread;
    private volatile boolean waiting;
    private volatile @Nullable IOException failure;

    ArrivalWatch(PendingFrame pending, String slot) {
        this.pending = pending;
        this.thread = new ThreadPoolExecutor(
                0, 1, THREAD_KEPT_MILLIS, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), task -> {
                    Thread made = new Thread(task, "penstock-slot-" + slot);
                    made.setDaemon(true);
                    return made;
                });
    }

    /** True until a message has arrived or the connection has ended: no other thread may read. */
    boolean isWaiting() throws IOException {
        if (waiting) {
            return true;
        }
        IOException ended = failure;
        if (ended != null) {
            throw ended;
        }
        return false;
    }

    void start(Runnable arrived) {
        if (waiting) {
            return;
        }
        waiting = true;
        thread.execute(() -> {
            try {
                pending.awaitBegin();
            } catch (IOException e) {
                failure = e;
            } catch (RuntimeException | VirtualMachineError e) {
                failure = new IOException("waiting for the slot's next message failed: " + e, e);
            }
            waiting = false;
            arrived.run();
        });
    }
}
