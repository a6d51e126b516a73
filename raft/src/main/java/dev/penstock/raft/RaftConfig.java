package dev.penstock.raft;

import dev.penstock.raft.propose.ProposerLimits;
import dev.penstock.raft.state.SnapshotLimits;
import dev.penstock.raft.tls.TlsFiles;
import java.util.Map;
import java.util.Optional;

/**
 * The settings with which one node takes part in Raft.
 *
 * @param clusterId as created by {@code penstock init}; the Raft group's id is derived from it, so that nodes of two
 *     clusters never talk
 * @param bindHost address to listen on
 * @param bindPort port to listen on
 * @param peers host:port at which the others reach each node's Raft port, by node id; this node included
 * @param tls empty = nodes talk without certificates
 */
public record RaftConfig(
        String clusterId,
        String nodeId,
        String bindHost,
        int bindPort,
        Map<String, String> peers,
        Timeouts timeouts,
        SnapshotLimits snapshots,
        ProposerLimits proposer,
        Optional<TlsFiles> tls) {
    public RaftConfig {
        peers = Map.copyOf(peers);
        if (!peers.containsKey(nodeId)) {
            throw new IllegalArgumentException(
                    "peers must name node " + nodeId + " itself, they name " + peers.keySet());
        }
    }

    /** A configuration without certificates. */
    public RaftConfig(
            String clusterId,
            String nodeId,
            String bindHost,
            int bindPort,
            Map<String, String> peers,
            Timeouts timeouts,
            SnapshotLimits snapshots,
            ProposerLimits proposer) {
        this(clusterId, nodeId, bindHost, bindPort, peers, timeouts, snapshots, proposer, Optional.empty());
    }

    public RaftConfig withTls(TlsFiles files) {
        return new RaftConfig(
                clusterId, nodeId, bindHost, bindPort, peers, timeouts, snapshots, proposer, Optional.of(files));
    }

    /**
     * @param electionMinMillis a follower without a heartbeat for a random time between these two stands for election;
     *     the leader's heartbeat is half of the smaller one
     * @param stepDownWaitMillis how long a leader that lost its majority does not stand again
     * @param closeMillis bound of an orderly stop
     */
    public record Timeouts(int electionMinMillis, int electionMaxMillis, int stepDownWaitMillis, int closeMillis) {

        /** Heartbeats, two in the shorter time, are half of what an idle cluster costs. */
        public static Timeouts defaults() {
            return new Timeouts(600, 1_200, 2_000, 8_000);
        }
    }
}
