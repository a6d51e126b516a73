package dev.penstock.peers.measure;

import dev.penstock.cluster.measure.Samples;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Measures the time from sending an INSERT, which is a transaction of its own, until a consumer has the row. Confined to one thread. */
final class Latency {
    private static final int ROWS_PER_SECOND = 1000;
    private static final int WRITERS = 8;
    private static final int RUN_IN_SECONDS = 2;

    /** Time for the writers to connect before the first row is due. */
    private static final long CONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    private final Postgres postgres;
    private final String table;
    private final Backlogs rounds;

    private record Outcome(Samples millis, double rowsPerSecond) {}

    Latency(Postgres postgres, String table, Backlogs rounds) {
        this.postgres = postgres;
        this.table = table;
        this.rounds = rounds;
    }

    void measure(Broker broker, Timing timing, Results results) throws Exception {
        rounds.awaitTurn(Turns.step(Turns.Stage.LATENCY, 0));
        WarmUp.run("latency", broker, timing, results, () -> run(timing.latencySeconds()));
        for (int round = 1; round <= timing.rounds(); round++) {
            rounds.awaitTurn(Turns.step(Turns.Stage.LATENCY, round));
            run(RUN_IN_SECONDS);
            Outcome outcome = run(timing.latencySeconds());
            rounds.checkAllAcknowledged();
            results.put(Figure.LATENCY_P50, outcome.millis.median());
            results.put(Figure.LATENCY_P99, outcome.millis.p99());
            results.put(Figure.LATENCY_LOAD, outcome.rowsPerSecond);
            results.progress("latency, measured: p50 %.1f ms".formatted(outcome.millis.median()));
        }
    }

    private Outcome run(int seconds) throws Exception {
        long[] sentNanos = new long[seconds * ROWS_PER_SECOND];
        Tally tally = rounds.tally(sentNanos.length);
        Future<Tally> consumed = rounds.consumers().consume(tally, seconds);
        long startNanos = System.nanoTime() + CONNECT_NANOS;
        List<Callable<Long>> writers = IntStream.range(0, WRITERS)
                .<Callable<Long>>mapToObj(writer -> () -> write(writer, tally.firstId(), startNanos, sentNanos))
                .toList();
        ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
        long endNanos = startNanos;
        try {
            for (Future<Long> writer : threads.invokeAll(writers, 3L * seconds + 10, TimeUnit.SECONDS)) {
                if (writer.isCancelled()) {
                    throw new IllegalStateException("Postgres commits far fewer than " + ROWS_PER_SECOND + " rows/s");
                }
                endNanos = Math.max(endNanos, writer.get());
            }
            consumed.get();
        } finally {
            tally.abandon();
            threads.shutdownNow();
        }
        return new Outcome(
                new Samples(IntStream.range(0, sentNanos.length)
                        .mapToDouble(i -> (tally.arrivalNanos(i) - sentNanos[i]) / 1e6)),
                sentNanos.length * 1e9 / (endNanos - startNanos));
    }

    /** Inserts one writer's share of the rows, and returns the time at which it finished. */
    private long write(int writer, long firstId, long startNanos, long[] sentNanos) throws SQLException {
        try (Connection connection = postgres.connect();
                PreparedStatement insert = connection.prepareStatement("insert into " + table + " values (?, ?)")) {
            for (int i = writer; i < sentNanos.length; i += WRITERS) {
                insert.setLong(1, firstId + i);
                insert.setString(2, Bodies.text(firstId + i));
                LockSupport.parkNanos(startNanos + i * 1_000_000_000L / ROWS_PER_SECOND - System.nanoTime());
                sentNanos[i] = System.nanoTime();
                insert.executeUpdate();
            }
            return System.nanoTime();
        }
    }
}
