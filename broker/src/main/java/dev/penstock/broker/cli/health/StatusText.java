package dev.penstock.broker.cli.health;

import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.client.Alert;
import dev.penstock.client.ClusterInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The lines of {@code penstock status} about the cluster, its nodes and its alerts. Pure. */
final class StatusText {

    private static final String CONTINUED = " ".repeat(StatusCommand.INDENT);

    private StatusText() {}

    static List<String> cluster(NodeAnswers answers) {
        NodeAnswer preferred = answers.preferred();
        ClusterInfo cluster = preferred.cluster();
        String leader = preferred.hasLeader()
                ? "leader " + cluster.leader()
                : answers.othersMayServe() ? "leader unknown" : "NO LEADER";
        List<String> lines = new ArrayList<>();
        lines.add("cluster  " + cluster.clusterId() + ": " + preferred.nodesUp() + " of "
                + cluster.nodes().size() + " nodes up, " + leader + ", term " + cluster.term());
        if (answers.othersMayServe()) {
            lines.add(
                    CONTINUED + "This is only what " + preferred.name() + " sees, and it reaches no majority. The other"
                            + " nodes may be serving: give their URLs with --url.");
        }
        lines.add(CONTINUED + answers.mayFail() + (answers.mayFail() == 1 ? " node" : " nodes") + " may still fail");
        answers.differing().forEach(other -> lines.add("view     differs: " + view(other, cluster)));
        answers.failures().forEach((url, reason) -> lines.add("url      " + url + ": " + reason));
        for (ClusterInfo.Node node : cluster.nodes()) {
            if (node.role().equals("down")) {
                String state = node.id().equals(cluster.node()) ? "starting" : "down";
                lines.add("node     " + node.id() + ": " + state + "; " + node.http()
                        + "/health/ready or its log says why");
            } else if (preferred.hasLeader() && !NodeAnswers.isInStep(node)) {
                lines.add("node     " + node.id() + ": not in step" + lag(node));
            }
        }
        Optional.ofNullable(cluster.history()).map(StatusText::history).ifPresent(lines::add);
        return lines;
    }

    private static String history(ClusterInfo.History history) {
        return "history  " + history.id()
                + history.ancestors().stream()
                        .findFirst()
                        .map(parent -> ", restored from " + parent.clusterId()
                                + (parent.id() == null ? "" : " (" + parent.id() + ")") + " at Raft index "
                                + parent.logIndex())
                        .orElse("");
    }

    private static String lag(ClusterInfo.Node node) {
        long entries = Objects.requireNonNullElse(node.lagEntries(), 0L);
        return entries == 0 ? "" : ", " + entries + (entries == 1 ? " entry" : " entries") + " behind";
    }

    private static String view(NodeAnswer other, ClusterInfo preferred) {
        ClusterInfo its = other.cluster();
        if (!its.clusterId().equals(preferred.clusterId())) {
            return other.url() + " is a node of another cluster, " + its.clusterId();
        }
        return other.name() + " reaches " + other.nodesUp() + " of "
                + its.nodes().size() + " nodes, and "
                + (other.hasLeader()
                        ? "names " + its.leader() + " as the leader of term " + its.term()
                        : "knows no leader");
    }

    /** @param most number of alerts to show */
    static List<String> alerts(List<Alert> alerts, int most) {
        List<String> lines = new ArrayList<>();
        alerts.stream().limit(most).forEach(alert -> {
            lines.add(String.format(
                    Locale.ROOT,
                    "%-8s %s %s, since %s",
                    alert.severity(),
                    alert.code(),
                    alert.subject(),
                    alert.since()));
            lines.add(CONTINUED + printable(alert.summary()));
            lines.add(CONTINUED + "fix: " + printable(alert.fix()));
        });
        if (alerts.size() > most) {
            lines.add("alerts   " + (alerts.size() - most) + " more, which are not more urgent: penstock status --all");
        }
        return lines;
    }

    /** @param most number of workers to show */
    static List<String> dueWork(List<NodeAnswer.WorkerLag> workers, int most) {
        List<String> lines = workers.stream()
                .filter(worker -> worker.lagSeconds() >= 1)
                .limit(most)
                .map(worker -> "due      " + worker.kind() + " " + worker.name() + ": its oldest work has waited for "
                        + Quantities.age(worker.lagSeconds()))
                .toList();
        return lines.isEmpty() && !workers.isEmpty() ? List.of("due      no work has waited for a second") : lines;
    }

    /** Alerts quote the names of tables and the messages of Postgres, which may have any character. */
    private static String printable(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }
}
