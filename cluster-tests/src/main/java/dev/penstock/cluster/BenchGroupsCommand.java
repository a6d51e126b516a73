package dev.penstock.cluster;

import dev.penstock.cluster.bench.BesideGroups;
import dev.penstock.cluster.bench.GroupsBench;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench groups}. */
@Command(
        name = "groups",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures the cost of many groups, in parts, each on a new cluster.",
            "leases: heap of the nodes with very many messages in flight (target: 200 MiB each), and whether all of them outlive"
                    + " SIGKILL of all nodes;",
            "idle: ingestion beside idle groups, compared with none (target: at most 10 %% slower);",
            "rare: time from commit to delivery when a filter matches very few events (target: 1 s);",
            "waiting: time from insert to delivery beside many groups that wait for other tables (target: median 100 ms);",
            "scanning: the same beside groups whose filters read old events and match none."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a target was missed."})
final class BenchGroupsCommand implements Callable<Integer> {
    @Option(
            names = "--parts",
            split = ",",
            defaultValue = "leases,idle,rare,waiting,scanning",
            description = "Parts to measure. Default: ${DEFAULT-VALUE}.")
    private Set<GroupsBench.Part> parts = Set.of();

    @Option(
            names = "--in-flight",
            defaultValue = "1000000",
            description = "leases: messages in flight, 100,000 in each group. Default: ${DEFAULT-VALUE}.")
    private int inFlight;

    @Option(
            names = "--groups",
            defaultValue = "100",
            description = "idle: number of idle groups. Default: ${DEFAULT-VALUE}.")
    private int groups;

    @Option(
            names = "--rows",
            defaultValue = "200000",
            description = "idle: rows in each run. Default: ${DEFAULT-VALUE}.")
    private int rows;

    @Option(
            names = "--rounds",
            defaultValue = "5",
            description = "idle: number of runs of each kind, for the median. Default: ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--every",
            defaultValue = "100000",
            description = "rare: one of this many events matches. Default: ${DEFAULT-VALUE}.")
    private int every;

    @Option(
            names = "--matches",
            defaultValue = "10",
            description = "rare: matches to wait for. Default: ${DEFAULT-VALUE}.")
    private int matches;

    @Option(
            names = "--rate",
            defaultValue = "10000",
            description = "rare: rows written each second. Default: ${DEFAULT-VALUE}.")
    private int rate;

    @Option(
            names = "--waiting-groups",
            defaultValue = "900",
            description = "waiting: number of other groups. Default: ${DEFAULT-VALUE}.")
    private int waitingGroups;

    @Option(
            names = "--scanning-groups",
            defaultValue = "100",
            description = "scanning: number of other groups. Default: ${DEFAULT-VALUE}.")
    private int scanningGroups;

    @Option(
            names = "--old-rows",
            defaultValue = "200000",
            description = "scanning: events that each of these groups reads. Default: ${DEFAULT-VALUE}.")
    private int oldRows;

    @Option(
            names = "--transactions",
            defaultValue = "20",
            description = "waiting, scanning: transactions written each second. Default: ${DEFAULT-VALUE}.")
    private int transactions;

    @Option(
            names = "--seconds",
            defaultValue = "20",
            description = "waiting, scanning: seconds to measure. Default: ${DEFAULT-VALUE}.")
    private int seconds;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("all numbers", inFlight, groups, rows, rounds, every, matches, rate);
        common.atLeastOne("all numbers", waitingGroups, scanningGroups, oldRows, transactions, seconds);
        GroupsBench.Options options = new GroupsBench.Options(
                parts,
                inFlight,
                groups,
                rows,
                rounds,
                every,
                matches,
                rate,
                new BesideGroups.Options(waitingGroups, scanningGroups, oldRows, transactions, seconds),
                common.httpPort,
                common.postgresPort);
        return common.run(new GroupsBench(options, common.talk()));
    }
}
