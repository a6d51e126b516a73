package dev.penstock.cluster.faults;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.faults.Finding.Kind;
import dev.penstock.cluster.it.Trial;
import dev.penstock.cluster.load.ConsumerRecord;
import dev.penstock.cluster.load.Tables;
import dev.penstock.cluster.rig.ClusterRig;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** One run of one fault: a {@link Trial} around its script, with an {@link Audience} and limits. Confined to one thread. */
final class FaultRun {
    /** They outlive the runs, so that a message that comes back after a later fault is noticed. */
    static final List<Trial.Group> GROUPS = List.of(new Trial.Group("plain", false), new Trial.Group("ordered", true));

    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(FaultRun.class);

    private final MachineCluster cluster;
    private final Nemesis.Turn turn;
    private final Audience audience;
    private final Scene scene;
    private Map<Listener, Arrivals.Outcome> arrivals = Map.of();
    private long elections;
    private long strikeNanos;

    FaultRun(MachineCluster cluster, Audience audience, Nemesis.Turn turn) throws InterruptedException {
        this.cluster = cluster;
        this.turn = turn;
        this.audience = audience;
        this.scene = new Scene(cluster, audience, turn.seed());
    }

    /** Call before the first run, and after one that may have left messages behind. */
    static void createGroups(MachineCluster cluster) {
        cluster.client()
                .webhooks()
                .list()
                .forEach(webhook -> cluster.client().webhooks().delete(webhook.name()));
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
            Trial.Outcome outcome = new Trial(cluster.rig(), cluster.postgres(), (double) rowsPerSecond)
                    .observe(GROUPS, turn.seed(), this::strike);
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
        scene.castRoles();
        audience.begin(turn.fault().limits().keepsLeader() ? scene.follower() : scene.leader());
        long term = cluster.term();
        strikeNanos = System.nanoTime();
        turn.fault().script().play(scene);
        scene.awaitContent();
        elections = cluster.term() - term;
        arrivals = audience.end();
    }

    private MatrixReport.Run judge(Trial.Outcome outcome) {
        outcome.violations().forEach(violation -> scene.report(new Finding(Kind.VIOLATION, violation)));
        Limits limits = turn.fault().limits();
        Kind kind = arrivals.values().stream().anyMatch(got -> got.missing() > 0) ? Kind.VIOLATION : Kind.AVAILABILITY;
        LatestRows.findings(arrivals, _ -> limits.latestRow()).forEach(text -> scene.report(new Finding(kind, text)));
        if (elections > limits.elections()) {
            unavailable("the term rose by " + elections + "; the limit is " + limits.elections());
        }
        if (!limits.failsRequests()) {
            checkRequests(outcome.records());
        }
        MatrixReport.Figures figures = new MatrixReport.Figures(
                latestRow(Listener::isOurClient),
                latestRow(listener -> !listener.isOurClient()),
                elections,
                outcome.log().entries().size());
        return MatrixReport.Run.finished(turn.fault().name(), figures, scene.findings(), load());
    }

    private Duration latestRow(Predicate<Listener> selected) {
        return Listener.ALL.stream()
                .filter(selected)
                .map(listener -> arrivals.get(listener).latestRow())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** What failed before the fault is not its effect: the nodes of the first run are cold, and cannot keep up with the load. */
    private void checkRequests(List<ConsumerRecord> records) {
        List<ConsumerRecord.Failure> failures = records.stream()
                .flatMap(record -> record.failures().stream())
                .filter(failure -> failure.nanos() - strikeNanos > 0 && !scene.isStruck(failure.url()))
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
