package dev.penstock.broker.node.cluster;

import dev.penstock.base.alerts.ClusterView;
import dev.penstock.raft.RaftNode;

/**
 * Ends the term of a leader whose network passes heartbeats but loses large packets, as a wrong MTU does. Raft cannot tell that from
 * followers with slow disks, for which another leader would be no help. So while entries wait, the leader sends a large call that needs
 * no disk. It cannot hand over, because no follower has all its entries. {@link #look} is called by one thread, and does not wait.
 */
final class LargePackets {

    private final RaftNode raft;
    private final ClusterPeers peers;
    private volatile boolean asking;

    LargePackets(RaftNode raft, ClusterPeers peers) {
        this.raft = raft;
        this.peers = peers;
    }

    void look() {
        if (asking || !raft.condition().entriesWait()) {
            return;
        }
        long term = raft.leaderView().leadership().term();
        int members = peers.nodes().size();
        asking = true;
        var unused = peers.countTakingLargeCalls().thenAccept(others -> {
            asking = false;
            if (1 + others < ClusterView.majorityOf(members) && raft.condition().entriesWait()) {
                raft.resignAsCutOff(term);
            }
        });
    }
}
