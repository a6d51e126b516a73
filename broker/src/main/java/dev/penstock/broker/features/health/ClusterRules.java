package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Rules for the cluster as a whole: its leader, its logs and its version. Pure. */
final class ClusterRules {

    private ClusterRules() {}

    static List<Finding> evaluate(ClusterView view) {
        List<Finding> findings = new ArrayList<>(differingLogs(view));
        if (!view.hasLeader()) {
            findings.add(leaderless(view));
        }
        unfinishedUpgrade(view).ifPresent(findings::add);
        differingVersions(view).ifPresent(findings::add);
        return findings;
    }

    /** A node that reaches no majority cannot know whether the others have a leader, so it speaks of itself only. */
    private static Finding leaderless(ClusterView view) {
        List<String> voters = view.voters();
        List<String> answering =
                voters.stream().filter(view.nodes()::containsKey).toList();
        if (answering.size() >= ClusterView.majorityOf(voters.size())) {
            return new Finding(
                    AlertCode.NO_LEADER,
                    view.cluster(),
                    "Nothing is stored or delivered, because the nodes that answer (" + Words.names(answering)
                            + ") have no leader.",
                    "Let the nodes reach each other's Raft ports, and fix their disks if other alerts name them."
                            + " The log of each node says why its elections fail.");
        }
        return new Finding(
                AlertCode.NO_MAJORITY,
                Subject.node(view.self()),
                "Node " + view.self() + " reaches only " + answering.size() + " of " + voters.size()
                        + " members, so either it is cut off or the others are down.",
                "Ask the other nodes with `penstock status --url URL,URL`. If they serve, repair the network of "
                        + view.self() + "; if they are down, start them.");
    }

    private record Place(int streamId, String stream, long end) {}

    private static List<Finding> differingLogs(ClusterView view) {
        Map<Place, Map<String, String>> digests = new LinkedHashMap<>();
        view.nodes().forEach((id, node) -> {
            if (node.status().membership().isMember()) {
                node.status()
                        .log()
                        .streams()
                        .forEach(stream -> digests.computeIfAbsent(
                                        new Place(stream.id(), stream.name(), stream.end()), place -> new TreeMap<>())
                                .put(id, stream.digest()));
            }
        });
        return digests.entrySet().stream()
                .filter(place -> Set.copyOf(place.getValue().values()).size() > 1)
                .map(place -> new Finding(
                        AlertCode.LOGS_DIFFER,
                        new Subject(Subject.Kind.STREAM, place.getKey().stream()),
                        "The nodes " + Words.names(place.getValue().keySet())
                                + " do not all have the same events before" + " offset "
                                + place.getKey().end() + ".",
                        "Start every member, so that a majority can decide: the node that differs then stops, and"
                                + " repairs itself at its next start. `penstock cluster` shows the digests."))
                .toList();
    }

    private static int newestLevel(ClusterView view) {
        return view.nodes().values().stream()
                .mapToInt(node -> node.status().program().featureLevel())
                .max()
                .orElse(0);
    }

    private static List<String> olderNodes(ClusterView view) {
        int newest = newestLevel(view);
        return view.nodes().entrySet().stream()
                .filter(node -> node.getValue().status().program().featureLevel() < newest)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Optional<Finding> unfinishedUpgrade(ClusterView view) {
        if (newestLevel(view) <= view.featureLevel() || !view.hasLeader()) {
            return Optional.empty();
        }
        List<String> older = olderNodes(view);
        return Optional.of(new Finding(
                AlertCode.UPGRADE_UNFINISHED,
                view.cluster(),
                "The cluster has feature level " + view.featureLevel() + " of " + newestLevel(view)
                        + ", so the features of the new version are not available yet.",
                (older.isEmpty() ? "Run" : "Upgrade " + Words.names(older) + ", then run")
                        + " `penstock cluster finalize-upgrade` while all members are up."));
    }

    private static Optional<Finding> differingVersions(ClusterView view) {
        List<String> older = olderNodes(view);
        return older.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        AlertCode.VERSIONS_DIFFER,
                        view.cluster(),
                        "For more than a week, an older version has run on " + Words.names(older) + ".",
                        "Start the version of the other nodes there, then run `penstock cluster finalize-upgrade`."));
    }
}
