package dev.penstock.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The members of a cluster. A change waits until it has ended, which takes as long as a new node needs to copy the state. It goes
 * on if the calling thread is interrupted. A refusal has the reason, and changes nothing. Thread-safe.
 */
public final class Members {

    private static final String NODES = "/v1/cluster/nodes";

    /** How long a node may hold the request for a change. */
    private static final Duration HOLD = Duration.ofSeconds(30);

    private final Requests requests;

    Members(Requests requests) {
        this.requests = requests;
    }

    /** Also works without a leader. */
    public ClusterMembers list() {
        return requests.call("GET", NODES, null, true, ClusterMembers.class);
    }

    /**
     * Adds a node that runs with an empty data directory and {@code node.join: true}.
     *
     * @param http host:port of its HTTP port
     */
    public ClusterMembers add(String id, String http) {
        return change(
                "POST",
                NODES,
                Json.write(Map.of("id", id, "http", http)),
                (before, after) -> before.find(id).isEmpty() && after.find(id).isPresent());
    }

    /** Removes a member, which then stops. Refused if the others would have no working majority. */
    public ClusterMembers remove(String id) {
        return change(
                "DELETE",
                path(id),
                null,
                (before, after) -> before.find(id).isPresent() && after.find(id).isEmpty());
    }

    /**
     * Adds a node as {@link #add} does, and removes a member in the same step.
     *
     * @param newId may be the same as {@code oldId}
     * @param http host:port of the new node; null if it has the address of the old one
     */
    public ClusterMembers replace(String oldId, String newId, @Nullable String http) {
        Map<String, String> body = new LinkedHashMap<>();
        body.put("id", newId);
        if (http != null) {
            body.put("http", http);
        }
        return change(
                "POST",
                path(oldId) + "/replace",
                Json.write(body),
                (before, after) -> isAnother(before, after, oldId) && isAnother(after, before, newId));
    }

    /** Whether {@code one} has a member with this id that {@code other} lacks, or has with another data directory. */
    private static boolean isAnother(ClusterMembers one, ClusterMembers other, String id) {
        Optional<String> peer = one.find(id).map(ClusterMembers.Member::peerId);
        return peer.isPresent() && !peer.equals(other.find(id).map(ClusterMembers.Member::peerId));
    }

    /** Makes this member the leader. It is no error if it leads already. */
    public ClusterMembers transferLeader(String id) {
        return awaitEnd("POST", "/v1/cluster/transfer-leader", Json.write(Map.of("to", id)));
    }

    private static String path(String id) {
        return NODES + "/" + Requests.encoded(id);
    }

    /**
     * A request is repeated if its response is lost, and the repetition is refused if the first one took effect.
     *
     * @param happened tells from the members before and after whether the change took effect
     */
    private ClusterMembers change(
            String method, String path, byte @Nullable [] body, BiPredicate<ClusterMembers, ClusterMembers> happened) {
        ClusterMembers before = list();
        try {
            return awaitEnd(method, path, body);
        } catch (PenstockException e) {
            if (e.code().equals("UNKNOWN_NODE") || e.code().equals("MEMBER_CHANGE_REFUSED")) {
                ClusterMembers after = list();
                if (happened.test(before, after)) {
                    return after;
                }
            }
            throw e;
        }
    }

    private ClusterMembers awaitEnd(String method, String path, byte @Nullable [] body) {
        ClusterMembers members;
        do {
            members = requests.call(method, path, body, HOLD, true, ClusterMembers.class);
        } while (members.state().equals("running"));
        return members;
    }
}
