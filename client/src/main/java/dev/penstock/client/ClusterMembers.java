package dev.penstock.client;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that vote in a cluster, sorted by id.
 *
 * @param state {@code running} while the members are being changed, otherwise {@code done}
 * @param leader null while there is none
 */
public record ClusterMembers(String state, @Nullable String leader, List<Member> members) {

    public ClusterMembers {
        members = List.copyOf(members);
    }

    /**
     * A member.
     *
     * @param peerId changes when the node is replaced under the same id
     * @param http host:port
     * @param raft host:port
     */
    public record Member(String id, String peerId, String http, String raft) {}

    public Optional<Member> find(String id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        return Json.text(this);
    }
}
