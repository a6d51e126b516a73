package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The rate at which one transaction gets into the log, from its commit on: without groups, beside groups that nobody asks, and
 * beside groups whose consumers wait for rows of another table. In turns, so that all kinds see the same machine. Confined to
 * one thread.
 */
final class IdleGroups {
    private static final double TARGET_LOSS = 0.10;
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final Duration LONG_POLL = Duration.ofSeconds(60);

    private final BenchRun run;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final GroupsBench.Options options;
    private long nextId = 1;

    private enum Kind {
        NONE,
        IDLE,
        WAITING
    }

    IdleGroups(BenchRun run, ClusterRig rig, GroupsBench.Options options) {
        this.run = run;
        this.rig = rig;
        this.client = GroupsBench.client(rig);
        this.options = options;
    }

    void measure(Report report) throws Exception {
        run.measure(2, 0, number -> Map.of(Kind.NONE, ingest()));
        Rounds<Kind> rates = run.measure(
                0,
                options.rounds(),
                number -> Map.of(
                        Kind.NONE,
                        measure(Kind.NONE),
                        Kind.IDLE,
                        measure(Kind.IDLE),
                        Kind.WAITING,
                        measure(Kind.WAITING)));
        double none = rates.of(Kind.NONE).median();
        double idle = rates.of(Kind.IDLE).median();
        double waiting = rates.of(Kind.WAITING).median();
        report.put("idle_groups", options.idleGroups());
        report.put("events_per_s_without_groups", Math.round(none));
        report.put("events_per_s_with_idle_groups", Math.round(idle));
        report.put("events_per_s_with_waiting_groups", Math.round(waiting));
        report.put("idle_loss", loss(none, idle));
        report.put("waiting_loss", loss(none, waiting));
        report.target(loss(none, idle) <= TARGET_LOSS);
    }

    private static double loss(double without, double with) {
        return Math.round((1 - with / without) * 1000) / 1000.0;
    }

    private double measure(Kind kind) throws Exception {
        int groups = kind == Kind.NONE ? 0 : options.idleGroups();
        for (int i = 0; i < groups; i++) {
            client.createGroup(GroupSpec.named("idle-" + i)
                    .inAnyOrder()
                    .on(ClusterRig.STREAM)
                    .ofTables(List.of("public.other")));
        }
        List<CompletableFuture<Received>> waiting = new ArrayList<>();
        if (kind == Kind.WAITING) {
            for (int i = 0; i < groups; i++) {
                waiting.add(
                        client.receiveAsync("idle-" + i, ReceiveOptions.upTo(1).waiting(LONG_POLL)));
            }
        }
        double rate = ingest();
        waiting.forEach(each -> each.cancel(true));
        for (int i = 0; i < groups; i++) {
            client.deleteGroup("idle-" + i);
        }
        return rate;
    }

    private double ingest() throws Exception {
        long end = rig.logEnd() + options.rows();
        Backlog.writeOnce(run.postgres().jdbcUrl(), nextId, options.rows());
        nextId += options.rows();
        long committed = System.nanoTime();
        rig.awaitLogEnd(end, PATIENCE);
        return options.rows() * 1e9 / (System.nanoTime() - committed);
    }
}
