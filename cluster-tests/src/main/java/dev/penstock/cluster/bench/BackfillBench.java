package dev.penstock.cluster.bench;

import dev.penstock.client.Backfill;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.ManagedProcess;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How fast the rows that a table has get into the log, how long live rows of another table take meanwhile, and what is read
 * once more when the leader is killed half way. The rows are older than the slot, which has nothing to catch up with. Confined
 * to one thread.
 */
public final class BackfillBench implements Benchmark {
    private static final long TARGET_MILLIS = 1_000;
    private static final int ROWS_PER_TRANSACTION = 10_000;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Duration LAST_ROWS = Duration.ofSeconds(30);
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(50);

    private final Options options;
    private final PrintStream talk;

    /** @param liveRate live rows per second */
    public record Options(long rows, int liveRate, int httpPort, int postgresPort) {}

    public BackfillBench(Options options, PrintStream talk) {
        this.options = options;
        this.talk = talk;
    }

    @Override
    public Report run() throws Exception {
        try (BenchRun run = BenchRun.start(options.httpPort(), options.postgresPort(), talk);
                ClusterRig rig = run.rig("backfill", List.of())) {
            run.step("writing " + options.rows() + " rows");
            Backlog.write(run.postgres().jdbcUrl(), options.rows(), ROWS_PER_TRANSACTION);
            run.execute("analyze " + Backlog.TABLE);
            run.execute(LiveRows.CREATE);
            run.execute("alter publication " + rig.names().publication() + " add table " + LiveRows.TABLE);
            run.step("starting three nodes, which make their slot");
            rig.start();
            return measure(run, rig);
        }
    }

    private Report measure(BenchRun run, ClusterRig rig) throws Exception {
        PenstockClient client = GroupsBench.client(rig);
        Report report = new Report("backfill");
        report.put("rows", options.rows());
        long from = rig.logEnd();
        try (LiveRows live = new LiveRows(run.postgres().jdbcUrl(), client, options.liveRate())) {
            long begin = System.nanoTime();
            long id = client.sources()
                    .backfillShared(ClusterRig.STREAM, "public." + Backlog.TABLE, null, null)
                    .getFirst()
                    .id();
            await(client, id, options.rows() / 2);
            ManagedProcess leader = rig.process(rig.leader());
            run.step("half of the rows are in the log: SIGKILL to the leader");
            long killed = System.nanoTime();
            leader.kill();
            Backfill done = await(client, id, Long.MAX_VALUE);
            double seconds = (System.nanoTime() - begin) / 1e9;
            run.step(String.format(Locale.ROOT, "%s after %.1f s", done.state(), seconds));
            report.put("rows_per_s", Math.round(options.rows() / seconds));

            Map<Long, Long> arrivals = live.finish(LAST_ROWS);
            report.put("live_rows", arrivals.size());
            boolean met = putDelays(report, arrivals, begin, killed) <= TARGET_MILLIS;
            long chunk = (done.rows() + done.chunks() - 1) / done.chunks();
            report.put("rows_of_a_chunk", chunk);
            long again = fetched(run) - options.rows();
            report.put("rows_read_again", again);
            long events = rig.logEnd() - from;
            report.put("log_events", events);
            // Three chunks are in flight, and a few rows more are read where they become longer.
            report.target(met && again < 4 * chunk && events == options.rows() + arrivals.size());
            return report;
        }
    }

    /** Waits until the backfill has read so many rows, or has ended. */
    private static Backfill await(PenstockClient client, long id, long rows) throws Exception {
        Await.polling("the backfill reads its rows", PATIENCE, POLL, () -> {
            Backfill now = client.sources().backfill(ClusterRig.STREAM, id);
            return now.isOver() || now.rows() >= rows;
        });
        return client.sources().backfill(ClusterRig.STREAM, id);
    }

    /**
     * Rows of the first seconds stand apart, in which nodes just started are slow in all they do, and those that were written or
     * under way while nobody led. Returns the longest delay of the others, in milliseconds.
     */
    private static long putDelays(Report report, Map<Long, Long> arrivals, long begin, long killed) {
        long led = arrivals.entrySet().stream()
                .filter(row -> row.getKey() > killed)
                .mapToLong(Map.Entry::getValue)
                .min()
                .orElse(Long.MAX_VALUE);
        List<Long> live = new ArrayList<>();
        long cold = 0;
        long failover = 0;
        for (Map.Entry<Long, Long> row : arrivals.entrySet()) {
            long millis = TimeUnit.NANOSECONDS.toMillis(row.getValue() - row.getKey());
            if (row.getKey() - begin < WARM_UP.toNanos()) {
                cold = Math.max(cold, millis);
            } else if (row.getValue() >= killed && row.getKey() <= led) {
                failover = Math.max(failover, millis);
            } else {
                live.add(millis);
            }
        }
        if (live.isEmpty()) {
            throw new IllegalStateException("the backfill was over before the nodes were warm: take more rows");
        }
        Samples delays = new Samples(live.stream().mapToDouble(Long::doubleValue));
        long most = Math.round(delays.highest());
        report.put("live_median_ms", Math.round(delays.median()));
        report.put("live_p99_ms", Math.round(delays.p99()));
        report.put("live_max_ms", most);
        report.put("cold_max_ms", cold);
        report.put("failover_max_ms", failover);
        return most;
    }

    /** Rows that Postgres found by the key for whoever asked: its statistics have them a moment after the connection has ended. */
    private long fetched(BenchRun run) throws Exception {
        String sql =
                "select coalesce(idx_tup_fetch, 0) from pg_stat_user_tables where relname = '" + Backlog.TABLE + "'";
        long deadline = System.nanoTime() + LAST_ROWS.toNanos();
        try (Connection connection = DriverManager.getConnection(run.postgres().jdbcUrl());
                Statement statement = connection.createStatement()) {
            while (true) {
                try (ResultSet row = statement.executeQuery(sql)) {
                    row.next();
                    if (row.getLong(1) >= options.rows()) {
                        return row.getLong(1);
                    }
                }
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("Postgres does not count the rows that were read by the key");
                }
                TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
            }
        }
    }
}
