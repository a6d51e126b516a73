package dev.penstock.replicator.watch;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceProbe.CommitsEnd;
import dev.penstock.storage.model.Lsn;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Tells when the log has everything that the database had committed at some moment. Thread-safe. */
public final class CommitWatch {

    private final SourceProbe probe;
    private final Executor asking;
    private final Runnable wake;
    private final AtomicReference<@Nullable CompletableFuture<CommitsEnd>> nextQuery = new AtomicReference<>();
    private final AtomicBoolean awaited = new AtomicBoolean();
    private volatile Lsn stored = Lsn.ZERO;

    /** @param asking the thread of the probe */
    public CommitWatch(SourceProbe probe, Executor asking, Runnable wake) {
        this.probe = probe;
        this.asking = asking;
        this.wake = wake;
    }

    /**
     * Returns a position after all transactions that were committed before this call. All who ask before a query begins share it. The
     * future fails with a {@link SourceFault}, and may never complete if the replicator is closed.
     */
    public CompletableFuture<CommitsEnd> end() {
        CompletableFuture<CommitsEnd> own = new CompletableFuture<>();
        CompletableFuture<CommitsEnd> shared = nextQuery.compareAndExchange(null, own);
        if (shared != null) {
            return shared.copy();
        }
        try {
            asking.execute(() -> query(own));
        } catch (RejectedExecutionException closed) {
            own.completeExceptionally(closed);
        }
        return own.copy();
    }

    private void query(CompletableFuture<CommitsEnd> result) {
        nextQuery.set(null);
        try {
            result.complete(probe.commitsEnd());
        } catch (SourceFault | RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /** Returns whether the log has all transactions that were committed before this position. */
    public boolean isStored(Lsn end) {
        if (!end.isAfter(stored)) {
            return true;
        }
        awaited.set(true);
        wake.run();
        return false;
    }

    /** @param end 0/0 while there is no connection, because the next one may lead to a server with other positions */
    public void storedUpTo(Lsn end) {
        stored = end;
    }

    /** Returns whether somebody has waited since the last call. A status then wakes a walsender that has missed the last flush. */
    public boolean takeAwaited() {
        return awaited.getAndSet(false);
    }
}
