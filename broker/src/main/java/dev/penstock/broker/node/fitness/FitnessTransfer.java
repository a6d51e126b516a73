package dev.penstock.broker.node.fitness;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.status.Fitness;
import dev.penstock.base.status.Worker;
import dev.penstock.replicator.flow.SourceStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands the leadership over to a node that can do strictly more of a leader's work. The last trials only give a reason to look, and
 * new ones decide. {@link #look} is called every second, by one thread, and does not wait.
 */
final class FitnessTransfer {

    private static final long ASK_MILLIS = 5_000;

    /** A handover holds up consumers, so one that has failed is not repeated soon. */
    private static final long AFTER_HANDOVER_MILLIS = 30_000;

    private static final Logger LOG = LoggerFactory.getLogger(FitnessTransfer.class);

    /** The nodes, as the leader sees them. */
    interface Nodes {
        Fitness own();

        /** Returns what the others have last reported. */
        Map<String, Fitness> others();

        CompletableFuture<Fitness> tryOwn();

        CompletableFuture<Map<String, Fitness>> tryOthers();

        /** Completes with false if none of them has taken over. */
        CompletableFuture<Boolean> handOver(Set<String> nodes);
    }

    private final Nodes nodes;
    private final LongSupplier nowMillis;
    private final Standstills standstills = new Standstills();
    private boolean isSuspect;
    private volatile long askAgainMillis = Long.MIN_VALUE;
    private volatile boolean asking;

    /** It serves one term of this node. */
    FitnessTransfer(Nodes nodes, LongSupplier nowMillis) {
        this.nodes = nodes;
        this.nowMillis = nowMillis;
    }

    /** @param sources as this node reads them */
    void look(List<SourceStatus> sources) {
        long now = nowMillis.getAsLong();
        isSuspect |= standstills.hasOneBegun(sources, now);
        if (asking
                || now < askAgainMillis
                || (!isSuspect && nodes.own().fitter(nodes.others()).isEmpty())) {
            return;
        }
        isSuspect = false;
        asking = true;
        askAgainMillis = now + ASK_MILLIS;
        // This node tries last, because a server that has just come back must not count for the others only.
        var unused = CompletableFuture.completedFuture(nodes)
                .thenCompose(Nodes::tryOthers)
                .thenCompose(others -> nodes.tryOwn().thenCompose(own -> handOver(own, own.fitter(others))))
                .whenComplete((done, failure) -> {
                    asking = false;
                    if (failure != null) {
                        LOG.warn("The leadership could not be handed over to a node that can do more", failure);
                    }
                });
    }

    private CompletableFuture<Boolean> handOver(Fitness own, Set<String> fitter) {
        if (fitter.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        LOG.warn(
                "This node cannot work for {}, so it hands the leadership over to one of {}, which can do more",
                Words.names(own.failing().stream().map(Worker::name).sorted().toList()),
                fitter);
        askAgainMillis = nowMillis.getAsLong() + AFTER_HANDOVER_MILLIS;
        return nodes.handOver(fitter);
    }
}
