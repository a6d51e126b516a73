package dev.penstock.cluster;

import dev.penstock.cluster.bench.SinksBench;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench sinks}. */
@Command(
        name = "sinks",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures sinks beside other ways to the same destination, and what a transform costs.",
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 a destination does not hold what was written."})
final class BenchSinksCommand implements Callable<Integer> {
    private static final long QUICK_ROWS = 200_000;

    @Option(names = "--parts", split = ",", description = "What to measure: ${COMPLETION-CANDIDATES}. Default: all.")
    private Set<SinksBench.Part> parts = EnumSet.allOf(SinksBench.Part.class);

    @Option(names = "--rows", description = "Rows of each round. Default: ${DEFAULT-VALUE}.")
    private long rows = 300_000;

    @Option(names = "--rows-per-transaction", description = "Rows in each transaction. Default: ${DEFAULT-VALUE}.")
    private int rowsPerTransaction = 100;

    @Option(
            names = "--quick",
            description = "Take about three minutes: one round after the warm-up, of at most 200,000 rows.")
    private boolean quick;

    @Mixin
    private ReportOptions common = new ReportOptions();

    @Override
    public Integer call() {
        BenchOptions bench = common.bench;
        bench.atLeastOne("--rows and --rows-per-transaction", rows, rowsPerTransaction);
        return common.run(new SinksBench(
                new SinksBench.Options(
                        parts,
                        quick ? Math.min(rows, QUICK_ROWS) : rows,
                        rowsPerTransaction,
                        quick ? 1 : common.rounds(),
                        bench.httpPort,
                        bench.postgresPort),
                bench.talk()));
    }
}
