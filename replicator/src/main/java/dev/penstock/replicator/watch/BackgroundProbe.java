package dev.penstock.replicator.watch;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.ForeignText;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeated query on another thread: the stream neither waits for the result nor ends without one. One thread asks and
 * takes results.
 */
final class BackgroundProbe<T> {

    private static final Logger LOG = LoggerFactory.getLogger(BackgroundProbe.class);

    private final Executor thread;
    private final Runnable wake;
    private @Nullable CompletableFuture<T> response;

    interface Asking<T> {
        T ask() throws SourceFault;
    }

    /** @param wake called on that thread when there is a result */
    BackgroundProbe(Executor thread, Runnable wake) {
        this.thread = thread;
        this.wake = wake;
    }

    /** True while a query runs, or its result waits. */
    boolean isOpen() {
        return response != null;
    }

    /** True while a result or a failure waits. */
    boolean hasEnded() {
        return response != null && response.isDone();
    }

    void ask(Asking<T> asking) {
        CompletableFuture<T> asked = new CompletableFuture<>();
        response = asked;
        try {
            thread.execute(() -> {
                try {
                    asked.complete(asking.ask());
                } catch (SourceFault | RuntimeException | VirtualMachineError e) {
                    asked.completeExceptionally(e);
                }
                wake.run();
            });
        } catch (RejectedExecutionException closed) {
            asked.completeExceptionally(closed);
        }
    }

    /** Returns whether the query has ended, and has run out of time. Its failure is yet to be taken. */
    boolean hasTimedOut() {
        return response != null
                && response.isCompletedExceptionally()
                && Failure.thrown(response.exceptionNow()).isTimeout();
    }

    /** Takes the result once; empty while there is none, and after a failure. */
    Optional<T> take() {
        CompletableFuture<T> asked = response;
        if (asked == null || !asked.isDone()) {
            return Optional.empty();
        }
        response = null;
        return asked.handle((value, failure) -> {
                    if (failure != null) {
                        LOG.debug("no answer of Postgres, it is asked again", ForeignText.forLog(failure));
                    }
                    return Optional.ofNullable(value);
                })
                .join();
    }
}
