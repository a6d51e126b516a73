package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.ChangeEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * The writes of one builder that the log has not confirmed yet. The builder's thread adds them, and the source's thread proposes them in
 * the same order. After one has failed no further one is proposed, until the builder starts again from its stored progress.
 */
final class Outbox {

    private static final long MAX_BYTES = 3 << 20;

    /** A write counts as at least this large, which limits their number. */
    private static final long MIN_BYTES = 32 << 10;

    /** @param marker empty if it needs none */
    private record Waiting(Write write, String marker, long bytes) {}

    private final Runnable wakeSource;
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    /** Futures complete on threads that must not wait for the lock, which is held while a batch is compressed. */
    private final AtomicLong unconfirmedBytes = new AtomicLong();

    private final Semaphore outcomes = new Semaphore(0);

    /** The markers that are not committed yet. Only the builder's thread uses it. */
    private final List<String> unmarked = new ArrayList<>();

    private volatile boolean failed;

    Outbox(Runnable wakeSource) {
        this.wakeSource = wakeSource;
    }

    /** Adds the write, and does a {@link #flush}. */
    void send(Write write, DocumentSource source) throws SourceFault, BackfillRefused {
        add(write);
        flush(source);
    }

    /** Adds a write whose marker shares the round trip of the next flush. */
    void add(Write write) {
        if (write instanceof Write.Advance) {
            enqueue(write, "");
            wakeSource.run();
        } else {
            String marker = "documents:" + UUID.randomUUID();
            enqueue(write, marker);
            unmarked.add(marker);
        }
    }

    /** Ends the source's transaction, and commits the markers of all writes. */
    void flush(DocumentSource source) throws SourceFault, BackfillRefused {
        if (unmarked.isEmpty()) {
            source.end();
        } else {
            source.mark(List.copyOf(unmarked));
            unmarked.clear();
        }
    }

    private synchronized void enqueue(Write write, String marker) {
        long bytes = MIN_BYTES
                + (write instanceof Write.Events documents
                        ? documents.events().stream()
                                .mapToLong(ChangeEvent::renderedBytes)
                                .sum()
                        : 0);
        unconfirmedBytes.addAndGet(bytes);
        waiting.add(new Waiting(write, marker, bytes));
    }

    /** Returns whether this node has applied all writes. */
    boolean isConfirmed() {
        return unconfirmedBytes.get() == 0 && !failed;
    }

    /** @param all true to wait for every write, false only until there is room for more */
    void await(boolean all) throws InterruptedException, SourceFault {
        awaitAtMost(all ? 0 : MAX_BYTES);
        if (failed) {
            throw new SourceFault.Retry(
                    "log_refused", "the log has not confirmed some documents, so they are built again");
        }
    }

    /** Waits until no write is under way, and then takes new ones. */
    void reset() throws InterruptedException {
        if (!unmarked.isEmpty()) {
            unmarked.clear();
            failed = true;
            wakeSource.run();
        }
        awaitAtMost(0);
        failed = false;
    }

    private void awaitAtMost(long bytes) throws InterruptedException {
        outcomes.drainPermits();
        while (unconfirmedBytes.get() > bytes) {
            outcomes.acquire();
        }
    }

    // ---- the source's thread ----

    synchronized boolean awaits(String marker) {
        return !marker.isEmpty() && waiting.stream().anyMatch(one -> one.marker.equals(marker));
    }

    synchronized void proposeUnmarked() {
        while (!waiting.isEmpty()) {
            if (failed) {
                confirm(waiting.remove().bytes, CompletableFuture.completedFuture(false));
            } else if (waiting.element().write instanceof Write.Advance advance) {
                confirm(
                        waiting.remove().bytes,
                        advance.propose().get().thenApply(SourceLog.Outcome.Accepted.class::isInstance));
            } else {
                return;
            }
        }
    }

    /** @param place proposes a write, and tells whether the log has stored it */
    synchronized void markerArrived(String marker, Function<Write, CompletableFuture<Boolean>> place) {
        proposeUnmarked();
        if (!waiting.isEmpty() && waiting.element().marker.equals(marker)) {
            Waiting next = waiting.remove();
            confirm(next.bytes, place.apply(next.write));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the callback cannot fail
    private void confirm(long bytes, CompletableFuture<Boolean> stored) {
        stored.whenComplete((isStored, failure) -> {
            if (failure != null || !isStored) {
                failed = true;
            }
            unconfirmedBytes.addAndGet(-bytes);
            outcomes.release();
        });
    }
}
