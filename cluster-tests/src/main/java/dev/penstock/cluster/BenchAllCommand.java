package dev.penstock.cluster;

import dev.penstock.cluster.bench.Benchmark;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench all}. */
@Command(
        name = "all",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Runs ingest, deliver, latency and backlog with their defaults: some 20 minutes on two cores.",
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage, 8 the log does not hold what was written."})
final class BenchAllCommand implements Callable<Integer> {
    @Option(
            names = "--peers",
            description =
                    "Also measure ElasticMQ and the Debezium Engine. Build them first: mvn -Ppeers -Dquick package.")
    private boolean peers;

    @Mixin
    private ReportOptions common = new ReportOptions();

    @Override
    public Integer call() {
        List<Benchmark> all = new ArrayList<>();
        all.add(new BenchIngestCommand().benchmark(common, peers));
        all.add(new BenchDeliverCommand().benchmark(common, false));
        if (peers) {
            all.add(new BenchDeliverCommand().benchmark(common, true));
        }
        all.add(new BenchLatencyCommand().benchmark(common));
        all.add(new BenchBacklogCommand().benchmark(common));
        return common.run(all);
    }
}
