package dev.penstock.replicator.flow;

import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.storage.model.Failure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** An operator's request to accept a gap, until it has its response. Thread-safe. */
final class GapRequest {

    private final AtomicReference<@Nullable CompletableFuture<AcceptedGap>> open = new AtomicReference<>();

    /** Returns the response to a new request, which replaces an open one. */
    CompletableFuture<AcceptedGap> ask() {
        CompletableFuture<AcceptedGap> response = new CompletableFuture<>();
        refuse(open.getAndSet(response), Failure.of("another request came"));
        return response;
    }

    Optional<CompletableFuture<AcceptedGap>> open() {
        return Optional.ofNullable(open.get());
    }

    /** Leaves the response to the caller. A request that has come meanwhile stays open. */
    void close(CompletableFuture<AcceptedGap> response) {
        open.compareAndSet(response, null);
    }

    /** Refuses the open request, if there is one. */
    void refuse(Failure reason) {
        refuse(open.getAndSet(null), reason);
    }

    private static void refuse(@Nullable CompletableFuture<AcceptedGap> response, Failure reason) {
        if (response != null) {
            response.completeExceptionally(new NotAccepted(reason));
        }
    }
}
