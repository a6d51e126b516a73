package dev.penstock.broker.features.members;

import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.raft.RaftNode;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A planned change of the leader. The leases that the leader itself holds end first: the next one would wait for their timeout,
 * and count a delivery. Thread-safe.
 *
 * @param patienceMillis longest wait for that
 */
public record Handover(RaftNode raft, SinkTask sinks, long patienceMillis) {

    /** Never fails. */
    public CompletableFuture<Void> prepare() {
        return sinks.drain().completeOnTimeout(null, patienceMillis, TimeUnit.MILLISECONDS);
    }

    /** False if none of these nodes took over. */
    public CompletableFuture<Boolean> to(Set<String> nodes) {
        return prepare()
                .thenCompose(prepared -> raft.transferLeadership(nodes::contains))
                .whenComplete((handedOver, failure) -> sinks.resume());
    }
}
