package dev.penstock.cluster;

import dev.penstock.cluster.bench.Benchmark;
import dev.penstock.cluster.bench.IngestBench;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench ingest}. */
@Command(
        name = "ingest",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description =
                "Measures how fast a backlog gets from Postgres into the log, beside a bare reader of an equal slot.",
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 the log does not hold what was written."})
final class BenchIngestCommand implements Callable<Integer> {
    @Option(names = "--rows", description = "Rows of the backlog. Default: ${DEFAULT-VALUE}.")
    private long rows = 500_000;

    @Option(names = "--rows-per-transaction", description = "Rows in each transaction. Default: ${DEFAULT-VALUE}.")
    private int rowsPerTransaction = 100;

    @Option(
            names = "--peers",
            description = "Also measure the Debezium Engine. Build it first: mvn -Ppeers -Dquick package.")
    private boolean peers;

    @Mixin
    private ReportOptions common = new ReportOptions();

    Benchmark benchmark(ReportOptions options, boolean withPeers) {
        BenchOptions bench = options.bench;
        bench.atLeastOne("--rows and --rows-per-transaction", rows, rowsPerTransaction);
        return new IngestBench(
                new IngestBench.Options(
                        rows, rowsPerTransaction, options.rounds(), bench.httpPort, bench.postgresPort, withPeers),
                bench.talk());
    }

    @Override
    public Integer call() {
        return common.run(benchmark(common, peers));
    }
}
