package dev.penstock.broker.boot;

import dev.penstock.broker.groups.GroupService;
import dev.penstock.broker.leader.SourceReaders;
import dev.penstock.broker.ports.RepeatedTask;
import dev.penstock.broker.raft.RaftNode;
import dev.penstock.broker.raft.disk.DiskGuard;
import dev.penstock.broker.sources.ClusterSources;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Periodic checks of the whole cluster, on a thread of their own: digests are compared, and a leader looks for a node that can
 * lead better, and for an upgrade that it can finish. Opened and closed by the node.
 */
final class ClusterWatch implements AutoCloseable {

    /** How often a leader without disk space or sources looks for a better node. Longer than a change of the leader takes. */
    private static final long BETTER_LEADER_SECONDS = 5;

    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("penstock-cluster-watch"));
    private final ExecutorService connecting = Executors.newCachedThreadPool(new DaemonThreads("penstock-reach"));
    private final RaftNode raft;
    private final ClusterPeers peers;
    private final DiskGuard disk;
    private final GroupService groups;

    ClusterWatch(RaftNode raft, ClusterPeers peers, DiskGuard disk, GroupService groups) {
        this.raft = raft;
        this.peers = peers;
        this.disk = disk;
        this.groups = groups;
    }

    void watchDigests() {
        peers.watchDigests(raft, scheduler);
    }

    void watchRoom() {
        DiskPressureTransfer roomy = new DiskPressureTransfer(
                () -> disk.isFull() && raft.leaderView().leadership().leads(), peers::status, this::handOver);
        every(BETTER_LEADER_SECONDS, roomy::look);
    }

    void watchSources(ClusterSources sources, SourceReaders readers, NodeNetwork network) {
        SourceReach reach =
                new SourceReach(sources::toRead, () -> !disk.isFull(), connecting, network.client(), peers.others());
        reach.serve(network.handlers());
        SourceReachTransfer reaching =
                new SourceReachTransfer(readers::status, reach::own, reach::others, this::handOver, System::nanoTime);
        every(BETTER_LEADER_SECONDS, reaching::look);
    }

    private CompletableFuture<Boolean> handOver(Set<String> nodes) {
        return groups.prepareHandOver()
                .thenComposeAsync(prepared -> raft.transferLeadership(nodes::contains), scheduler);
    }

    /** Also as soon as this node leads: a new cluster has nothing to wait for. */
    void watchUpgrade(RaftPorts ports, UpgradeTask upgrade) {
        ports.onChange(upgrade::look);
        every(1, upgrade::look);
    }

    private void every(long seconds, Runnable look) {
        ScheduledFuture<?> unused =
                scheduler.scheduleWithFixedDelay(() -> RepeatedTask.run(look), seconds, seconds, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
        connecting.shutdownNow();
    }
}
