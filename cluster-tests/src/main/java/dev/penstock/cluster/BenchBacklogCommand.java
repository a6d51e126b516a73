package dev.penstock.cluster;

import dev.penstock.cluster.bench.BacklogBench;
import dev.penstock.cluster.bench.Benchmark;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench backlog}. */
@Command(
        name = "backlog",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures what a long log, many groups and ingestion at full speed cost SQS consumers.",
            "Runs a second cluster, on ports that are 3 higher. 20 million rows need several GB of disk."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage."})
final class BenchBacklogCommand implements Callable<Integer> {
    @Option(names = "--rows", description = "Events in the large cluster. Default: ${DEFAULT-VALUE}.")
    private long rows = 20_000_000;

    @Option(names = "--groups", description = "Groups in the large cluster. Default: ${DEFAULT-VALUE}.")
    private int groups = 100;

    @Option(
            names = "--base-rows",
            description = "Events in the small cluster, and rows of each ingestion. Default: ${DEFAULT-VALUE}.")
    private long baseRows = 1_000_000;

    @Option(names = "--seconds", description = "Seconds of each run. Default: ${DEFAULT-VALUE}.")
    private int seconds = 10;

    @Mixin
    private ReportOptions common = new ReportOptions();

    Benchmark benchmark(ReportOptions options) {
        options.bench.atLeastOne("--rows, --groups, --base-rows and --seconds", rows, groups, baseRows, seconds);
        return new BacklogBench(
                new BacklogBench.Options(
                        rows,
                        groups,
                        baseRows,
                        seconds,
                        options.rounds(),
                        options.bench.httpPort,
                        options.bench.postgresPort),
                options.bench.talk());
    }

    @Override
    public Integer call() {
        return common.run(benchmark(common));
    }
}
