package dev.penstock.broker.features.members;

import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.start.PeerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a node says when it is asked who it is. Version 0.1.0 sends and reads only the lines of {@code report}.
 *
 * @param level the highest feature level of its program
 * @param appliedLevel the feature level of its state; 1 until it has started Raft
 * @param address from its own configuration
 * @param takesPart false until it has started Raft
 * @param joining its directory is new, and it has not been a member yet
 * @param membersIndex Raft index of the newest configuration that it knows to be committed; -1 if there is none, or Raft does not
 *     run
 * @param members peer ids in that configuration
 * @param leader node id of the leader that it knows
 */
record Introduction(
        PeerReport report,
        int level,
        int appliedLevel,
        Optional<NodeAddress> address,
        boolean takesPart,
        boolean joining,
        long membersIndex,
        List<String> members,
        Optional<String> leader) {

    Introduction {
        members = List.copyOf(members);
    }

    String peerId() {
        return NodeIdentity.peerId(report.nodeId(), report.peerUuid());
    }

    /**
     * Whether this proves that a peer is no member any more. A node that lags behind proves nothing.
     *
     * @param memberAtIndex Raft index of a committed configuration that has the peer
     */
    boolean showsRemovalOf(String peerId, long memberAtIndex) {
        return membersIndex > memberAtIndex && !members.contains(peerId);
    }

    byte[] encode() {
        Map<String, String> lines = KeyValueLines.decode(KeyValueLines.encode(report));
        lines.put("level", Integer.toString(level));
        lines.put("applied_level", Integer.toString(appliedLevel));
        address.ifPresent(own -> {
            lines.put("http", own.http());
            lines.put("raft", own.raft());
        });
        lines.put("takes_part", Boolean.toString(takesPart));
        lines.put("joining", Boolean.toString(joining));
        lines.put("members_index", Long.toString(membersIndex));
        lines.put("members", KeyValueLines.joined(members));
        leader.ifPresent(node -> lines.put("leader", node));
        return KeyValueLines.encode(lines);
    }

    static Introduction decode(byte[] bytes) {
        Map<String, String> lines = KeyValueLines.decode(bytes);
        return new Introduction(
                KeyValueLines.report(bytes),
                Integer.parseInt(lines.getOrDefault("level", "1")),
                Integer.parseInt(lines.getOrDefault("applied_level", "1")),
                Optional.ofNullable(lines.get("raft"))
                        .map(raft -> new NodeAddress(KeyValueLines.required(lines, "http"), raft)),
                Boolean.parseBoolean(lines.getOrDefault("takes_part", "true")),
                Boolean.parseBoolean(lines.get("joining")),
                Long.parseLong(lines.getOrDefault("members_index", "-1")),
                KeyValueLines.parted(lines.getOrDefault("members", "")),
                Optional.ofNullable(lines.get("leader")));
    }
}
