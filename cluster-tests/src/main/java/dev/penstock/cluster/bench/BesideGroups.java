package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.rig.ClusterRig;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * How long a row takes from its insert to a consumer, alone and beside the consumers of many other groups that get nothing,
 * and what that costs the leader. Confined to one thread.
 */
public final class BesideGroups {
    private static final double TARGET_MEDIAN_MILLIS = 100;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    private static final Duration LONG_POLL = Duration.ofSeconds(20);

    private final BenchRun run;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final Options options;
    private final AtomicBoolean stop = new AtomicBoolean();
    private final AtomicInteger failed = new AtomicInteger();

    /**
     * @param waiting groups whose tables do not change
     * @param scanning groups that read all events from the first one on, and match none
     * @param rows events that those have to read
     * @param rate transactions per second, of one row each
     * @param seconds to measure
     */
    public record Options(int waiting, int scanning, int rows, int rate, int seconds) {}

    private record Measured(long medianMillis, long p99Millis, double leaderCpuSeconds) {}

    BesideGroups(BenchRun run, ClusterRig rig, Options options) {
        this.run = run;
        this.rig = rig;
        this.client = GroupsBench.client(rig);
        this.options = options;
    }

    void waiting(Report report) throws Exception {
        measure(
                report,
                "waiting",
                options.waiting(),
                i -> GroupSpec.named("waiting-" + i)
                        .inAnyOrder()
                        .on(ClusterRig.STREAM)
                        .ofTables(List.of("public.other_" + i)));
    }

    void scanning(Report report) throws Exception {
        long end = rig.logEnd() + options.rows();
        Backlog.write(run.postgres().jdbcUrl(), options.rows(), 100);
        rig.awaitLogEnd(end, PATIENCE);
        measure(
                report,
                "scanning",
                options.scanning(),
                i -> GroupSpec.named("scanning-" + i)
                        .inAnyOrder()
                        .on(ClusterRig.STREAM)
                        .from(StartAt.earliest())
                        .accepting("missing_old_values")
                        .matching("record.status == 'never " + i + "'"));
    }

    private interface Others {
        GroupSpec of(int number);
    }

    private void measure(Report report, String name, int groups, Others others) throws Exception {
        run.execute(LiveRows.CREATE);
        run.execute("alter publication " + rig.names().publication() + " add table " + LiveRows.TABLE);
        run.step(name + ": one group alone");
        live(WARM_UP);
        Measured alone = live(Duration.ofSeconds(options.seconds()));
        run.step(name + ": beside " + groups + " groups");
        for (int i = 0; i < groups; i++) {
            client.createGroup(others.of(i));
        }
        for (int i = 0; i < groups; i++) {
            receive(name + "-" + i);
        }
        Measured beside;
        try {
            beside = live(Duration.ofSeconds(options.seconds()));
        } finally {
            stop.set(true);
        }
        run.step(String.format(
                Locale.ROOT,
                "%s: median %d ms alone, %d ms beside them; leader %.1f and %.1f CPU seconds",
                name,
                alone.medianMillis,
                beside.medianMillis,
                alone.leaderCpuSeconds,
                beside.leaderCpuSeconds));
        report.put(name + "_groups", groups);
        put(report, name + "_none", alone);
        put(report, name, beside);
        report.put(name + "_failed_receives", failed.get());
        report.target(beside.medianMillis <= TARGET_MEDIAN_MILLIS);
    }

    private static void put(Report report, String name, Measured measured) {
        report.put(name + "_median_ms", measured.medianMillis);
        report.put(name + "_p99_ms", measured.p99Millis);
        report.put(name + "_leader_cpu_s", Math.round(measured.leaderCpuSeconds * 10) / 10.0);
    }

    /** Sends one receive after the other until the end. */
    private void receive(String group) {
        if (stop.get()) {
            return;
        }
        CompletableFuture<Received> unused = client.receiveAsync(
                        group, ReceiveOptions.upTo(10).waiting(LONG_POLL))
                .whenComplete((received, failure) -> {
                    if (failure != null && !stop.get()) {
                        failed.incrementAndGet();
                    }
                    receive(group);
                });
    }

    private Measured live(Duration duration) throws InterruptedException {
        long pid = rig.process(rig.leader()).pid();
        try (LiveRows live = new LiveRows(run.postgres().jdbcUrl(), client, options.rate())) {
            Duration before = ProcessorTime.of(pid);
            TimeUnit.NANOSECONDS.sleep(duration.toNanos());
            Duration used = ProcessorTime.of(pid).minus(before);
            Samples millis = new Samples(live.finish(PATIENCE).entrySet().stream()
                    .mapToDouble(row -> TimeUnit.NANOSECONDS.toMillis(row.getValue() - row.getKey())));
            return new Measured(Math.round(millis.median()), Math.round(millis.p99()), used.toMillis() / 1000.0);
        }
    }
}
