package dev.penstock.broker.features.members;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.status.Details;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.SourceProgress;
import dev.penstock.base.status.Worker;
import dev.penstock.storage.model.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Rules for the nodes that could not do all of a leader's work. Pure. */
public final class FitnessRules {

    /** The alerts about work that stands still, with the kind of their workers. */
    private static final Map<AlertCode, Worker.Kind> STANDSTILLS = Map.of(
            AlertCode.SOURCE_RETRYING, Worker.Kind.SOURCE,
            AlertCode.WEBHOOK_FAILING, Worker.Kind.WEBHOOK,
            AlertCode.SINK_FAILING, Worker.Kind.SINK,
            AlertCode.SINK_DISABLED, Worker.Kind.SINK);

    private FitnessRules() {}

    /** A node has at most one finding for its sources, and one for its webhooks and sinks. */
    public static List<Finding> evaluate(ClusterView view) {
        List<Finding> findings = new ArrayList<>();
        for (String id : view.nodes().keySet()) {
            Map<Boolean, List<Worker>> failing = obstacles(view, id).keySet().stream()
                    .filter(worker -> !able(view, worker).isEmpty() || isRead(view, worker))
                    .collect(Collectors.partitioningBy(worker -> worker.kind() == Worker.Kind.SOURCE));
            failing.values().stream()
                    .filter(workers -> !workers.isEmpty())
                    .forEach(workers -> findings.add(unfit(view, id, workers)));
        }
        return findings;
    }

    /** Adds to an alert about work that stands still that another leader would not help. */
    public static Finding explained(ClusterView view, Finding finding) {
        Worker.Kind kind = STANDSTILLS.get(finding.code());
        if (kind == null
                || view.nodes().size() < 2
                || !able(view, new Worker(kind, finding.subject().name())).isEmpty()) {
            return finding;
        }
        String all = " It fails on all nodes that answer ("
                + String.join(", ", view.nodes().keySet()) + "), so the leadership stays where it is.";
        return new Finding(
                finding.code(),
                finding.subject(),
                finding.summary().then(all),
                finding.fix(),
                finding.beganWallMillis());
    }

    private static Map<Worker, Failure> obstacles(ClusterView view, String id) {
        return view.status(id).map(NodeStatus::details).map(Details::obstacles).orElse(Map.of());
    }

    private static List<String> able(ClusterView view, Worker worker) {
        return view.nodes().keySet().stream()
                .filter(id -> !obstacles(view, id).containsKey(worker))
                .toList();
    }

    /** The stream of a source goes on after a change of its password, so nothing else shows that no node could open it again. */
    private static boolean isRead(ClusterView view, Worker worker) {
        return worker.kind() == Worker.Kind.SOURCE
                && view.leaderStatus()
                        .map(leader -> leader.sources().get(worker.name()))
                        .filter(report -> report.progress().code().equals(SourceProgress.OK))
                        .isPresent();
    }

    private static Finding unfit(ClusterView view, String id, List<Worker> workers) {
        Worker first = workers.get(0);
        boolean ofSources = first.kind() == Worker.Kind.SOURCE;
        List<String> names = workers.stream()
                .map(one -> one.kind().word() + " " + one.name())
                .toList();
        List<String> able = able(view, first);
        String others = able.isEmpty()
                ? " It fails on all nodes, so the stream goes on only for as long as its connection lasts."
                : " It works on " + String.join(", ", able) + ".";
        Failure summary = Words.ending(
                        "Node " + id + " could not " + (ofSources ? "read " : "send to ") + Words.names(names)
                                + " as the leader: ",
                        obstacles(view, id).getOrDefault(first, Failure.NONE))
                .then(others);
        return ofSources
                ? new Finding(
                        AlertCode.NODE_WITHOUT_SOURCE,
                        Subject.node(id),
                        summary,
                        "Give " + id
                                + " the present password and the same settings as the other nodes, and let it reach the database"
                                + " and pass `pg_hba.conf`. It tries again by itself, and reads a changed password file without a restart.")
                : new Finding(
                        AlertCode.NODE_WITHOUT_SINK,
                        Subject.node(id),
                        summary,
                        "Give " + id
                                + " the same `cluster.master_key` and the same section `aws` as the other nodes, with the files that"
                                + " these name. Restart it if you have changed its configuration.");
    }
}
