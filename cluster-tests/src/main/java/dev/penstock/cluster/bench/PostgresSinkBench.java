package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/**
 * How fast a backlog gets from a slot through three nodes into a second Postgres, beside a logical subscription of that
 * Postgres. Both read the same WAL, one after the other, and each is timed from the start of its streaming.
 */
final class PostgresSinkBench {
    private static final String SINK = "bench_copy";
    private static final String SUBSCRIPTION = "bench_subscription";
    private static final String PEER = "logical subscription";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(20);

    private final BenchRun run;
    private final ClusterRig rig;
    private final SinksBench.Options options;

    PostgresSinkBench(BenchRun run, ClusterRig rig, SinksBench.Options options) {
        this.run = run;
        this.rig = rig;
        this.options = options;
    }

    void measure(Report report) throws Exception {
        PenstockClient client = GroupsBench.client(rig);

        try (BenchRun destination = run.another(options.httpPort(), options.postgresPort() + 1)) {
            destination.execute(Backlog.CREATE.get(0));
            client.sinks()
                    .create(
                            GroupSpec.named(SINK).on(ClusterRig.STREAM),
                            "postgres",
                            Map.of("database", destination.postgres().url()));
            Rounds<String> rates = run.measure(1, options.rounds(), number -> measureRound(destination, report));
            report.compare("postgres", Figure.beside(rates, "Postgres sink", PEER));
            client.sinks().delete(SINK);
        }
    }

    private Map<String, Double> measureRound(BenchRun destination, Report report) throws Exception {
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
        return Map.of("Postgres sink", rateUntil(last, destination, report), PEER, ofPeer);
    }

    /** Waits for the row with the last key, checks the others, and empties the table. */
    private double rateUntil(long last, BenchRun destination, Report report) throws Exception {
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
    private static void await(BenchRun server, String query) throws Exception {

        try (Connection connection =
                        DriverManager.getConnection(server.postgres().jdbcUrl());
                PreparedStatement statement = connection.prepareStatement(query)) {
            Await.polling("this is true: " + query, PATIENCE, POLL, () -> isTrue(statement));
        }
    }

    private static boolean isTrue(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }
}
