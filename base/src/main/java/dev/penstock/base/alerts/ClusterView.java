package dev.penstock.base.alerts;

import dev.penstock.base.ports.LeaderView.Role;
import dev.penstock.base.status.MemberView;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Progress;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one node knows of all nodes at one moment.
 *
 * @param self id of that node
 * @param wallMillis the time on its clock
 * @param featureLevel of the cluster, as that node has applied it
 * @param nodes the nodes that answer, by id; it always has {@code self}
 */
public record ClusterView(String clusterId, String self, long wallMillis, int featureLevel, Map<String, Seen> nodes) {

    /** A node that has not applied what was committed this long ago is not in step. Under full load it takes far less. */
    public static final int IN_STEP_SECONDS = 8;

    /**
     * A node that answers.
     *
     * @param clockAheadMillis how far its clock is ahead of that of {@code self}; 0 if it does not say
     * @param dueIndex what was committed {@link #IN_STEP_SECONDS} before it was asked
     */
    public record Seen(NodeStatus status, long clockAheadMillis, long dueIndex) {}

    public ClusterView {
        nodes = Collections.unmodifiableMap(new TreeMap<>(nodes));
    }

    public Optional<NodeStatus> status(String id) {
        return Optional.ofNullable(nodes.get(id)).map(Seen::status);
    }

    /** The node that answers, leads in the highest term, and hears from a majority. */
    public Optional<String> leader() {
        return nodes.entrySet().stream()
                .filter(node -> leadsMajority(node.getValue().status()))
                .max(Comparator.comparingLong(
                        node -> node.getValue().status().raft().term()))
                .map(Map.Entry::getKey);
    }

    private static boolean leadsMajority(NodeStatus node) {
        MemberView members = node.membership();
        int voters = members.voters().size();
        return node.raft().role() == Role.LEADER && voters - members.silent().size() >= majorityOf(voters);
    }

    public Optional<NodeStatus> leaderStatus() {
        return leader().flatMap(this::status);
    }

    /** A leader and its term. */
    public record Led(String leader, long term) {}

    /** The {@link #leader}, or the one that its followers name if only they answer. */
    public Optional<Led> led() {
        Optional<String> answering = leader();
        return nodes.entrySet().stream()
                .flatMap(node -> {
                    Progress raft = node.getValue().status().raft();
                    Optional<String> named = answering.isPresent()
                            ? answering.filter(node.getKey()::equals)
                            : raft.leader().filter(id -> !nodes.containsKey(id));
                    return named.map(id -> new Led(id, raft.term())).stream();
                })
                .max(Comparator.comparingLong(Led::term));
    }

    public boolean hasLeader() {
        return led().isPresent();
    }

    /** Raft's voters as the leader knows them, else as this node does. A node that has no log yet takes its peers. */
    public List<String> voters() {
        return leaderStatus()
                .or(() -> status(self))
                .map(NodeStatus::membership)
                .map(members -> members.voters().isEmpty() ? members.peers() : members.voters())
                .orElse(List.of(self));
    }

    /** The highest index that a node knows to be committed. */
    public long commitIndex() {
        return nodes.values().stream()
                .mapToLong(node -> node.status().raft().commitIndex())
                .max()
                .orElse(0);
    }

    public static int majorityOf(int voters) {
        return voters / 2 + 1;
    }

    public Subject cluster() {
        return new Subject(Subject.Kind.CLUSTER, clusterId);
    }
}
