package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Event;
import dev.penstock.client.EventPage;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.StartAt;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Inserts the numbers from 1 on into two tables in turn, and consumes them, for a cluster that has no rig. */
final class NumberedRows implements AutoCloseable {

    static final String TABLES = "public.one,public.two";

    private static final Logger LOG = LoggerFactory.getLogger(NumberedRows.class);
    private static final String GROUP = "numbers";
    private static final int ROWS = 50;

    private final TestPostgres postgres;
    private final PenstockClient client;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
    private final AtomicInteger committed = new AtomicInteger();
    private final Set<Integer> received = ConcurrentHashMap.newKeySet();
    private final AtomicLong answeredNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong longestSilenceNanos = new AtomicLong();
    private final Future<?> writer;
    private volatile boolean writing = true;

    static void createTables(TestPostgres postgres) throws SQLException {
        postgres.execute("create table one (id int primary key)", "create table two (id int primary key)");
    }

    NumberedRows(TestPostgres postgres, PenstockClient client) {
        this.postgres = postgres;
        this.client = client;
        await().atMost(Operator.PATIENCE).ignoreExceptions().until(() -> client.isHealthy("sources"));
        client.createGroup(
                GroupSpec.named(GROUP).on("main").from(StartAt.earliest()).visibleAfter(Duration.ofSeconds(5)));
        answeredNanos.set(System.nanoTime());
        writer = threads.scheduleWithFixedDelay(this::write, 0, 50, TimeUnit.MILLISECONDS);
        var unused = threads.scheduleWithFixedDelay(this::consume, 0, 10, TimeUnit.MILLISECONDS);
    }

    private synchronized void write() {
        if (!writing) {
            return;
        }
        int last = committed.get();
        try {
            postgres.execute("insert into %s select generate_series(%d, %d)"
                    .formatted(last / ROWS % 2 == 0 ? "one" : "two", last + 1, last + ROWS));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        committed.addAndGet(ROWS);
    }

    private void consume() {
        try {
            Received batch = client.receive(GROUP, ReceiveOptions.upTo(100).waiting(Duration.ofSeconds(1)));
            long now = System.nanoTime();
            longestSilenceNanos.accumulateAndGet(now - answeredNanos.getAndSet(now), Math::max);
            batch.messages().forEach(message -> received.add(number(message.event())));
            if (!batch.messages().isEmpty()) {
                client.ack(GROUP, batch.receipts());
            }
        } catch (PenstockException e) {
            LOG.info("A request of the consumer failed: {}", e.getMessage());
        }
    }

    private static int number(Event event) {
        return event.row().get("id").asInt();
    }

    /** Ends the writing, and checks that the consumer got all rows, and that each node has each one once and in order. */
    void check(List<PenstockClient> nodes) {
        assertThat(writer).isNotDone();
        synchronized (this) {
            writing = false;
        }
        List<Integer> all = IntStream.rangeClosed(1, committed.get()).boxed().toList();
        await().atMost(Operator.PATIENCE).until(() -> received.containsAll(all));
        for (PenstockClient node : nodes) {
            await().atMost(Operator.PATIENCE).until(() -> numbersOf(node).equals(all));
        }
        LOG.info(
                "{} rows; at most {} ms without an answer to a receive",
                all.size(),
                TimeUnit.NANOSECONDS.toMillis(longestSilenceNanos.get()));
    }

    private static List<Integer> numbersOf(PenstockClient node) {
        List<Integer> numbers = new ArrayList<>();
        EventPage page = node.events("main", null, 1_000, Duration.ZERO);
        while (!page.events().isEmpty()) {
            page.events().forEach(event -> numbers.add(number(event)));
            page = node.events("main", page.next(), 1_000, Duration.ZERO);
        }
        return numbers;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
