package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.measure.Await;
import dev.penstock.cluster.measure.Rounds;
import dev.penstock.cluster.rig.ClusterRig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures how fast rows get through three nodes into a second Postgres, beside a logical subscription of that Postgres. In each round the
 * same rows go there six times: from the WAL by both, from the stored log by the sink, and from the table by the subscription, a backfill and a mirror. For one thread and one use.
 */
final class PostgresSinkBench {

    private static final String SUBSCRIPTION = "bench_subscription";
    private static final String PEER = "logical subscription";
    private static final String PEER_COPY = "first copy of a subscription";
    private static final String FROM_WAL = "Postgres sink, from the WAL";
    private static final String FROM_LOG = "Postgres sink, from a stored backlog";
    private static final String BACKFILL = "Postgres sink, backfill";
    private static final String MIRROR = "Postgres sink, first fill of a mirror";
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration POLL = Duration.ofMillis(20);

    private final BenchRun run;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final SinksBench.Options options;
    private String sink = "";
    private int sinks;

    PostgresSinkBench(BenchRun run, ClusterRig rig, SinksBench.Options options) {
        this.run = run;
        this.rig = rig;
        this.client = GroupsBench.client(rig);
        this.options = options;
    }

    void measure(Report report) throws Exception {
        try (BenchRun destination = run.another(options.httpPort(), options.postgresPort() + 1)) {
            destination.execute(Backlog.CREATE.get(0));

            Rounds<String> rates = run.measure(1, options.rounds(), number -> measureRound(destination, report));
            report.compare("postgres_backlog", Figure.beside(rates, FROM_LOG, PEER));
            report.compare("postgres", Figure.beside(rates, FROM_WAL, PEER));
            report.compare("postgres_backfill", Figure.beside(rates, BACKFILL, PEER_COPY));
            report.compare("postgres_mirror", Figure.beside(rates, MIRROR, PEER_COPY));
        }
    }

    private Map<String, Double> measureRound(BenchRun destination, Report report) throws Exception {
        emptySource();
        create(destination, StartAt.latest(), false);
        SourceSlot slot = new SourceSlot(run, rig);
        slot.pause();
        long start = rig.logEnd();
        long last = start + options.rows();
        Map<String, Double> rates = new LinkedHashMap<>();
        subscribe(destination, false);
        SinksBench.writeRound(run, rig, options);
        rates.put(PEER, rateOfSubscription(last, destination, report));

        slot.resume();
        rates.put(FROM_WAL, rateUntil(last, System.nanoTime(), destination, report));

        long beginNanos = System.nanoTime();
        create(destination, StartAt.offset(Long.toString(start)), false);
        rates.put(FROM_LOG, rateUntil(last, beginNanos, destination, report));

        subscribe(destination, true);
        rates.put(PEER_COPY, rateOfSubscription(last, destination, report));

        beginNanos = System.nanoTime();
        client.sources().backfillForGroup(ClusterRig.STREAM, sink, "public." + Backlog.TABLE, null, null);
        rates.put(BACKFILL, rateUntil(last, beginNanos, destination, report));
        beginNanos = System.nanoTime();
        create(destination, StartAt.latest(), true);
        client.waitFor(sink, TIMEOUT);
        rates.put(MIRROR, rateUntil(last, beginNanos, destination, report));
        client.sinks().delete(sink);
        return rates;
    }

    /** Each measurement has a new sink, because one that is moved in the log would also compare its copy. */
    private void create(BenchRun destination, StartAt start, boolean mirrors) {
        client.sinks().list().stream()
                .filter(former -> former.name().equals(sink))
                .forEach(former -> client.sinks().delete(sink));
        sink = "bench_copy_" + ++sinks;
        client.sinks()
                .create(
                        GroupSpec.named(sink)
                                .ofTables(List.of("*.*"))
                                .on(ClusterRig.STREAM)
                                .from(start),
                        "postgres",
                        Map.of("database", destination.postgres().url(), "mirror", mirrors));
    }

    /** A first copy takes the whole table, which must therefore have only the rows of this round. */
    private void emptySource() throws Exception {
        long end = rig.logEnd() + 1;
        run.execute("truncate " + Backlog.TABLE);
        rig.awaitLogEnd(end, TIMEOUT);
    }

    private void subscribe(BenchRun destination, boolean copiesRows) throws SQLException {
        destination.execute("create subscription " + SUBSCRIPTION + " connection '"
                + run.postgres().url() + "' publication " + rig.names().publication()
                + " with (copy_data = " + copiesRows + ", enabled = false)");
    }

    /** The time begins when the subscription streams, because Postgres can take seconds to start its worker. */
    private double rateOfSubscription(long last, BenchRun destination, Report report) throws Exception {
        destination.execute("alter subscription " + SUBSCRIPTION + " enable");
        await(run, "select active from pg_replication_slots where slot_name = '" + SUBSCRIPTION + "'");
        double rate = rateUntil(last, System.nanoTime(), destination, report);
        destination.execute("drop subscription " + SUBSCRIPTION);
        return rate;
    }

    /** Waits for the row with the last key, checks the others, and empties the table. */
    private double rateUntil(long last, long beginNanos, BenchRun destination, Report report) throws Exception {
        await(destination, "select true from " + Backlog.TABLE + " where id = " + last);
        double rate = options.rows() * 1e9 / (System.nanoTime() - beginNanos);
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
            Await.polling("this is true: " + query, TIMEOUT, POLL, () -> isTrue(statement));
        }
    }

    private static boolean isTrue(PreparedStatement query) throws SQLException {
        try (ResultSet row = query.executeQuery()) {
            return row.next() && row.getBoolean(1);
        }
    }
}
