package dev.penstock.cluster;

import dev.penstock.cluster.bench.Benchmark;
import dev.penstock.cluster.bench.LatencyBench;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench latency}. */
@Command(
        name = "latency",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Measures the time from the commit of a row to a waiting consumer, at steady rates.",
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage."})
final class BenchLatencyCommand implements Callable<Integer> {
    @Option(
            names = "--rates",
            split = ",",
            description = "Rows written each second, one run for each rate. Default: ${DEFAULT-VALUE}.")
    private List<Integer> rates = new ArrayList<>(List.of(20, 200, 1_000));

    @Option(names = "--seconds", description = "Seconds of each run. Default: ${DEFAULT-VALUE}.")
    private int seconds = 10;

    @Mixin
    private ReportOptions common = new ReportOptions();

    Benchmark benchmark(ReportOptions options) {
        BenchOptions bench = options.bench;
        bench.atLeastOne("--rates", rates.stream().mapToLong(one -> one).toArray());
        bench.atLeastOne("--seconds", seconds);
        return new LatencyBench(
                new LatencyBench.Options(rates, seconds, options.rounds(), bench.httpPort, bench.postgresPort),
                bench.talk());
    }

    @Override
    public Integer call() {
        return common.run(benchmark(common));
    }
}
