package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Measures each sink for a queue from a stored backlog, in turn with a bare loop that has the same client and confirmations. It is no command
 * of {@code penstock bench}, because only the tests have these servers. {@code -Dbatches}, {@code -Drounds} and {@code -Dtypes} set its size.
 */
@Tag("benchmarks")
@Isolated
class QueueSinksBenchIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final int BATCH_SIZE = 1_000;
    private static final int BATCHES = Integer.getInteger("batches", 1);

    @Test
    void shouldWriteTheWholeBacklog(@TempDir Path directory) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.prepare(TestCluster.LOCAL_WEBHOOKS)) {
            TestPostgres source = cluster.postgres();
            ClusterRig rig = cluster.rig();
            source.execute(
                    "create table items (id bigserial primary key, amount numeric, note text, at timestamptz)",
                    "alter publication " + TestCluster.PUBLICATION + " set table items");
            rig.start();
            source.execute(Collections.nCopies(
                            BATCHES,
                            "insert into items (amount, note, at) select n / 100.0, repeat('x', 100), now() from generate_series(1, "
                                    + BATCH_SIZE + ") n")
                    .toArray(String[]::new));
            rig.awaitLogEnd((long) BATCHES * BATCH_SIZE, TIMEOUT);
            PenstockClient client = cluster.client();
            for (String type : System.getProperty("types", String.join(",", QueueDestination.TYPES))
                    .split(",", -1)) {
                try (QueueDestination queue = QueueDestination.start(type, directory, false)) {
                    measure(client, type, queue);
                }
            }
        }
    }

    /** Round 0 warms up. moto gets slower with each message that it holds, so it gets one batch. */
    private static void measure(PenstockClient client, String type, QueueDestination queue) throws Exception {
        int batches = queue instanceof MotoQueue ? 1 : BATCHES;
        long events = (long) batches * BATCH_SIZE;
        writeLast(1, client, type, queue);
        byte[] body = queue.consume().get(0).getBytes(UTF_8);
        queue.purge();
        for (int round = 0; round <= Integer.getInteger("rounds", 0); round++) {
            long beginNanos = System.nanoTime();
            queue.writeBare(body, batches, BATCH_SIZE);
            double bare = events * 1e9 / (System.nanoTime() - beginNanos);
            assertThat(queue.purge()).isEqualTo(events);
            double sink = events * 1e9 / writeLast(events, client, type, queue);
            assertThat(queue.purge()).isEqualTo(events);
            System.out.printf(
                    Locale.ROOT,
                    "%-8s round %d, %d bytes: sink %,.0f/s, bare loop %,.0f/s, ratio %.2f%n",
                    type,
                    round,
                    body.length,
                    sink,
                    bare,
                    sink / bare);
        }
    }

    /** Returns the nanoseconds that a new sink takes for this many events at the end of the log. */
    private static long writeLast(long events, PenstockClient client, String type, QueueDestination queue) {
        long end = (long) BATCHES * BATCH_SIZE;
        Map<String, Object> settings = new HashMap<>(queue.settings());
        settings.putAll(Map.of("start", Map.of("offset", Long.toString(end - events)), "timeout", "5m"));
        long beginNanos = System.nanoTime();
        client.sinks().create(GroupSpec.named(type).ofTables(List.of("*.*")).on(ClusterRig.STREAM), type, settings);
        client.waitFor(type, TIMEOUT);
        long nanos = System.nanoTime() - beginNanos;
        client.sinks().delete(type);
        return nanos;
    }
}
