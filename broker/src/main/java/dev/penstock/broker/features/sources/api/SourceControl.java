package dev.penstock.broker.features.sources.api;

import dev.penstock.replicator.gaps.AcceptedGap;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Commands of operators to the leader's replicators. Never blocks. */
public interface SourceControl {

    /**
     * Empty if this node reads no such source. The future completes exceptionally with {@link
     * dev.penstock.replicator.flow.NotAccepted} if there is nothing to accept, or it cannot be now.
     */
    Optional<CompletableFuture<AcceptedGap>> acceptGap(String source);
}
