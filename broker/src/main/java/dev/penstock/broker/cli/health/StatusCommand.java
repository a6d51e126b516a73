package dev.penstock.broker.cli.health;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.cli.common.BacklogText;
import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.Lines;
import dev.penstock.broker.cli.common.Quantities;
import dev.penstock.client.Alert;
import dev.penstock.client.Backfill;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the state of the cluster, also as exit code. */
@Command(
        name = "status",
        description = "Shows the state of the cluster and its alerts.",
        footer = {
            "",
            "It asks the nodes at all URLs, and prefers the view of a majority.",
            "Exit codes: 0 all members are in step and no alert is a warning or critical, 1 otherwise, 6 no leader is known or answers."
        })
public final class StatusCommand extends ClientCommand implements Callable<Integer> {

    /** Width of the word with which each line begins. */
    public static final int INDENT = 9;

    private static final int MOST_BACKFILLS = 5;

    /** Limits that keep the output short. */
    private static final int MOST_GROUPS = 20;

    private static final int MOST_ALERTS = 20;
    private static final int MOST_WORKERS = 20;

    @Option(names = "--all", description = "Show all alerts, groups and due work. Default: the 20 most urgent of each.")
    private boolean all;

    @Override
    public Integer call() throws JsonProcessingException {
        NodeAnswers answers = AskedNodes.of(session);
        if (session.isJson()) {
            session.out().println(json(answers));
            return answers.exitCode();
        }
        PrintWriter out = Lines.wrapping(session.report(), INDENT);
        NodeAnswer preferred = answers.preferred();
        StatusText.cluster(answers).forEach(out::println);
        ClusterNotices.upgrade(preferred.cluster()).ifPresent(out::println);
        ClusterNotices.skipped(preferred.cluster()).forEach(out::println);
        StatusText.alerts(preferred.alerts(), all ? Integer.MAX_VALUE : MOST_ALERTS)
                .forEach(out::println);
        boolean served = printSourcesAndGroups(out, preferred);
        StatusText.dueWork(preferred.workers(), all ? Integer.MAX_VALUE : MOST_WORKERS)
                .forEach(out::println);
        if (answers.needsAction()) {
            session.err().println("next: docs/production/runbook.md says what to do");
        }
        return served || answers.exitCode() != ExitCode.OK ? answers.exitCode() : ExitCode.UNAVAILABLE;
    }

    private static String json(NodeAnswers answers) throws JsonProcessingException {
        NodeAnswer preferred = answers.preferred();
        if (answers.answers().size() + answers.failures().size() == 1) {
            return preferred.json();
        }
        ObjectNode json = NodeAnswer.JSON.readValue(preferred.json(), ObjectNode.class);
        ArrayNode views = json.putArray("views");
        for (NodeAnswer one : answers.answers()) {
            views.addObject()
                    .put("url", one.url())
                    .put("node", one.cluster().node())
                    .put("leader", one.cluster().leader())
                    .put("term", one.cluster().term())
                    .put("agrees", one.agreesWith(preferred));
        }
        answers.failures()
                .forEach((url, reason) -> views.addObject().put("url", url).put("error", reason));
        return json.toString();
    }

    /** Returns false if the leader, which alone knows the groups and backfills, cannot be asked or does not answer. */
    private boolean printSourcesAndGroups(PrintWriter out, NodeAnswer preferred) {
        ClusterInfo cluster = preferred.cluster();
        boolean reachesLeader = cluster.nodes().stream()
                .anyMatch(node ->
                        node.id().equals(cluster.leader()) && !node.role().equals("down"));
        boolean serves = reachesLeader
                && cluster.nodes().stream()
                        .noneMatch(node -> node.id().equals(cluster.node()) && !NodeAnswers.isInStep(node));
        PenstockClient client = session.clientOf(preferred.url());
        for (ClusterInfo.Source source : cluster.sources()) {
            printSource(out, source, preferred.alerts());
            if (serves) {
                failedBackfills(client, source.name())
                        .forEach(one -> out.println("         backfill " + one.id() + " of " + one.table()
                                + " failed, rows are missing: " + one.reason()));
            }
        }
        if (cluster.sources().isEmpty()) {
            out.println("source   none configured");
        }
        if (!serves) {
            out.println("groups   unknown " + (preferred.hasLeader() ? "to " + preferred.name() : "without a leader"));
            return false;
        }
        try {
            printGroups(out, client.groups());
            return true;
        } catch (PenstockException e) {
            out.println("groups   unknown: " + e.detail());
            return !e.isUnavailable();
        }
    }

