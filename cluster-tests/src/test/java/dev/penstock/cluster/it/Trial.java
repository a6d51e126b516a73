package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.check.Settlement;
import dev.penstock.cluster.load.Consumer;
import dev.penstock.cluster.load.ConsumerRecord;
import dev.penstock.cluster.load.Ledger;
import dev.penstock.cluster.load.LogReader;
import dev.penstock.cluster.load.Workload;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Load and consumers round a fault, and all the checks after it: each node's log is the same, holds what Postgres committed,
 * once, in commit order; all of it was delivered and acked, nothing again after its ack. Confined to one thread.
 */
public final class Trial {
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Trial.class);
    private static final AtomicInteger COUNTER = new AtomicInteger();
    public static final Duration VISIBILITY = Duration.ofSeconds(5);
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(30);

    private static final double ROWS_PER_SECOND = 600;
    /** Load for faults that take half a minute and more. */
    public static final double FEW_ROWS_PER_SECOND = 50;
    /** How long the load runs before the fault, and again after it. */
    private static final double LOADED_SECONDS = 1.4;

    /** So many consumers receive so few messages that their requests share entries of the log. */
    private static final int BUSY_CONSUMERS = 12;

    private static final int BUSY_MESSAGES = 10;

    /** Deliveries before the fault: about three receives for each of these consumers. */
    private static final int BUSY_DELIVERIES = 3 * BUSY_CONSUMERS * BUSY_MESSAGES;

    private final TrialNodes nodes;
    private final TestPostgres postgres;
    private final double rowsPerSecond;
    private final boolean busy;
    private final boolean alsoOrdered;
    private final Ledger ledger = new Ledger(true);
    private final Map<Group, ConsumerRecord> records = new LinkedHashMap<>();
    private final List<Consumer> consumers = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    /** What happens while the load runs. */
    public interface Fault {
        void strike() throws Exception;
    }

    /** @param ordered true if the group promises the order of each row */
    public record Group(String name, boolean ordered) {}

    /**
     * @param violations a sentence for each broken promise
     * @param log the events of the trial
     * @param records of each group
     */
    public record Outcome(List<String> violations, LogReader.Stretch log, List<ConsumerRecord> records) {}

    public Trial(ClusterRig rig, TestPostgres postgres) {
        this(rig, postgres, ROWS_PER_SECOND);
    }

    public Trial(ClusterRig rig, TestPostgres postgres, double rowsPerSecond) {
        this(TrialNodes.of(rig), postgres, rowsPerSecond, false, false);
    }

    Trial(TestCluster cluster, double rowsPerSecond) {
        this(TrialNodes.of(cluster), cluster.postgres(), rowsPerSecond, false, false);
    }

    private Trial(TrialNodes nodes, TestPostgres postgres, double rowsPerSecond, boolean busy, boolean alsoOrdered) {
        this.nodes = nodes;
        this.postgres = postgres;
        this.rowsPerSecond = rowsPerSecond;
        this.busy = busy;
        this.alsoOrdered = alsoOrdered;
    }

    /** The fault strikes while consumers work off a backlog. */
    public static Trial ofBusyGroup(ClusterRig rig, TestPostgres postgres) {
        return new Trial(TrialNodes.of(rig), postgres, ROWS_PER_SECOND, true, false);
    }

    /** An ordered group is consumed beside the plain one. */
    static Trial withOrderedGroup(ClusterRig rig, TestPostgres postgres) {
        return new Trial(TrialNodes.of(rig), postgres, ROWS_PER_SECOND, false, true);
    }

    /** Runs load, the fault in its midst, and all checks. */
    public void run(Fault fault) throws Exception {
        String group = "trial-" + COUNTER.incrementAndGet();
        createGroup(nodes, group, "latest", VISIBILITY);
        List<Group> groups = new ArrayList<>(List.of(new Group(group, false)));
        if (alsoOrdered) {
            groups.add(new Group(group + "-ordered", true));
            new PenstockClient(URI.create(nodes.apis().get(0).url()), nodes.token())
                    .createGroup(GroupSpec.named(group + "-ordered").inOrder().visibleAfter(VISIBILITY));
        }
        Outcome outcome = observe(groups, Seed.VALUE + COUNTER.get(), fault);
        assertThat(outcome.violations()).as("broken promises").isEmpty();
    }

    /**
     * The same for groups that exist, which returns the broken promises instead of failing.
     *
     * @param groups with the timeout {@link #VISIBILITY}, which select all sample tables, and have settled all earlier events
     */
    public Outcome observe(List<Group> groups, long seed, Fault fault) throws Exception {
        LOG.info("trial of {} with seed {}", groups.stream().map(Group::name).toList(), seed);
        groups.forEach(group -> records.put(group, new ConsumerRecord(true)));
        long from = nodes.logEnd();
        try (OracleSlot oracle = OracleSlot.create(postgres, "oracle_" + COUNTER.incrementAndGet());
                Workload workload = new Workload(nodes.jdbcUrl(), ledger, rowsPerSecond, seed)) {
            long changes = Math.round(rowsPerSecond * LOADED_SECONDS);
            workload.start();
            warmUp(changes);
            fault.strike();
            awaitMore(changes);
            workload.stop(STOP_PATIENCE);
            if (busy) {
                // Small receives take long for the backlog.
                startConsumers(1, Consumer.MAX_MESSAGES);
            }
            Optional<String> undelivered = awaitDrained();
            stopConsumers();
            LOG.info(
                    "trial: {} changes, {} redelivered, the latest row after {} ms",
                    ledger.committedChanges(),
                    firstRecord().redelivered(),
                    firstRecord().latestRowMillis());
            return check(workload, oracle, from, undelivered);
        } finally {
            stopConsumers();
        }
    }

    private void warmUp(long changes) {
        if (busy) {
            awaitMore(changes);
            startConsumers(BUSY_CONSUMERS, BUSY_MESSAGES);
            Awaitility.await("deliveries to the busy consumers")
                    .pollInterval(Duration.ofMillis(10))
                    .atMost(Drain.STANDSTILL)
                    .until(() -> firstRecord().deliveries().size() >= BUSY_DELIVERIES);
        } else {
            startConsumers(nodes.apis().size(), Consumer.MAX_MESSAGES);
            awaitMore(changes);
        }
    }

    /** That of the group whose acks the ledger counts. */
    private ConsumerRecord firstRecord() {
        return records.values().iterator().next();
    }

    /** Returns what is missing, if the consumers do not get all changes in time. */
    private Optional<String> awaitDrained() throws InterruptedException {
        if (Drain.await(
                () -> ledger.isDrained()
                        && records.values().stream().allMatch(record -> settled(record) >= ledger.committedChanges()),
                () -> records.values().stream().mapToLong(Trial::settled).sum())) {
            return Optional.empty();
        }
        return Optional.of("of " + ledger.committedChanges() + " changes the groups acked "
                + records.values().stream().map(Trial::settled).toList() + ", and then none for "
                + Drain.STANDSTILL.toSeconds()
                + " s; the first lacks " + ledger.outstanding() + "; last failure of a consumer: "
                + firstRecord().lastFailure() + "; the log ends at " + nodes.logEnd());
    }

    private static long settled(ConsumerRecord record) {
        return record.settlements().stream()
                .mapToLong(Settlement::offset)
                .distinct()
                .count();
    }

    /** Lets the load go on for some more changes. */
    public void awaitMore(long changes) {
        long goal = ledger.committedChanges() + changes;
        Awaitility.await("load").until(() -> ledger.committedChanges() >= goal);
    }

    public static void createGroup(ClusterRig rig, String group, String start, Duration visibility) {
        createGroup(TrialNodes.of(rig), group, start, visibility);
    }

    private static void createGroup(TrialNodes nodes, String group, String start, Duration visibility) {
        Awaitility.await("group " + group)
                .ignoreExceptionsInstanceOf(java.io.IOException.class)
                .until(() -> {
                    nodes.apis().get(0).createGroup(group, ClusterRig.STREAM, start, visibility);
                    return true;
                });
    }

    /** Starts this many for each group, at the nodes in turn. */
    private void startConsumers(int count, int max) {
        records.forEach((group, record) -> {
            Ledger acks = record == firstRecord() ? ledger : new Ledger(false);
            for (int i = 0; i < count; i++) {
                Consumer consumer = new Consumer(
                        nodes::apis, i % nodes.apis().size(), group.name(), max, Duration.ofSeconds(1), acks, record);
                Thread thread = new Thread(consumer, "trial-consumer-" + i);
                thread.start();
                consumers.add(consumer);
                threads.add(thread);
            }
        });
    }

    private void stopConsumers() throws InterruptedException {
        consumers.forEach(Consumer::stop);
        for (Thread thread : threads) {
            thread.join(STOP_PATIENCE.toMillis());
        }
    }

    private Outcome check(Workload workload, OracleSlot oracle, long from, Optional<String> undelivered)
            throws Exception {
        nodes.awaitReady();
        long end = nodes.logEnd();
        List<BrokerApi> apis = nodes.apis();
        LogReader.Stretch log = LogReader.read(apis.get(0), ClusterRig.STREAM, from, end, workload::owns);
        TrialCheck check = new TrialCheck(log, ledger.transactions());
        for (BrokerApi node : apis.subList(1, apis.size())) {
            check.compareWithNode(node.url(), LogReader.read(node, ClusterRig.STREAM, from, end, change -> false));
        }
        check.compareWithPostgres(oracle.take().stream().filter(workload::owns).toList());
        records.forEach(check::checkGroup);
        List<String> violations =
                Stream.concat(undelivered.stream(), check.violations().stream()).toList();
        return new Outcome(violations, log, List.copyOf(records.values()));
    }
}
