package dev.penstock.broker.node.cluster;

import dev.penstock.base.status.NodeStatus;
import dev.penstock.broker.features.health.StatusLines;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.raft.DigestWatch;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.StateMark;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What members tell each other beside Raft, over the authenticated channel between peers: their digests and their status.
 * Thread-safe.
 */
public final class ClusterPeers {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterPeers.class);

    static final String MARKS = "/internal/marks";
    static final String STATUS = "/internal/status";

    /** Whether the node is a leader that is ready. */
    private static final String LEADS = "leads";

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

    /** More than a jumbo frame. */
    private static final int LARGE_BYTES = 10_000;

    private static final long COMPARE_SECONDS = 5;

    private final String nodeId;
    private final PeerClient client;
    private final Supplier<Map<String, URI>> nodes;

    /** @param nodes HTTP addresses of the present members by node id */
    public ClusterPeers(String nodeId, PeerClient client, Supplier<Map<String, URI>> nodes) {
        this.nodeId = nodeId;
        this.client = client;
        this.nodes = nodes;
    }

    // ---- answering ----

    /** @param status of this node; must not block */
    public static void serve(
            PeerHandlers handlers, RaftNode raft, Supplier<CompletableFuture<Map<String, String>>> status) {
        handlers.add(MARKS, call -> CompletableFuture.completedFuture(KeyValueLines.encodeMarks(raft.marks())));
        handlers.add(STATUS, call -> {
            // This is read first, so that the applied index is at least as new.
            String leads = Boolean.toString(raft.leaderView().leadership().leads());
            return status.get().thenApply(lines -> {
                Map<String, String> all = new LinkedHashMap<>(lines);
                all.put(LEADS, leads);
                return KeyValueLines.encode(all);
            });
        });
    }

    // ---- asking ----

    /** The status of each other node that answers within two seconds. */
    CompletableFuture<Map<String, NodeStatus>> status() {
        Map<String, CompletableFuture<Optional<NodeStatus>>> asked = new HashMap<>();
        others().keySet().forEach(peer -> asked.put(peer, status(peer)));
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
                .thenApply(done -> {
                    Map<String, NodeStatus> responses = new HashMap<>();
                    asked.forEach((peer, answer) -> answer.join().ifPresent(status -> responses.put(peer, status)));
                    return responses;
                });
    }

    /** The status of one node, empty if it does not answer within two seconds. */
    CompletableFuture<Optional<NodeStatus>> status(String peer) {
        return statusLines(peer)
                .thenApply(lines -> Optional.of(StatusLines.read(lines)))
                .exceptionally(noStatus -> Optional.empty());
    }

    /** HTTP addresses of all members by node id. */
    Map<String, URI> nodes() {
        return nodes.get();
    }

    /** HTTP addresses of the other nodes by node id. */
    public Map<String, URI> others() {
        Map<String, URI> others = new HashMap<>(nodes.get());
        others.remove(nodeId);
        return others;
    }

    /** Status lines of one node, empty if it does not answer within two seconds. */
    CompletableFuture<Map<String, String>> statusLines(String peer) {
        URI address = others().get(peer);
        return address == null
                ? CompletableFuture.completedFuture(Map.of())
                : client.call(address, STATUS, new byte[0], CALL_TIMEOUT)
                        .thenApply(KeyValueLines::decode)
                        .exceptionally(failure -> Map.of());
    }

    /** Returns how many other nodes answer a call that is larger than any packet within two seconds. Never fails. */
    CompletableFuture<Integer> countTakingLargeCalls() {
        return others().values().stream()
                .map(address -> client.call(address, MARKS, new byte[LARGE_BYTES], CALL_TIMEOUT)
                        .handle((answer, failure) -> failure == null ? 1 : 0))
                .reduce(CompletableFuture.completedFuture(0), (sum, one) -> sum.thenCombine(one, Integer::sum));
    }

    /**
     * The index up to which the leader has applied the log. It fails if that node does not answer within two seconds, or is no leader that is
     * ready: right after its election it may not have applied what readers have seen already.
     */
    public CompletableFuture<Long> applied(String peer) {
        return statusLines(peer).thenApply(lines -> {
            if ("false".equals(lines.get(LEADS))) {
                throw new IllegalStateException("expected node " + peer + " to lead");
            }
            return Long.parseLong(KeyValueLines.required(lines, StatusLines.APPLIED));
        });
    }

    // ---- digests ----

    /** Compares the nodes' digests all the time; halts this node if it is the odd one out. */
    void watchDigests(RaftNode raft, ScheduledExecutorService scheduler) {
        ScheduledFuture<?> unused = scheduler.scheduleWithFixedDelay(
                () -> compareDigests(raft), COMPARE_SECONDS, COMPARE_SECONDS, TimeUnit.SECONDS);
    }

    private void compareDigests(RaftNode raft) {
        try {
            Map<String, List<StateMark>> marks = new HashMap<>();
            marks.put(nodeId, raft.marks());
            for (Map.Entry<String, URI> peer : others().entrySet()) {
                try {
                    byte[] response = client.call(peer.getValue(), MARKS, new byte[0], CALL_TIMEOUT)
                            .get(CALL_TIMEOUT.toMillis() + 500, TimeUnit.MILLISECONDS);
                    marks.put(peer.getKey(), KeyValueLines.marks(response));
                } catch (ExecutionException | TimeoutException e) {
                    LOG.debug("Node {} told no digests", peer.getKey(), e);
                }
            }
            evaluate(DigestWatch.compare(marks), raft);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Comparing the nodes' digests failed; it is tried again in {} s", COMPARE_SECONDS, e);
        }
    }

    private void evaluate(DigestWatch.Verdict verdict, RaftNode raft) {
        if (verdict instanceof DigestWatch.Verdict.OddOneOut odd) {
            if (odd.nodeId().equals(nodeId)) {
                raft.haltForRepair(
                        "this node's state differs from that of the others at index " + odd.index() + " (" + odd.what()
                                + ")",
                        odd.index());
            } else {
                LOG.error("Node {} differs from the others at index {}: {}", odd.nodeId(), odd.index(), odd.what());
            }
        } else if (verdict instanceof DigestWatch.Verdict.Split split) {
            LOG.error(
                    "Nodes {} differ at index {} and no majority tells who is right: stop and compare them",
                    split.nodes(),
                    split.index());
        }
    }
}
