package dev.penstock.broker.raft.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * How {@code peers} in the configuration of a node differs from the members, as sorted node ids. Pure.
 *
 * @param missing members that it does not list
 * @param extra nodes that it lists and that are not members
 * @param moved members that it lists at another address
 */
public record PeersDifference(List<String> missing, List<String> extra, List<String> moved) {

    public static final PeersDifference NONE = new PeersDifference(List.of(), List.of(), List.of());

    public PeersDifference {
        missing = List.copyOf(missing);
        extra = List.copyOf(extra);
        moved = List.copyOf(moved);
    }

    static PeersDifference of(Map<String, NodeAddress> configured, List<Member> members) {
        List<String> missing = new ArrayList<>();
        List<String> moved = new ArrayList<>();
        Set<String> extra = new TreeSet<>(configured.keySet());
        for (Member member : members) {
            if (!extra.remove(member.nodeId())) {
                missing.add(member.nodeId());
            } else if (!member.address().equals(configured.get(member.nodeId()))) {
                moved.add(member.nodeId());
            }
        }
        return new PeersDifference(missing, List.copyOf(extra), moved);
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    public String summary() {
        List<String> parts = new ArrayList<>();
        if (!missing.isEmpty()) {
            parts.add("lacks " + (missing.size() == 1 ? "the member " : "the members ") + String.join(", ", missing));
        }
        if (!extra.isEmpty()) {
            parts.add("lists " + String.join(", ", extra)
                    + (extra.size() == 1 ? ", which is not a member" : ", which are not members"));
        }
        if (!moved.isEmpty()) {
            parts.add("has another address for " + String.join(", ", moved));
        }
        return "The node's `peers` " + String.join(", and ", parts) + ".";
    }

    public String fix() {
        String update = "Replace `peers` in the node's configuration with the output of `penstock cluster peers`, and"
                + " restart the node.";
        return missing.isEmpty()
                ? update
                : update + " If " + missing.get(0) + " should not be a member, run `penstock cluster remove-node "
                        + missing.get(0) + "` instead.";
    }
}
