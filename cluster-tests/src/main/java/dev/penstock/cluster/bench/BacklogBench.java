package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * What a long log, many groups and ingestion cost SQS consumers. Two clusters are measured in turn: a small one with one
 * group, and a large one with many. Then the small one, in turn with and without rows that come at full speed. Confined to one
 * thread.
 */
public final class BacklogBench implements Benchmark {
    private static final int CONNECTIONS = 64;
    private static final int WARM_UP_RUNS = 4;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    /** The ports of the large cluster are so much higher. */
    private static final int PORT_DISTANCE = 3;

    private final Options options;
    private final PrintStream talk;

    /**
     * @param rows in the log of the large cluster
     * @param groups of the large cluster
     * @param baseRows in the log of the small cluster, and ingested in each round
     * @param seconds of each run
     */
    public record Options(
            long rows, int groups, long baseRows, int seconds, int rounds, int httpPort, int postgresPort) {}

    public BacklogBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        Report report = new Report("backlog");
        report.put("rows", options.rows());
        report.put("groups", options.groups());
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of())) {
            BacklogGroup small = BacklogGroup.start(run, rig, options.baseRows());
            besideLargeCluster(run, small, report);
            duringIngestion(run, rig, small, report);
        }
        return report;
    }

    private void besideLargeCluster(BenchRun first, BacklogGroup small, Report report) throws Exception {
        try (BenchRun run = first.another(options.httpPort() + PORT_DISTANCE, options.postgresPort() + PORT_DISTANCE);
                ClusterRig rig = run.rig("penstock", List.of())) {
            BacklogGroup large = BacklogGroup.start(run, rig, options.rows());
            addGroups(GroupsBench.client(rig));
            String ofSmall = String.format(Locale.ROOT, "%,d events, one group", options.baseRows());
            String ofLarge = String.format(Locale.ROOT, "SQS, %,d events, %d groups", options.rows(), options.groups());
            Rounds<String> rates = run.measure(
                    WARM_UP_RUNS, options.rounds(), number -> Map.of(ofSmall, rate(small), ofLarge, rate(large)));
            report.compare("large", Figure.beside(rates, ofLarge, ofSmall));
        }
    }

    /** Each has messages in flight. */
    private void addGroups(PenstockClient client) {
        for (int i = 1; i < options.groups(); i++) {
            String name = "other-" + i;
            client.createGroup(GroupSpec.named(name)
                    .inAnyOrder()
                    .on(ClusterRig.STREAM)
                    .from(StartAt.earliest())
                    .visibleAfter(Duration.ofHours(1)));
            client.receive(name, ReceiveOptions.upTo(100));
        }
    }

    private void duringIngestion(BenchRun run, ClusterRig rig, BacklogGroup group, Report report) throws Exception {

        SourceSlot slot = new SourceSlot(run, rig);
        Rounds<String> rates = run.measure(0, options.rounds(), round -> {
            double alone = rate(group);
            long end = rig.logEnd() + options.baseRows();
            slot.pause();
            Backlog.write(run.postgres().jdbcUrl(), round * options.baseRows() + 1, options.baseRows(), 1_000);
            slot.resume();
            CompletableFuture<Void> ingestion =
                    CompletableFuture.runAsync(() -> awaitLogEnd(rig, end), Thread::startVirtualThread);
            Clients.Done done = group.overSqs(CONNECTIONS, () -> !ingestion.isDone());
            long begin = System.nanoTime() - done.nanos();
            ingestion.join();
            double ingested = options.baseRows() * 1e9 / (System.nanoTime() - begin);
            return Map.of("without", alone, "SQS during ingestion", done.perSecond(), "ingested", ingested);
        });
        report.compare("during_ingest", Figure.beside(rates, "SQS during ingestion", "without"));
        report.add(Figure.of("rows into the log meanwhile", Figure.Unit.PER_SECOND, rates.of("ingested")));
        report.put("ingested_per_s", rates.of("ingested").rounded());
    }

    private static void awaitLogEnd(ClusterRig rig, long end) {
        try {
            rig.awaitLogEnd(end, PATIENCE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }

    private double rate(BacklogGroup group) throws InterruptedException {
        return group.overSqs(CONNECTIONS, BacklogGroup.lasting(options.seconds()))
                .perSecond();
    }
}
