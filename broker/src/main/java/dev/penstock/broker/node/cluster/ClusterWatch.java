package dev.penstock.broker.node.cluster;

import dev.penstock.base.ports.DaemonThreads;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.broker.features.members.Handover;
import dev.penstock.broker.features.members.UpgradeTask;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.DiskGuard;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Periodic checks of the whole cluster, on threads of their own: digests are compared, and a leader looks for a node with
 * more room, for a network that loses its entries, and for an upgrade that it can finish. Opened and closed by the node.
 */
public final class ClusterWatch implements AutoCloseable {

    /** How often a leader without disk space looks for a better node. Longer than a change of the leader takes. */
    private static final long BETTER_LEADER_SECONDS = 5;

    /** The comparison of digests waits for nodes that do not answer, and must not hold up the rest. */
    private final ScheduledExecutorService scheduler =
            Executors.newScheduledThreadPool(2, new DaemonThreads("penstock-cluster-watch"));

    private final RaftNode raft;
    private final ClusterPeers peers;
    private final DiskGuard disk;
    private final Handover handover;

    public ClusterWatch(RaftNode raft, ClusterPeers peers, DiskGuard disk, Handover handover) {
        this.raft = raft;
        this.peers = peers;
        this.disk = disk;
        this.handover = handover;
    }

    public void watchDigests() {
        peers.watchDigests(raft, scheduler);
    }

    public void watchRoom(NodeReport others) {
        DiskPressureTransfer roomy = new DiskPressureTransfer(
                () -> disk.isFull() && raft.leaderView().leadership().leads(), peers::status, handover::to);
        every(BETTER_LEADER_SECONDS, roomy::look);
        MajorityRoom majority = new MajorityRoom();
        every(
                1,
                () -> disk.refuseForOthers(
                        majority.refusal(peers.nodes().size(), NodeStatus.disksOf(others.latest()))));
    }

    public void watchNetwork() {
        every(1, new LargePackets(raft, peers)::look);
    }

    /** Also as soon as this node leads: a new cluster has nothing to wait for. */
    public void watchUpgrade(LeaderView leaderView, UpgradeTask upgrade) {
        leaderView.onChange(upgrade::look);
        every(1, upgrade::look);
    }

    private void every(long seconds, Runnable look) {
        ScheduledFuture<?> unused =
                scheduler.scheduleWithFixedDelay(() -> RepeatedTask.run(look), seconds, seconds, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        scheduler.shutdownNow();
    }
}
