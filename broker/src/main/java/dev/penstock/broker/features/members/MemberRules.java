package dev.penstock.broker.features.members;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.ClusterView.Seen;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.MemberView;
import dev.penstock.base.status.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Rules that compare each member with the others: whether it is in step, its peers and its clock. Pure. */
public final class MemberRules {

    /** A member that is not in step has the first of these that applies. */
    public static final List<AlertCode> OUT_OF_STEP =
            List.of(AlertCode.NODE_UNREACHABLE, AlertCode.DISK_STALLED, AlertCode.NODE_CUT_OFF, AlertCode.NODE_BEHIND);

    /** A slow answer makes a clock seem late by up to two seconds. */
    private static final long CLOCK_TOLERANCE_MILLIS = 5_000;

    private MemberRules() {}

    public static List<Finding> evaluate(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (String id : view.voters()) {
            outOfStep(view, id).ifPresent(findings::add);
        }
        long usualMillis = usualClock(view);
        view.nodes().forEach((id, node) -> {
            differingPeers(view, id, node.status()).ifPresent(findings::add);
            differingClock(id, node, usualMillis).ifPresent(findings::add);
        });
        return findings;
    }

    public static boolean isInStep(ClusterView view, String id) {
        return view.hasLeader()
                && outOfStep(view, id).isEmpty()
                && view.status(id)
                        .map(NodeStatus::details)
                        .map(Details::caughtUp)
                        .orElse(true);
    }

    private static Optional<Finding> outOfStep(ClusterView view, String id) {
        Seen node = view.nodes().get(id);
        if (node == null) {
            return Optional.of(unreachable(view, id));
        }
        return stalled(id, node.status())
                .or(() -> cutOff(view, id, node.status()))
                .or(() -> behind(view, id, node));
    }

    private static Finding unreachable(ClusterView view, String id) {
        boolean inRaft = view.leaderStatus()
                .map(NodeStatus::membership)
                .filter(members -> !members.silent().contains(id))
                .isPresent();
        return new Finding(
                AlertCode.NODE_UNREACHABLE,
                Subject.node(id),
                "Node " + id + " does not answer " + view.self() + " on its HTTP port"
                        + (inRaft ? ", although it responds in Raft." : ": it is down, starting or cut off."),
                "Start " + id + " or repair its network; its `/health/ready` and its log say why it does not take part."
                        + " If its data is lost, start it with an empty directory and run `penstock cluster replace-node "
                        + id + "`.");
    }

    private static Optional<Finding> stalled(String id, NodeStatus node) {
        DiskSpeed speed = node.details().speed();
        if (!speed.stalled()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                AlertCode.DISK_STALLED,
                Subject.node(id),
                "The disk of node " + id + " has finished no write for " + Words.duration(speed.waitMillis()) + ".",
                "Repair or reattach the volume of its data directory; `dmesg` on that machine may show the"
                        + " cause. The node returns by itself when the disk does."));
    }

    private static Optional<Finding> cutOff(ClusterView view, String id, NodeStatus node) {
        if (view.leader().isEmpty()) {
            return Optional.empty();
        }
        String leader = view.leader().get();
        if (!node.membership().isMember()) {
            return Optional.of(new Finding(
                    AlertCode.NODE_CUT_OFF,
                    Subject.node(id),
                    "The process that answers as " + id + " is not a member with its present data directory.",
                    "Wait if it is joining. Otherwise run `penstock cluster replace-node " + id + "`."));
        }
        boolean silent = view.leaderStatus()
                .map(NodeStatus::membership)
                .filter(members -> members.silent().contains(id))
                .isPresent();
        if (silent || !node.raft().leader().equals(view.leader())) {
            return Optional.of(new Finding(
                    AlertCode.NODE_CUT_OFF,
                    Subject.node(id),
                    "Node " + id + " runs, but has no contact with the leader " + leader + " in Raft.",
                    "Let both nodes reach each other's Raft port. Their logs name a certificate that is refused."));
        }
        return brokenLinks(view, id, node);
    }

    /** Such a node cannot forward requests to these nodes when they lead. */
    private static Optional<Finding> brokenLinks(ClusterView view, String id, NodeStatus node) {
        List<String> unreachable = node.membership().unreachable().stream()
                .filter(other ->
                        view.nodes().containsKey(other) && view.voters().contains(other))
                .toList();
        return unreachable.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        AlertCode.NODE_CUT_OFF,
                        Subject.node(id),
                        "Node " + id + " gets no answer from " + Words.names(unreachable) + ", which " + view.self()
                                + " reaches.",
                        "Let " + id + " reach the HTTP ports of all other nodes, at the addresses in its `peers`."));
    }

    private static Optional<Finding> behind(ClusterView view, String id, Seen node) {
        long applied = Math.max(0, node.status().raft().appliedIndex());
        if (applied >= node.dueIndex() || !view.hasLeader()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                AlertCode.NODE_BEHIND,
                Subject.node(id),
                "Node " + id + " is more than " + ClusterView.IN_STEP_SECONDS + " seconds behind: it has applied the"
                        + " Raft log up to index " + applied + " of " + Math.max(view.commitIndex(), node.dueIndex())
                        + ".",
                "Wait if it is catching up; `penstock cluster` shows its lag. If the lag grows, check the disk,"
                        + " processor and network of " + id + "."));
    }

    private static Optional<Finding> differingPeers(ClusterView view, String id, NodeStatus node) {
        MemberView members = node.membership();
        if (members.peers().equals(view.voters()) && members.moved().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                AlertCode.PEERS_DIFFER,
                Subject.node(id),
                "The configuration of " + id + " " + difference(members, view.voters()) + ".",
                "Replace `peers` in its configuration with the output of `penstock cluster peers`, and restart it."
                        + removal(members, view.voters())));
    }

    private static String difference(MemberView members, List<String> voters) {
        return members.peers().equals(voters)
                ? "has an old address of " + Words.names(members.moved())
                : "lists the peers " + String.join(", ", members.peers()) + ", but the members are "
                        + String.join(", ", voters);
    }

    /** An operator who takes a node out of {@code peers} may believe that this removes it. */
    private static String removal(MemberView members, List<String> voters) {
        return voters.stream()
                .filter(voter -> !members.peers().contains(voter))
                .findFirst()
                .map(voter ->
                        " If " + voter + " should not be a member, run `penstock cluster remove-node " + voter + "`.")
                .orElse("");
    }

    /** The median of the clocks; of two in the middle, the one that is nearer to this node's own. */
    private static long usualClock(ClusterView view) {
        long[] ahead = view.nodes().values().stream()
                .mapToLong(Seen::clockAheadMillis)
                .sorted()
                .toArray();
        long lower = ahead[(ahead.length - 1) / 2];
        long upper = ahead[ahead.length / 2];
        return Math.abs(lower) <= Math.abs(upper) ? lower : upper;
    }

    private static Optional<Finding> differingClock(String id, Seen node, long usualMillis) {
        long ahead = node.clockAheadMillis() - usualMillis;
        if (Math.abs(ahead) <= CLOCK_TOLERANCE_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                AlertCode.CLOCK_DIFFERS,
                Subject.node(id),
                "The clock of node " + id + " is about " + Words.duration(Math.abs(ahead))
                        + (ahead > 0 ? " ahead of" : " behind") + " those of the other nodes.",
                "Synchronize the clocks of all nodes, for example with `timedatectl set-ntp true`."));
    }
}
