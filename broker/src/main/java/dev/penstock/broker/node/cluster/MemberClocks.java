package dev.penstock.broker.node.cluster;

import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.broker.engine.tasks.OutageCounter;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.raft.RaftNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells the other members this node's wall clock, and runs the {@link OutageCounter} with theirs on a thread of its own. Thread-safe. */
public final class MemberClocks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MemberClocks.class);

    private static final String CLOCK = "/internal/clock";
    private static final String WALL = "wall_millis";

    /** A new leader waits this long at most for the clocks of a majority. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final long FOLLOW_MILLIS = 1_000;

    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-clocks"));
    private final String nodeId;
    private final RaftNode raft;
    private final PeerClient client;
    private final ClusterPeers peers;
    private final OutageCounter counter;

    /** Confined to the thread. */
    private CompletableFuture<?> following = CompletableFuture.completedFuture(null);

    public MemberClocks(String nodeId, RaftNode raft, PeerClient client, ClusterPeers peers) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.client = client;
        this.peers = peers;
        this.counter = new OutageCounter(raft, raft.submitter(), this::ask);
    }

    /** Call it before Raft starts. */
    public void start(PeerHandlers handlers) {
        handlers.add(
                CLOCK,
                _ -> CompletableFuture.completedFuture(
                        KeyValueLines.encode(Map.of(WALL, Long.toString(System.currentTimeMillis())))));
        raft.beforeServing(this::count);
        ScheduledFuture<?> unused = thread.scheduleWithFixedDelay(
                () -> RepeatedTask.run(this::follow), FOLLOW_MILLIS, FOLLOW_MILLIS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<?> count(long term) {
        return CompletableFuture.completedFuture(term)
                .thenComposeAsync(counter::count, thread)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        LOG.debug("The time without a leader may not have been counted for delays", failure);
                    }
                });
    }

    private void follow() {
        LeaderView.Leadership leadership = raft.leaderView().leadership();
        if (leadership.leads() && following.isDone()) {
            following = counter.follow(leadership.term());
        }
    }

    private Map<String, CompletableFuture<Long>> ask() {
        Map<String, CompletableFuture<Long>> asked = new HashMap<>();
        asked.put(nodeId, CompletableFuture.completedFuture(System.currentTimeMillis()));
        peers.others()
                .forEach((node, address) -> asked.put(
                        node,
                        client.call(address, CLOCK, new byte[0], TIMEOUT)
                                .thenApply(body ->
                                        Long.parseLong(KeyValueLines.required(KeyValueLines.decode(body), WALL)))
                                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)));
        return asked;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
