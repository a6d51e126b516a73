package dev.penstock.broker.cli;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the state of the cluster, also as exit code. */
@Command(
        name = "status",
        description = "Shows the state of the cluster and its problems.",
        footer = {
            "",
            "Exit codes: 0 no problem, 1 a node is down, or a source or one of its tables is not read, 6 there is no leader."
        })
final class StatusCommand extends ClientCommand implements Callable<Integer> {

    /** Codes that /health/sources reports as healthy too. Only operators pause sources. */
    private static final Set<String> WELL = Set.of("ok", "paused");

    /** Width of the word with which each line begins. */
    static final int INDENT = 9;

    private static final int MOST_BACKFILLS = 5;

    /** Limit that keeps the output on one screen. */
    private static final int MOST_GROUPS = 20;

    @Option(names = "--all", description = "Show all groups. Default: the 20 most urgent ones.")
    private boolean all;

    @Override
    public Integer call() {
        PrintWriter out = Lines.wrapping(session.out(), INDENT);
        PenstockClient client = session.client();
        ClusterInfo cluster = client.cluster();
        String leader = cluster.leader();
        if (session.isJson()) {
            session.out().println(client.json("/v1/cluster"));
            return exitCode(cluster);
        }
        long up = cluster.nodes().stream()
                .filter(node -> !node.role().equals("down"))
                .count();
        out.println("cluster  " + cluster.clusterId() + ": " + up + " of "
                + cluster.nodes().size() + " nodes up, "
                + (leader == null ? "NO LEADER" : "leader " + leader) + ", term " + cluster.term());
        cluster.nodes().stream()
                .filter(node -> node.role().equals("down"))
                .forEach(node -> out.println(
                        "node     " + node.id() + ": down; " + node.http() + "/health/ready or its log says why"));
        ClusterCommand.upgrade(cluster).ifPresent(out::println);
        ClusterCommand.skipped(cluster).forEach(out::println);
        for (ClusterInfo.Source source : cluster.sources()) {
            String code = source.code().isEmpty() || source.code().equals("ok") ? "" : " (" + source.code() + ")";
            out.println("source   " + source.name() + ": " + source.state() + code + ", lag "
                    + Quantities.lag(source.state(), source.lagBytes()) + ", confirmed " + source.confirmedLsn());
            if (source.detail() != null
                    && !source.detail().isEmpty()
                    && !source.code().equals("paused")) {
                out.println("         " + source.detail());
            }
            if (!source.uncovered().isEmpty()) {
                out.println("         no longer in the publication, so that changes are missing: "
                        + String.join(", ", source.uncovered()));
            }
            if (leader != null) {
                failedBackfills(client, source.name())
                        .forEach(one -> out.println("         backfill " + one.id() + " of " + one.table()
                                + " failed, rows are missing: " + one.reason()));
            }
        }
        if (cluster.sources().isEmpty()) {
            out.println("source   none configured");
        }
        if (leader == null) {
            out.println("groups   unknown without a leader");
        } else {
            printGroups(out, client.groups());
            if (!areWell(cluster.sources())) {
                session.err().println("next: docs/runbook.md says what to do");
            }
        }
        return exitCode(cluster);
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

    private static int exitCode(ClusterInfo cluster) {
        if (cluster.leader() == null) {
            return ExitCode.UNAVAILABLE;
        }
        boolean allUp = cluster.nodes().stream().noneMatch(node -> node.role().equals("down"));
        return allUp && areWell(cluster.sources()) ? ExitCode.OK : ExitCode.FAILURE;
    }

    private static boolean areWell(List<ClusterInfo.Source> sources) {
        return sources.stream()
                .allMatch(source ->
                        WELL.contains(source.code()) && source.uncovered().isEmpty());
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
            out.println("group    " + group.name() + ": backlog " + group.backlog() + ", in flight " + group.inFlight()
                    + ", oldest unsettled " + Quantities.age(group.oldestUnsettledAge()));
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
                    + " ./penstock status --all");
        }
        if (groups.isEmpty()) {
            out.println("groups   none; create one: penstock groups create <name> --start earliest");
        }
    }
}
