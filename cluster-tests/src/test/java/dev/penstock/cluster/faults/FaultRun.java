package dev.penstock.cluster.faults;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.check.Delivery;
import dev.penstock.cluster.faults.Finding.Kind;
import dev.penstock.cluster.it.Trial;
import dev.penstock.cluster.load.ConsumerRecord;
import dev.penstock.cluster.load.Tables;
import dev.penstock.cluster.rig.ClusterRig;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** One run of one fault: a {@link Trial} around its script, with probes and limits. Confined to one thread. */
final class FaultRun {
    /** They outlive the runs, so that a message that comes back after a later fault is noticed. */
    static final List<Trial.Group> GROUPS = List.of(new Trial.Group("plain", false), new Trial.Group("ordered", true));

    private static final String PROBE_GROUP = "probe";
    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(FaultRun.class);

    private final MachineCluster cluster;
    private final Nemesis.Turn turn;
    private final Probes probes;
    private final Scene scene;
    private long startNanos;
    private long endNanos;
    private long elections;

    FaultRun(MachineCluster cluster, Nemesis.Turn turn) throws InterruptedException {
        this.cluster = cluster;
        this.turn = turn;
        this.probes = new Probes(cluster.rig(), PROBE_GROUP);
        this.scene = new Scene(cluster, probes, turn.seed());
    }

    /** Call before the first run, and after one that may have left messages behind. */
    static void createGroups(MachineCluster cluster) {
        cluster.client().groups().forEach(group -> cluster.client().deleteGroup(group.name()));
        for (Trial.Group group : GROUPS) {
            GroupSpec spec = group(group.name());
            cluster.client().createGroup(group.ordered() ? spec.inOrder() : spec.inAnyOrder());
        }
    }

    private static GroupSpec group(String name) {
        return GroupSpec.named(name)
                .on(ClusterRig.STREAM)
                .from(StartAt.latest())
                .ofTables(Arrays.stream(Tables.values())
                        .map(table -> "public." + table.table())
                        .toList())
                .visibleAfter(Trial.VISIBILITY);
    }

    MatrixReport.Run play(long rowsPerSecond) throws InterruptedException {
        String name = turn.fault().name();
        try {
            turn.fault().preparation().play(scene);
            cluster.client().createGroup(group(PROBE_GROUP).inAnyOrder());
            Trial.Outcome outcome = new Trial(cluster.rig(), cluster.postgres(), (double) rowsPerSecond)
                    .observe(GROUPS, turn.seed(), this::strike);
            cluster.client().deleteGroup(PROBE_GROUP);
            return judge(outcome);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception | AssertionError e) {
            LOG.error("{} did not come to its end", name, e);
            scene.report(new Finding(Kind.VIOLATION, "the run did not come to its end: " + e));
            return MatrixReport.Run.aborted(name, scene.findings(), load());
        }
    }

    private void strike() throws Exception {
        try {
            probes.start();
            scene.castRoles();
            long term = cluster.term();
            startNanos = System.nanoTime();
            turn.fault().script().play(scene);
            scene.awaitContent();
            endNanos = System.nanoTime();
            elections = cluster.term() - term;
        } finally {
            probes.stop();
        }
    }

    private MatrixReport.Run judge(Trial.Outcome outcome) {
        outcome.violations().forEach(violation -> scene.report(new Finding(Kind.VIOLATION, violation)));
        Limits limits = turn.fault().limits();
        Duration outage = probes.outage(startNanos, endNanos);
        if (outage.compareTo(limits.outage()) > 0) {
            unavailable("a consumer got nothing done for %s; the limit is %s"
                    .formatted(MatrixReport.seconds(outage), MatrixReport.seconds(limits.outage())));
        }
        if (elections > limits.elections()) {
            unavailable("the term rose by " + elections + "; the limit is " + limits.elections());
        }
        if (!limits.failsRequests()) {
            checkRequests(outcome.records());
        }
        Duration pause = Gaps.longest(
                startNanos,
                endNanos,
                outcome.records().stream()
                        .flatMap(record -> record.deliveries().stream())
                        .filter(delivery -> delivery.count() == 1)
                        .mapToLong(Delivery::answeredNanos));
        MatrixReport.Figures figures = new MatrixReport.Figures(
                outage, pause, elections, outcome.log().entries().size());
        return MatrixReport.Run.finished(turn.fault().name(), figures, scene.findings(), load());
    }

    private void checkRequests(List<ConsumerRecord> records) {
        List<ConsumerRecord.Failure> failures = Stream.concat(
                        probes.failures().stream(), records.stream().flatMap(record -> record.failures().stream()))
                .filter(failure -> !scene.isStruck(failure.url()))
                .toList();
        if (!failures.isEmpty()) {
            unavailable("%d requests to nodes without a fault failed, such as one to %s: %s"
                    .formatted(
                            failures.size(),
                            failures.get(0).url(),
                            failures.get(0).message()));
        }
    }

    private void unavailable(String text) {
        scene.report(new Finding(Kind.AVAILABILITY, text));
    }

    private static double load() {
        return ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    }
}