    private static void printSource(PrintWriter out, ClusterInfo.Source source, List<Alert> alerts) {
        String code = source.code().isEmpty() || source.code().equals("ok") ? "" : " (" + source.code() + ")";
        out.println("source   " + source.name() + ": " + source.state() + code + ", lag "
                + Quantities.lag(source.state(), source.lagBytes()) + ", confirmed " + source.confirmedLsn());
        String detail = Objects.requireNonNullElse(source.detail(), "");
        if (!detail.isEmpty()
                && !source.code().equals("paused")
                && alerts.stream()
                        .noneMatch(alert -> alert.subject().equals(source.name())
                                && alert.summary().contains(detail))) {
            out.println("         " + detail);
        }
        if (!source.uncovered().isEmpty()) {
            out.println("         no longer in the publication, so that changes are missing: "
                    + String.join(", ", source.uncovered()));
        }
    }

    /** Backfills that failed within the last day, unless a later one of the same table runs or succeeded. */
    private static List<Backfill> failedBackfills(PenstockClient client, String source) {
        Map<String, Backfill> newest = new TreeMap<>();
        try {
            for (Backfill one : client.sources().backfills(source)) {
                newest.merge(one.table(), one, (a, b) -> a.id() > b.id() ? a : b);
            }
        } catch (PenstockException e) {
            return List.of(); // a source that is only configured yet, or a key that may not see it
        }
        Instant since = Instant.now().minus(Duration.ofDays(1));
        return newest.values().stream()
                .filter(one -> one.state().equals("failed")
                        && Instant.parse(one.changedAt()).isAfter(since))
                .limit(MOST_BACKFILLS)
                .toList();
    }

    /** Groups with missing tables or columns first, then those with the oldest unacknowledged event. */
    private static List<GroupInfo> byUrgency(List<GroupInfo> groups) {
        return groups.stream()
                .sorted(Comparator.comparing(
                                (GroupInfo group) -> group.unpublishedTables().isEmpty()
                                        && group.missingColumns().isEmpty())
                        .thenComparing(Comparator.comparingDouble(GroupInfo::oldestUnsettledAge)
                                .reversed())
                        .thenComparing(
                                Comparator.comparingLong(GroupInfo::backlog).reversed()))
                .limit(MOST_GROUPS)
                .toList();
    }

    private void printGroups(PrintWriter out, List<GroupInfo> groups) {
        List<GroupInfo> shown = all || groups.size() <= MOST_GROUPS ? groups : byUrgency(groups);
        for (GroupInfo group : shown) {
            out.println("group    " + group.name() + ": backlog " + BacklogText.of(group) + ", in flight "
                    + group.inFlight() + ", oldest unsettled " + BacklogText.oldest(group));
            if (!group.unpublishedTables().isEmpty()) {
                out.println("         it gets no changes of " + String.join(", ", group.unpublishedTables())
                        + ": not published under this name; perhaps renamed, partitioned, or a child created later");
            }
            if (!group.missingColumns().isEmpty()) {
                out.println("         its filter or order uses " + String.join(", ", group.missingColumns())
                        + ": not published; perhaps renamed, or an old value without REPLICA IDENTITY FULL");
            }
        }
        if (shown.size() < groups.size()) {
            out.println("groups   " + (groups.size() - shown.size()) + " more, which are less urgent:"
                    + " penstock status --all");
        }
        if (groups.isEmpty()) {
            out.println("groups   none; create one: penstock groups create <name> --at earliest");
        }
    }
}
