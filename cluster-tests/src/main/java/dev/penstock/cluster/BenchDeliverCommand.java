package dev.penstock.cluster;

import dev.penstock.cluster.bench.Benchmark;
import dev.penstock.cluster.bench.DeliveryBench;
import dev.penstock.cluster.bench.QueueBench;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code penstock bench deliver}. */
@Command(
        name = "deliver",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Measures how fast consumers of one group receive and acknowledge messages, over SQS and over the HTTP API.",
            "With --peers: how fast a queue takes and gives messages over SQS, beside ElasticMQ."
        },
        footer = {"", "Exit codes: 0 ok, 1 could not run, 2 usage."})
final class BenchDeliverCommand implements Callable<Integer> {
    @Option(
            names = "--rows",
            description = "Messages in each run. Default: 500000, with --peers 50000, with --fifo 10000.")
    private @Nullable Integer rows;

    @Option(
            names = "--connections",
            split = ",",
            description = "Number of SQS connections, one run for each. Default: ${DEFAULT-VALUE}.")
    private List<Integer> connections = new ArrayList<>(List.of(16, 64, 128));

    @Option(names = "--seconds", description = "Seconds of each run. Default: ${DEFAULT-VALUE}.")
    private int seconds = 10;

    @Option(names = "--peers", description = "Compare with ElasticMQ. Build it first: mvn -Ppeers -Dquick package.")
    private boolean peers;

    @Option(names = "--fifo", description = "As --peers, with a FIFO queue of 1000 message groups.")
    private boolean fifo;

    @Mixin
    private ReportOptions common = new ReportOptions();

    Benchmark benchmark(ReportOptions options, boolean withPeers) {
        BenchOptions bench = options.bench;
        int messages = rows != null ? rows : defaultRows(withPeers);
        bench.atLeastOne("--rows and --seconds", messages, seconds);
        bench.atLeastOne(
                "--connections", connections.stream().mapToLong(one -> one).toArray());
        return withPeers
                ? new QueueBench(
                        new QueueBench.Options(
                                messages, fifo, connections, options.rounds(), bench.httpPort, bench.postgresPort),
                        bench.talk())
                : new DeliveryBench(
                        new DeliveryBench.Options(
                                messages, connections, seconds, options.rounds(), bench.httpPort, bench.postgresPort),
                        bench.talk());
    }

    /** ElasticMQ fills a FIFO queue so slowly that the usual number would take most of an hour. */
    private int defaultRows(boolean withPeers) {
        if (fifo) {
            return 10_000;
        }
        return withPeers ? 50_000 : 500_000;
    }

    @Override
    public Integer call() {
        return common.run(benchmark(common, peers || fifo));
    }
}
