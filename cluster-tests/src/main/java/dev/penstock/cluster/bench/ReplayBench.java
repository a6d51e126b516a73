package dev.penstock.cluster.bench;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.GroupConsumer;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Replays;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** A replay into an ordered group whose rows change meanwhile, half of it from an archive, with a killed leader. Confined to one thread. */
public final class ReplayBench implements Benchmark {
    private static final String GROUP = "billing";
    private static final String ARCHIVE = "lake";
    private static final Duration PATIENCE = Duration.ofMinutes(30);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final int CHANGES_OF_A_ROW = 10;
    private static final int MOST_TIMES_THE_USUAL_DELAY = 3;

    private final Options options;
    private final PrintStream talk;
    private final int rows;

    /** @param seconds of live rows before the replay */
    public record Options(int events, int rate, int seconds, boolean toPresent, int httpPort, int postgresPort) {}

    public ReplayBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
        this.rows = Math.ceilDiv(options.events(), CHANGES_OF_A_ROW);
    }

    @Override
    public Report run() throws Exception {
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("penstock", List.of())) {
            run.step("starting three nodes");
            rig.start();
            PenstockClient client = GroupsBench.client(rig);
            writeRange(run, rig, client);
            // The archive may add a backfill of its own, whose events the group does not get.
            client.waitFor(ARCHIVE, PATIENCE);
            client.createGroup(GroupSpec.named(GROUP)
                    .inOrder()
                    .on(ClusterRig.STREAM)
                    .from(StartAt.latest())
                    .visibleAfter(Duration.ofSeconds(5)));
            ReplayedRows handled = new ReplayedRows(rows * CHANGES_OF_A_ROW, Math.toIntExact(rig.logEnd()));
            AtomicBoolean stop = new AtomicBoolean();
            FutureTask<Integer> writing = new FutureTask<>(liveChanges(run, stop));
            try (GroupConsumer consumer = client.consumer(GROUP, handled::add, ConsumeOptions.defaults())) {
                Thread.startVirtualThread(consumer);
                Thread.ofPlatform().daemon().start(writing);
                Report report = replay(run, rig, client, handled);
                stop.set(true);
                int written = writing.get();
                Await.polling("the live rows", PATIENCE, LOOK, () -> handled.live() == written);
                handled.judge(report, options.toPresent());
                return report;
            } finally {
                stop.set(true);
            }
        }
    }

    /** Each row is inserted, and then updated. Retention deletes the first half when the archive has it. */
    private void writeRange(BenchRun run, ClusterRig rig, PenstockClient client) throws Exception {
        Map<String, String> settings = Map.of("target", run.directory("archive").toString(), "file_age", "1s");
        client.sinks()
                .create(
                        GroupSpec.named(ARCHIVE)
                                .ofTables(List.of("*.*"))
                                .on(ClusterRig.STREAM)
                                .from(StartAt.earliest()),
                        "archive",
                        settings);
        run.step("writing " + rows * CHANGES_OF_A_ROW + " events");
        Backlog.write(run.postgres().jdbcUrl(), rows, 1_000);
        for (int changes = 2; changes <= CHANGES_OF_A_ROW; changes++) {
            run.execute("update " + Backlog.TABLE + " set amount = amount + 1");
            rig.awaitLogEnd((long) changes * rows, PATIENCE);
            if (changes == CHANGES_OF_A_ROW / 2) {
                client.waitFor(ARCHIVE, PATIENCE);
                client.retain(ClusterRig.STREAM, null, 1L, 1L << 40);
                long half = (long) changes * rows;
                Await.polling(
                        "retention",
                        PATIENCE,
                        LOOK,
                        () -> Long.parseLong(client.stream(ClusterRig.STREAM).earliest()) >= half);
                client.retain(ClusterRig.STREAM, null, null, null);
            }
        }
    }

    /** A row says when it was changed, so that its delay holds the update and the commit too. */
    private Callable<Integer> liveChanges(BenchRun run, AtomicBoolean stop) {
        return () -> {
            Random random = new Random(1);
            try (Connection connection =
                            DriverManager.getConnection(run.postgres().jdbcUrl());
                    PreparedStatement update =
                            connection.prepareStatement("update " + Backlog.TABLE + " set status = ? where id = ?")) {
                long begin = System.nanoTime();
                int written = 0;
                while (!stop.get()) {
                    update.setString(1, Long.toString(System.nanoTime()));
                    update.setLong(2, 1 + random.nextInt(rows));
                    written += update.executeUpdate();
                    TimeUnit.NANOSECONDS.sleep(
                            begin + written * TimeUnit.SECONDS.toNanos(1) / options.rate() - System.nanoTime());
                }
                return written;
            }
        };
    }

    private Report replay(BenchRun run, ClusterRig rig, PenstockClient client, ReplayedRows handled) throws Exception {
        run.step("live rows alone");
        TimeUnit.SECONDS.sleep(options.seconds());
        long warm = System.nanoTime();
        TimeUnit.SECONDS.sleep(options.seconds());
        long begin = System.nanoTime();
        long events = (long) rows * CHANGES_OF_A_ROW;
        run.step("beginning the replay");
        Replays replays = client.replays(GROUP);
        replays.begin(Replays.Range.from(StartAt.offset("0"))
                .until(StartAt.offset(Long.toString(handled.end)))
                .changedRows(options.toPresent() ? Replays.ChangedRows.TO_PRESENT : Replays.ChangedRows.RANGE_ONLY));
        await(replays, replay -> replay.sent() > 0);
        long filled = System.nanoTime();
        run.step("filled and counted");
        await(replays, replay -> replay.settled() >= events / 3);
        run.step("a third is settled: SIGKILL to the leader");
        rig.process(rig.leader()).kill();
        await(replays, _ -> false);
        long end = System.nanoTime();
        Replays.Replay last = replays.list().getFirst();
        run.step(last.toString());
        Await.polling(
                "the end of the filled stream",
                PATIENCE,
                LOOK,
                () -> client.fills().list().isEmpty());

        Report report = new Report("replay");
        double before = handled.delays(warm, begin).median();
        double during = handled.delays(filled, end).median();
        report.put("events", events);
        report.put("state", last.state());
        report.put("fill_s", Math.round((filled - begin) / 1e8) / 10.0);
        report.put("replayed_per_s", Math.round(last.settled() * 1e9 / (end - filled)));
        report.put("live_median_before_ms", Math.round(before * 10) / 10.0);
        report.put(
                "live_median_filling_ms",
                Math.round(handled.delays(begin, filled).median() * 10) / 10.0);
        report.put("live_median_during_ms", Math.round(during * 10) / 10.0);
        report.target(last.state().equals("done") && during <= MOST_TIMES_THE_USUAL_DELAY * before);
        return report;
    }

    private static void await(Replays replays, Predicate<Replays.Replay> isFarEnough) throws Exception {
        Await.polling("the replay", PATIENCE, LOOK, () -> {
            Replays.Replay replay = replays.list().getFirst();
            return !replay.active() || isFarEnough.test(replay);
        });
    }
}
