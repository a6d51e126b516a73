package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Sources;
import dev.penstock.testkit.Neighbours;
import dev.penstock.testkit.SecondSlot;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Three nodes read a Postgres that accepts only TLS, beside {@link Neighbours}. {@code -Dpenstock.workload.seconds=60} makes the load longer. */
@Tag("slow")
@OnSharedProcesses
class HostedPostgresClusterIT {

    private static final String NAME = "hosted";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ROWS = 5_000 * Integer.getInteger("penstock.workload.seconds", 8);
    private static final String RULES = "hostssl all postgres all trust\nhostssl all all all scram-sha-256\n";

    /** Commits 5 rows each millisecond. */
    private static final String LOAD = """
            do $$ declare begun timestamptz = clock_timestamp(); begin for i in 1..%d loop
              insert into near.load select generate_series(5 * i, 5 * i + 4);
              commit;
              perform pg_sleep_until(begun + i * interval '1 ms');
            end loop; end $$""".formatted(ROWS / 5);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, String> receivedByOffset = new ConcurrentSkipListMap<>();
    private volatile int committed = Integer.MAX_VALUE;

    @AfterEach
    void stop() {
        committed = 0;
        threads.shutdownNow();
    }

    /** Promise 1: Nothing committed is lost. */
    @Test
    void shouldDeliverEveryChangeToAnSdkWhileTheLeaderIsKilled(ProcessCluster cluster, @TempDir Path directory)
            throws Exception {
        Path rules = Files.writeString(directory.resolve("pg_hba.conf"), RULES);
        try (TestPostgres postgres = TestPostgres.started("hba_file=" + rules).createReader();
                Neighbours neighbours = new Neighbours(postgres, Seed.VALUE);
                SqsClient sqs = SdkDrains.client(cluster.uri(cluster.follower(), ""), cluster)) {
            addSource(postgres, cluster.client());
            SecondSlot judge = new SecondSlot(postgres);
            List<Future<?>> consumers = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                consumers.add(threads.submit(() -> consume(sqs)));
            }

            Future<?> load = threads.submit(() -> {
                postgres.execute(LOAD);
                return null;
            });
            stepUntil(neighbours, () -> receivedByOffset.size() > ROWS / 20);
            cluster.rig().process(cluster.rig().leader()).kill();
            stepUntil(neighbours, load::isDone);
            load.get();
            neighbours.finish();

            List<String> changes = judge.changes();
            committed = changes.size();
            for (Future<?> consumer : consumers) {
                consumer.get(TestCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            }
            assertThat(List.copyOf(receivedByOffset.values()))
                    .hasSizeGreaterThan(ROWS)
                    .isEqualTo(changes);
            await("no lag")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() -> postgres.query(
                                    "select slot_name from pg_replication_slots where confirmed_flush_lsn = pg_current_wal_flush_lsn()")
                            .contains(NAME));
            cluster.deleteSource(NAME);
        }
    }

    private static void addSource(TestPostgres postgres, PenstockClient client) throws Exception {
        postgres.execute(
                "create table near.load (id int primary key)",
                "create publication hosted for table near.load, " + Neighbours.TABLES);
        String url = postgres.readerUrl(TestPostgres.DATABASE) + "?sslmode=require&channel_binding=require";
        client.sources().add(new Sources.NewSource(NAME, url, null, null, NAME, NAME, List.of(), null));
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> client.sources().show(NAME).phase().equals("ready"));
        client.createGroup(GroupSpec.named(NAME).on(NAME).visibleAfter(Duration.ofSeconds(10)));
    }

    private static void stepUntil(Neighbours neighbours, BooleanSupplier isOver) {
        await().atMost(TestCluster.TIMEOUT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> {
                    neighbours.step();
                    return isOver.getAsBoolean();
                });
    }

    private Void consume(SqsClient sqs) throws IOException {
        String url = sqs.getQueueUrl(request -> request.queueName(NAME)).queueUrl();
        while (receivedByOffset.size() < committed) {
            List<Message> messages = sqs.receiveMessage(request ->
                            request.queueUrl(url).maxNumberOfMessages(10).waitTimeSeconds(SdkDrains.WAIT_SECONDS))
                    .messages();
            for (Message message : messages) {
                JsonNode event = JSON.readTree(message.body());
                String subject = event.at("/metadata/table").asText(Neighbours.PREFIX);
                receivedByOffset.put(
                        event.get("offset").asText(),
                        SecondSlot.line(
                                event.get("action").asText(),
                                subject,
                                event.get("record").toString()));
            }
            if (!messages.isEmpty()) {
                sqs.deleteMessageBatch(request -> request.queueUrl(url).entries(SdkDrains.entries(messages)));
            }
        }
        return null;
    }
}
