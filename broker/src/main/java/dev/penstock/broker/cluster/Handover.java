package dev.penstock.broker.cluster;

import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.raft.RaftNode;
import dev.penstock.broker.sinks.SinkTask;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A planned change of the leader. The leases that the leader itself holds end first: the next one would wait for their timeout,
 * and count a delivery. Thread-safe.
 *
 * @param patienceMillis longest wait for that
 */
public record Handover(RaftNode raft, GroupService groups, SinkTask sinks, long patienceMillis) {

    /** Never fails. */
    public CompletableFuture<Void> prepare() {
        return CompletableFuture.allOf(sinks.drain(), groups.prepareHandOver())
                .completeOnTimeout(null, patienceMillis, TimeUnit.MILLISECONDS);
    }

    /** False if none of these nodes took over. */
    CompletableFuture<Boolean> to(Set<String> nodes) {
        return prepare()
                .thenCompose(prepared -> raft.transferLeadership(nodes::contains))
                .whenComplete((handedOver, failure) -> sinks.resume());
    }
}
