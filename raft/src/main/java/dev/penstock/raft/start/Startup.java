package dev.penstock.raft.start;

import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.disk.StartRefused.Reason;
import dev.penstock.raft.start.Formation.Decision;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the node's identity before Raft starts: checks the stored one, or forms or joins the cluster. {@link
 * #report()} serves other nodes meanwhile, from any thread; the rest runs on the starting thread.
 */
public final class Startup {
    private static final Logger LOG = LoggerFactory.getLogger(Startup.class);
    private static final UUID NONE = new UUID(0, 0);

    private final DataDirectory directory;
    private final String clusterId;
    private final String nodeId;
    private final Set<String> configured;
    private final UUID process = UUID.randomUUID();
    private volatile PeerReport report;

    /** @param configured node ids of the whole cluster, this one included */
    public Startup(DataDirectory directory, String clusterId, String nodeId, Set<String> configured) {
        this.directory = directory;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.configured = Set.copyOf(configured);
        this.report = report(PeerReport.State.EMPTY, NONE, Map.of());
    }

    private PeerReport report(PeerReport.State state, UUID peerUuid, Map<String, UUID> members) {
        return new PeerReport(state, clusterId, nodeId, peerUuid, members, process);
    }

    /** The report for nodes that probe this one. Thread-safe. */
    public PeerReport report() {
        return report;
    }

    /**
     * Returns the node's identity, which is durable then. Blocks while the cluster is being formed.
     *
     * @param join true if an empty directory is to join a formed cluster
     * @param patience how long to wait for the other nodes
     */
    public NodeIdentity establish(PeerProbe probe, boolean join, Duration patience) throws StartRefused {
        try {
            Optional<NodeIdentity> known = directory.identity();
            NodeIdentity identity;
            if (known.isPresent()) {
                identity = checked(known.get());
            } else if (join) {
                requireNotRestored();
                identity = new NodeIdentity(clusterId, nodeId, UUID.randomUUID(), Map.of());
                directory.markJoining();
                directory.writeIdentity(identity);
            } else {
                identity = form(probe, patience);
                directory.writeIdentity(identity);
            }
            report = report(PeerReport.State.FORMED, identity.peerUuid(), identity.founders());
            requireSingle(probe, identity);
            return identity;
        } catch (IOException e) {
            throw new StartRefused(
                    Reason.UNWRITABLE,
                    "The data directory " + directory.root() + " cannot be written (" + e
                            + "): give this process's user write access, or free space on that disk.",
                    e);
        }
    }

    private void requireNotRestored() throws StartRefused {
        if (directory.restored().isPresent()) {
            throw new StartRefused(
                    Reason.FOREIGN_CLUSTER,
                    "The data directory " + directory.root()
                            + " was restored from a backup, so it can only form a new cluster: start without --join and 'node.join', or empty it.");
        }
    }

    private NodeIdentity checked(NodeIdentity identity) throws StartRefused {
        if (!identity.clusterId().equals(clusterId)) {
            throw new StartRefused(
                    Reason.FOREIGN_CLUSTER,
                    "The data directory " + directory.root() + " belongs to cluster " + identity.clusterId()
                            + ", the configuration says " + clusterId
                            + ": configure the directory of this cluster, or an empty one.");
        }
        if (!identity.nodeId().equals(nodeId)) {
            throw new StartRefused(
                    Reason.FOREIGN_NODE,
                    "The data directory " + directory.root() + " belongs to node " + identity.nodeId()
                            + ", the configuration says " + nodeId + ": configure the directory of this node.");
        }
        return identity;
    }

    /**
     * Checks which process responds at this node's own address. A copy of a data directory has the identity of the
     * original: both would vote under one name, and two leaders could be elected in one term. Without a response the
     * check is inconclusive.
     */
    private void requireSingle(PeerProbe probe, NodeIdentity identity) throws StartRefused {
        PeerReport there = ask(probe, Set.of(nodeId)).get(nodeId);
        if (there != null
                && there.peerUuid().equals(identity.peerUuid())
                && !there.process().equals(process)) {
            throw new StartRefused(
                    Reason.IN_USE,
                    "Node " + nodeId + " runs already, at the address that the configuration has for it, and the data"
                            + " directory " + directory.root() + " is a copy of its own: configure this node under its"
                            + " own node.id, and give it its own data directory, or an empty one and --join.");
        }
    }

    private NodeIdentity form(PeerProbe probe, Duration patience) throws StartRefused, IOException {
        UUID own = directory.formingUuid();
        String backup = directory.restored().map(DataDirectory.Restored::backup).orElse("");
        report = new PeerReport(PeerReport.State.FORMING, clusterId, nodeId, own, Map.of(), process, backup);
        Formation formation = new Formation(clusterId, nodeId, own, configured, backup);
        Set<String> others = new TreeSet<>(configured);
        others.remove(nodeId);
        long deadline = System.nanoTime() + patience.toNanos();
        String said = "";
        while (true) {
            Decision decision = formation.decide(ask(probe, others));
            requireInPlace();
            if (decision instanceof Decision.Form form) {
                return new NodeIdentity(clusterId, nodeId, own, form.founders());
            } else if (decision instanceof Decision.TakePart part) {
                return new NodeIdentity(clusterId, nodeId, own, part.founders());
            } else if (decision instanceof Decision.Refuse refuse) {
                throw new StartRefused(refuse.reason(), refuse.message());
            } else if (decision instanceof Decision.Wait wait) {
                if (!wait.why().equals(said)) {
                    LOG.info("First start of node {}: {}", nodeId, wait.why());
                    said = wait.why();
                }
                pause(deadline, said);
            }
        }
    }

    /** A volume that was mounted meanwhile has an identity and a vote, which a new identity must not replace. */
    private void requireInPlace() throws StartRefused {
        if (!directory.isInPlace()) {
            throw new StartRefused(
                    Reason.UNWRITABLE,
                    "The data directory " + directory.root()
                            + " was mounted or replaced while this node waited for the others: start it again.");
        }
    }

    private static void pause(long deadlineNanos, String waitingFor) throws StartRefused {
        if (System.nanoTime() - deadlineNanos > 0) {
            throw new StartRefused(Reason.NOT_ANSWERED, "Gave up " + waitingFor + ": start the others too.");
        }
        try {
            TimeUnit.MILLISECONDS.sleep(200);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartRefused(Reason.NOT_ANSWERED, "Interrupted while " + waitingFor + ".", e);
        }
    }

    /** The reports of nodes that respond within two seconds. */
    private static Map<String, PeerReport> ask(PeerProbe probe, Set<String> peers) {
        Map<String, CompletableFuture<PeerReport>> asked = new HashMap<>();
        peers.forEach(peer -> asked.put(peer, probe.probe(peer)));
        Map<String, PeerReport> responses = new HashMap<>();
        asked.forEach((peer, response) -> {
            try {
                responses.put(peer, response.get(2, TimeUnit.SECONDS));
            } catch (ExecutionException | TimeoutException e) {
                LOG.debug("Node {} did not respond to the probe", peer, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        return responses;
    }
}
