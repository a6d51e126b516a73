package dev.penstock.cluster.faults;

import dev.penstock.cluster.it.Drain;
import dev.penstock.cluster.it.Trial;
import dev.penstock.cluster.load.Consumer;
import dev.penstock.cluster.load.ConsumerRecord;
import dev.penstock.cluster.load.Ledger;
import dev.penstock.cluster.load.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Writes and consumes without a break and without a fault, and watches the alerts of all nodes. An hour has too many events
 * to keep their history, so it only checks that the ordered group acknowledges each change. For one run, on one thread.
 */
final class FullLoad {
    private final MachineCluster cluster;
    private final long seed;
    private final Ledger ledger = new Ledger(false);
    private final List<Consumer> consumers = new ArrayList<>();

    /** @param alerts the first that a node has raised */
    record Outcome(long changes, long unacknowledged, long elections, List<Finding> alerts) {}

    FullLoad(MachineCluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
    }

    Outcome run(Duration duration, long rowsPerSecond) throws Exception {
        FaultRun.createGroups(cluster);
        long term = cluster.term();
        List<Finding> alerts = new ArrayList<>();
        StatusCheck status = new StatusCheck(cluster, new Random(seed), alerts::add);
        try (Workload workload =
                new Workload(cluster.rig().postgres().jdbcUrl(), ledger, (double) rowsPerSecond, seed)) {
            FaultRun.GROUPS.forEach(this::consume);
            workload.start();
            long startNanos = System.nanoTime();
            while (StatusCheck.since(startNanos).compareTo(duration) < 0
                    && status.deny(cluster.members(), alert -> true)) {
                TimeUnit.SECONDS.sleep(1);
            }
            workload.stop(Drain.STANDSTILL);
            Drain.await(ledger::isDrained, ledger::deliveredChanges);
        } finally {
            consumers.forEach(Consumer::stop);
        }
        long changes = ledger.committedChanges();
        return new Outcome(changes, changes - ledger.deliveredChanges(), cluster.term() - term, alerts);
    }

    private void consume(Trial.Group group) {
        for (int node = 0; node < cluster.members().size(); node++) {
            Consumer consumer = new Consumer(
                    cluster.rig()::nodes,
                    node,
                    group.name(),
                    Consumer.MAX_MESSAGES,
                    Duration.ofSeconds(1),
                    group.ordered() ? ledger : new Ledger(false),
                    new ConsumerRecord(false));
            consumers.add(consumer);
            new Thread(consumer, "consumer-" + group.name() + "-" + node).start();
        }
    }
}
