package dev.penstock.replicator.watch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Those who wait for a look at the publication that begins after they asked. All who ask before a query begins share it.
 * {@link #add} is for any thread, the rest for the source's.
 */
public final class CoverageRequests {
    private final AtomicReference<@Nullable CompletableFuture<Void>> waiting = new AtomicReference<>();
    private @Nullable CompletableFuture<Void> served;

    public CompletableFuture<Void> add() {
        CompletableFuture<Void> own = new CompletableFuture<>();
        CompletableFuture<Void> shared = waiting.compareAndExchange(null, own);
        return (shared == null ? own : shared).copy();
    }

    boolean areWaiting() {
        return waiting.get() != null;
    }

    /** A query begins, which serves those who wait at this moment. */
    void begin() {
        served = waiting.getAndSet(null);
    }

    boolean areServed() {
        return served != null;
    }

    /** The query has run out of time, so those whom it was to serve wait for the next one. */
    void postpone() {
        CompletableFuture<Void> unserved = served;
        served = null;
        if (unserved != null) {
            CompletableFuture<?> unused = add().thenAccept(unserved::complete);
        }
    }

    /** The query has ended, and the source's status has its result if there is one. */
    void end() {
        if (served != null) {
            served.complete(null);
            served = null;
        }
    }
}
