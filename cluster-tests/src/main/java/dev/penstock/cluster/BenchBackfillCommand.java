package dev.penstock.cluster;

import dev.penstock.cluster.bench.BackfillBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench backfill}. */
@Command(
        name = "backfill",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures how fast the existing rows of a table get into the log.",
            "Also how long live rows of another table take to a consumer meanwhile (target: 1 s), and how many rows are read"
                    + " again after the leader was killed half way."
        },
        footer = {
            "",
            "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a target was missed, or the log does not hold"
                    + " each row once."
        })
final class BenchBackfillCommand implements Callable<Integer> {
    @Option(names = "--rows", defaultValue = "5000000", description = "Rows in the table. Default: ${DEFAULT-VALUE}.")
    private long rows;

    @Option(
            names = "--rate",
            defaultValue = "100",
            description = "Live rows written each second. Default: ${DEFAULT-VALUE}.")
    private int rate;

    @Mixin
    private BenchOptions common = new BenchOptions();

    @Override
    public Integer call() {
        common.atLeastOne("--rows and --rate", rows, rate);
        BackfillBench.Options options = new BackfillBench.Options(rows, rate, common.httpPort, common.postgresPort);
        return common.run(new BackfillBench(options, common.talk()));
    }
}
