package dev.penstock.cluster.bench;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.cluster.rig.ClusterRig;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Rows that are committed one by one, at a steady rate, and when a consumer has each. A row says itself when it was written,
 * so that a delay holds its insert and commit too. One thread writes, one receives.
 */
final class LiveRows implements AutoCloseable {
    static final String TABLE = "bench_live";
    static final String CREATE = "create table " + TABLE + " (written_nanos bigint primary key)";

    private static final String GROUP = "live";
    /** Messages whose response was lost with a killed leader are delivered again after it. */
    private static final Duration LEASE = Duration.ofSeconds(2);

    private final String jdbcUrl;
    private final PenstockClient client;
    private final int perSecond;
    private final Map<Long, Long> committedNanos = new ConcurrentSkipListMap<>();
    private final Map<Long, Long> arrivedNanos = new ConcurrentSkipListMap<>();
    private final Map<Long, Long> lateNanos = new ConcurrentSkipListMap<>();
    private final AtomicBoolean stop = new AtomicBoolean();
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final Future<Integer> writing;
    private final Future<?> receiving;

    LiveRows(String jdbcUrl, PenstockClient client, int perSecond) {
        this.jdbcUrl = jdbcUrl;
        this.client = client;
        this.perSecond = perSecond;
        client.createGroup(GroupSpec.named(GROUP)
                .inAnyOrder()
                .on(ClusterRig.STREAM)
                .ofTables(List.of("public." + TABLE))
                .visibleAfter(LEASE));
        this.writing = threads.submit(this::write);
        this.receiving = threads.submit(this::receive);
    }

    private int write() throws Exception {
        try (Connection connection = DriverManager.getConnection(jdbcUrl);
                PreparedStatement insert = connection.prepareStatement("insert into " + TABLE + " values (?)")) {
            long begin = System.nanoTime();
            long due = begin;
            int written = 0;
            while (!stop.get()) {
                long now = System.nanoTime();
                lateNanos.put(now, Math.max(0, now - due));
                insert.setLong(1, now);
                insert.executeUpdate();
                committedNanos.put(now, System.nanoTime());
                written++;
                due = begin + written * TimeUnit.SECONDS.toNanos(1) / perSecond;
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
            }
            return written;
        }
    }

    private void receive() {
        List<String> receipts = List.of();
        while (!Thread.currentThread().isInterrupted()) {
            Received received = client.receive(
                    GROUP,
                    ReceiveOptions.upTo(100).waiting(Duration.ofSeconds(1)).acking(receipts));
            long now = System.nanoTime();
            for (Message message : received.messages()) {
                long written = message.event().row().path("written_nanos").asLong();
                arrivedNanos.putIfAbsent(written, now);
            }
            receipts = received.receipts();
        }
    }

    /** Writes no more, and waits for what is on its way. When each row was written, and when it arrived. */
    Map<Long, Long> finish(Duration patience) throws InterruptedException {
        stop.set(true);
        long deadline = System.nanoTime() + patience.toNanos();
        try {
            int written = writing.get();
            while (arrivedNanos.size() < written) {
                if (receiving.isDone()) {
                    receiving.get();
                }
                if (System.nanoTime() > deadline) {
                    throw new IllegalStateException(arrivedNanos.size() + " of " + written
                            + " live rows arrived within " + patience.toSeconds() + " s");
                }
                TimeUnit.MILLISECONDS.sleep(10);
            }
            return arrivedNanos;
        } catch (ExecutionException e) {
            throw new IllegalStateException("live rows: " + e.getCause(), e);
        }
    }

    /** When the writer heard of each row's commit, by when it was written. */
    Map<Long, Long> committed() {
        return committedNanos;
    }

    /** How long after its turn a row was written. */
    long lateNanos(long row) {
        return lateNanos.getOrDefault(row, 0L);
    }

    @Override
    public void close() {
        stop.set(true);
        threads.shutdownNow();
    }
}
