package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How fast a backlog gets from a slot through three nodes into a second Postgres, beside a logical subscription of that
 * Postgres. Both read the same WAL, one after the other, and each is timed from the start of its streaming.
 */
final class PostgresSinkBench {
    private static final String SINK = "bench_copy";
    private static final String SUBSCRIPTION = "bench_subscription";
    private static final String PEER = "logical subscription";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 20;

    private final BenchRun run;
    private final ClusterRig rig;
    private final SinksBench.Options options;

    PostgresSinkBench(BenchRun run, ClusterRig rig, SinksBench.Options options) {
        this.run = run;
        this.rig = rig;
        this.options = options;
    }

    void measure(Report report) throws IOException, SQLException, InterruptedException {
        PenstockClient client = GroupsBench.client(rig);
        Rounds sink = new Rounds();
        Rounds peer = new Rounds();
        try (BenchRun destination = run.another(options.httpPort(), options.postgresPort() + 1)) {
            destination.execute(Backlog.CREATE.get(0));
            client.sinks()
                    .create(
                            GroupSpec.named(SINK).on(ClusterRig.STREAM),
                            "postgres",
                            Map.of("database", destination.postgres().url()));
            run.step("warming up");
            measureRound(destination, new Rounds(), new Rounds(), report);
            for (int round = 1; round <= options.rounds(); round++) {
                run.step(round, options.rounds(), measureRound(destination, sink, peer, report));
            }
            client.sinks().delete(SINK);
        }
        report.compare("postgres", Figure.beside("Postgres sink", sink, PEER, peer));
    }

    private String measureRound(BenchRun destination, Rounds sink, Rounds peer, Report report)
            throws SQLException, InterruptedException {
        SourceSlot slot = new SourceSlot(run, rig);
        slot.pause();
        long last = rig.logEnd() + options.rows();
        destination.execute("create subscription " + SUBSCRIPTION + " connection '"
                + run.postgres().url() + "' publication " + rig.names().publication()
                + " with (copy_data = false, enabled = false)");
        SinksBench.writeRound(run, rig, options);

        destination.execute("alter subscription " + SUBSCRIPTION + " enable");
        await(run, "select active from pg_replication_slots where slot_name = '" + SUBSCRIPTION + "'");
        double ofPeer = rateUntil(last, destination, report);
        destination.execute("drop subscription " + SUBSCRIPTION);
        slot.resume();
        double ofSink = rateUntil(last, destination, report);

        peer.add(ofPeer);
        sink.add(ofSink);
        return String.format(Locale.ROOT, "Postgres sink: %,.0f/s, %s: %,.0f/s", ofSink, PEER, ofPeer);
    }

    /** Waits for the row with the last key, checks the others, and empties the table. */
    private double rateUntil(long last, BenchRun destination, Report report) throws SQLException, InterruptedException {
        long begin = System.nanoTime();
        await(destination, "select true from " + Backlog.TABLE + " where id = " + last);
        double rate = options.rows() * 1e9 / (System.nanoTime() - begin);
        if (!destination.isTrue("select count(*) = " + options.rows() + " from " + Backlog.TABLE)) {
            run.step("the destination does not have " + options.rows() + " rows");
            report.failCheck();
        }
        destination.execute("truncate " + Backlog.TABLE + "; checkpoint");
        return rate;
    }

    /** Keeps one connection, because a new one for each look would take time from what is measured. */
    private static void await(BenchRun server, String query) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        try (Connection connection =
                        DriverManager.getConnection(server.postgres().jdbcUrl());
                PreparedStatement statement = connection.prepareStatement(query)) {
            while (!isTrue(statement)) {
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException("not true after " + PATIENCE.toMinutes() + " minutes: " + query);
                }
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
    }

    private static boolean isTrue(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }
}
