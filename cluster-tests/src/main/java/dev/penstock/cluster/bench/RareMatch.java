package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.cluster.measure.Samples;
import dev.penstock.cluster.rig.ClusterRig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * How long after its commit a consumer has an event that its group's filter picks out of very many, while those are on their
 * way too. The calling thread writes; another one receives.
 */
final class RareMatch {
    private static final double TARGET_MILLIS = 1_000;
    private static final String GROUP = "rare";
    private static final String RARE = "rare";
    private static final int ROWS_PER_TRANSACTION = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final BenchRun run;
    private final PenstockClient client;
    private final GroupsBench.Options options;
    private final BlockingQueue<Long> arrivalNanos = new LinkedBlockingQueue<>();
    private final AtomicBoolean stop = new AtomicBoolean();
    private long nextId = 1;
    private long beginNanos;

    RareMatch(BenchRun run, ClusterRig rig, GroupsBench.Options options) {
        this.run = run;
        this.client = GroupsBench.client(rig);
        this.options = options;
    }

    void measure(Report report) throws Exception {
        client.createGroup(GroupSpec.named(GROUP)
                .inAnyOrder()
                .on(ClusterRig.STREAM)
                .ofTables(List.of("public." + Backlog.TABLE))
                .accepting("missing_old_values")
                .matching("record.status == '" + RARE + "'"));
        Thread consumer = new Thread(this::receive, "rare-consumer");
        consumer.setDaemon(true);
        consumer.start();
        Samples millis;
        double rate;
        try (Connection connection = DriverManager.getConnection(run.postgres().jdbcUrl());
                Statement statement = connection.createStatement()) {
            beginNanos = System.nanoTime();
            String what = "milliseconds until a match arrives";
            millis = run.measure(0, options.matches(), number -> Map.of(what, next(statement)))
                    .of(what);
            rate = (nextId - 1) * 1e9 / (System.nanoTime() - beginNanos);
        } finally {
            stop.set(true);
            // The nodes are stopped next.
            consumer.join();
        }
        double most = millis.highest();
        report.put("rare_every", options.every());
        report.put("rare_matches", options.matches());
        report.put("rare_rows_per_s", Math.round(rate));
        report.put("rare_median_ms", Math.round(millis.median()));
        report.put("rare_max_ms", Math.round(most));
        report.target(most <= TARGET_MILLIS);
    }

    private void receive() {
        List<String> receipts = List.of();
        while (!stop.get()) {
            Received received = client.receive(
                    GROUP,
                    ReceiveOptions.upTo(10).waiting(Duration.ofSeconds(1)).acking(receipts));
            for (Message message : received.messages()) {
                if (message.deliveryCount() == 1) {
                    arrivalNanos.add(System.nanoTime());
                }
            }
            receipts = received.receipts();
        }
    }

    /** Writes up to and with the next row that matches, and goes on writing until it has arrived. */
    private double next(Statement statement) throws Exception {
        long rare = nextId + options.every() - 1;
        while (nextId < rare) {
            int rows = (int) Math.min(ROWS_PER_TRANSACTION, rare - nextId);
            write(statement, "paid", rows);
            awaitTurn();
        }
        write(statement, RARE, 1);
        long committed = System.nanoTime();
        while (arrivalNanos.peek() == null) {
            if (System.nanoTime() - committed > PATIENCE.toNanos()) {
                throw new IllegalStateException(
                        "a match did not arrive within " + PATIENCE.toSeconds() + " s of its commit");
            }
            write(statement, "paid", ROWS_PER_TRANSACTION);
            awaitTurn();
        }
        return (arrivalNanos.take() - committed) / 1e6;
    }

    private void write(Statement statement, String status, int rows) throws SQLException {
        statement.execute(Backlog.insert(nextId, nextId + rows - 1, status));
        nextId += rows;
    }

    /** Waits until the next row is due. */
    private void awaitTurn() throws InterruptedException {
        long due = beginNanos + nextId * 1_000_000_000L / options.rate();
        long left = due - System.nanoTime();
        if (left > 0) {
            TimeUnit.NANOSECONDS.sleep(left);
        }
    }
}
