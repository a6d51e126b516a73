package dev.penstock.broker.events;

import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The budget for responses that clients, or the node that forwarded for one, have not read yet. Thread-safe.
 *
 * <p>Check it right before reading events for a response: a burst of requests passes any check at its arrival, when
 * nothing is allocated yet. So memory stays below the limit plus one response for each reader thread.
 */
public final class ResponseMemory {

    /** Event bytes in one response; one event always fits. */
    public static final long MAX_EVENT_BYTES = 4L << 20;

    private final long maxBytes;
    private final Runnable refusal;
    private final AtomicLong bytes = new AtomicLong();

    /** @param refusal called for each response that exceeds the budget */
    public ResponseMemory(long maxBytes, Runnable refusal) {
        this.maxBytes = maxBytes;
        this.refusal = refusal;
    }

    /** A quarter of the heap: received bodies may take a third, the cache of batches an eighth. */
    public static long ofHeap() {
        return Runtime.getRuntime().maxMemory() / 4;
    }

    /** Throws {@link Refused} while clients have not taken what they asked for. */
    public void check() {
        if (bytes.get() > maxBytes) {
            refusal.run();
            throw new Refused(
                    ErrorCode.OVERLOADED, "too many bytes of answers wait to be taken by clients; come again");
        }
    }

    /** @param more negative when they are taken, or never will be */
    public void add(long more) {
        bytes.addAndGet(more);
    }

    /** Hands a response over to another thread. It is counted here until that thread runs. */
    public void handOver(long responseBytes, Executor to, Runnable task) {
        add(responseBytes);
        try {
            to.execute(() -> {
                add(-responseBytes);
                task.run();
            });
        } catch (RejectedExecutionException e) {
            add(-responseBytes);
            throw e;
        }
    }

    public long maxBytes() {
        return maxBytes;
    }

    public long bytes() {
        return bytes.get();
    }
}
