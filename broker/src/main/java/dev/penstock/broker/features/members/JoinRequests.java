package dev.penstock.broker.features.members;

import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.raft.RaftNode;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.storage.model.Feature;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The call by which a node that was started with {@code --join} asks the leader to add it, in place of the member with its node id
 * if there is one. Thread-safe.
 */
public final class JoinRequests {

    private static final Logger LOG = LoggerFactory.getLogger(JoinRequests.class);
    private static final String JOIN = "/internal/join";
    private static final String JOINED = "joined";
    private static final String NOT_LEADER = "not_leader";

    /** A joining node gets a whole snapshot before it is a member. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final long RETRY_MILLIS = 1_000;

    private final String clusterId;
    private final PeerClient client;
    private final MemberUrls urls;

    public JoinRequests(String clusterId, PeerClient client, MemberUrls urls) {
        this.clusterId = clusterId;
        this.client = client;
        this.urls = urls;
    }

    // ---- answering ----

    public void serve(PeerHandlers handlers, RaftNode raft, UpgradeTask upgrade) {
        handlers.add(
                JOIN,
                call -> answer(KeyValueLines.decode(call.body()), raft, upgrade).thenApply(KeyValueLines::encode));
    }

    private CompletableFuture<Map<String, String>> answer(
            Map<String, String> request, RaftNode raft, UpgradeTask upgrade) {
        if (!raft.leaderView().leadership().leads()) {
            return CompletableFuture.completedFuture(notLeader(raft));
        }
        if (!request.getOrDefault("cluster", clusterId).equals(clusterId)) {
            return CompletableFuture.completedFuture(
                    outcome("failed", "this is the cluster " + clusterId + ", not " + request.get("cluster")));
        }
        Member member = applicant(request);
        if (raft.members().latest().votes(member.peerId())) {
            return CompletableFuture.completedFuture(outcome(JOINED, ""));
        }
        int level = Integer.parseInt(request.getOrDefault("level", "1"));
        Optional<String> tooOld = upgrade.admit(level);
        if (tooOld.isPresent()) {
            return CompletableFuture.completedFuture(outcome("failed", tooOld.get()));
        }
        LOG.info(
                "Node {} asks to join as {} at {}",
                member.nodeId(),
                member.peerId(),
                member.address().raft());
        return raft.members()
                .change(Optional.of(member), Optional.of(member.nodeId()))
                .handle((done, failure) -> {
                    upgrade.joined(level);
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    return cause == null ? outcome(JOINED, "") : outcome("failed", String.valueOf(cause.getMessage()));
                });
    }

    /** The first release sends no HTTP address, and must still learn that it is too old. */
    private static Member applicant(Map<String, String> request) {
        String node = KeyValueLines.required(request, "node");
        return new Member(
                NodeIdentity.peerId(node, UUID.fromString(KeyValueLines.required(request, "peer"))),
                new NodeAddress(request.getOrDefault("http", ""), KeyValueLines.required(request, "raft")));
    }

    /** Names the leader's address, because {@code peers} of the node that asks may be out of date. */
    private Map<String, String> notLeader(RaftNode raft) {
        Map<String, String> lines = outcome(NOT_LEADER, "");
        raft.leaderView()
                .leadership()
                .leader()
                .flatMap(urls::of)
                .ifPresent(leader -> lines.put("leader", leader.getAuthority()));
        return lines;
    }

    private static Map<String, String> outcome(String outcome, String detail) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("outcome", outcome);
        lines.put("detail", detail.replace('\n', ' '));
        return lines;
    }

    // ---- asking ----

    /** Asks the leader to add this node, until {@code enough} is true. The calling thread waits. */
    void ask(NodeIdentity identity, BooleanSupplier enough) throws InterruptedException {
        byte[] request = request(identity);
        Map<String, URI> others = urls.configured();
        others.remove(identity.nodeId());
        String said = "";
        while (!enough.getAsBoolean()) {
            for (Map.Entry<String, URI> peer : others.entrySet()) {
                Map<String, String> response = call(peer.getValue(), request);
                String leader = response.get("leader");
                if (leader != null && !others.containsValue(urls.at(leader))) {
                    response = call(urls.at(leader), request);
                }
                String outcome = KeyValueLines.required(response, "outcome");
                String problem = outcome + ": " + response.getOrDefault("detail", "");
                if (!outcome.equals(JOINED) && !outcome.equals(NOT_LEADER) && !problem.equals(said)) {
                    LOG.warn("Asked {} to take this node in: {}; asking again", peer.getKey(), problem);
                    said = problem;
                }
            }
            TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
        }
    }

    private byte[] request(NodeIdentity identity) {
        NodeAddress own = Objects.requireNonNull(urls.book().configured().get(identity.nodeId()));
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("cluster", clusterId);
        lines.put("node", identity.nodeId());
        lines.put("peer", identity.peerUuid().toString());
        lines.put("raft", own.raft());
        lines.put("http", own.http());
        lines.put("level", Integer.toString(Feature.LATEST_LEVEL));
        return KeyValueLines.encode(lines);
    }

    private Map<String, String> call(URI node, byte[] request) throws InterruptedException {
        try {
            return KeyValueLines.decode(
                    client.call(node, JOIN, request, TIMEOUT).get());
        } catch (ExecutionException e) {
            return outcome("no answer", String.valueOf(e.getMessage()));
        }
    }
}
