package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Writes to all five queues and to a cache while the leader is killed and each destination is restarted. */
@Tag("sinks")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class QueueSinksClusterIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<String> TABLES = List.of("items", "parts");

    private final Map<String, QueueDestination> queues = new LinkedHashMap<>();
    private int lastId;

    @AfterEach
    void stopQueues() throws IOException {
        for (QueueDestination queue : queues.values()) {
            queue.close();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldLoseNothingAndKeepTheOrderOfEachRow(InProcessCluster cluster, @TempDir Path directory) throws Exception {
        for (String type : QueueDestination.TYPES) {
            queues.put(type, QueueDestination.start(type, directory, true));
        }
        TestPostgres source = cluster.postgres();
        PenstockClient client = start(source, cluster);
        change(source);
        awaitSinks(client);

        source.execute("truncate parts");
        cluster.crashLeader(() -> {
            long end = cluster.logEnd();
            change(source);
            cluster.awaitLogEnd(end + 2);
        });
        for (QueueDestination queue : queues.values()) {
            change(source);
            queue.restart();
        }
        change(source);
        awaitSinks(client);

        List<JsonNode> written = eventsAt("redis");
        assertThat(written)
                .map(QueueSinksClusterIT::offsetOf)
                .isEqualTo(
                        LongStream.range(0, Long.parseLong(client.group("redis").floor()))
                                .boxed()
                                .toList());
        assertThat(byRow(eventsAt("nats"))).isEqualTo(byRow(written));
        for (String type : List.of("rabbitmq", "sqs", "sns")) {
            assertThat(byRow(eventsAt(type).stream().distinct().toList()))
                    .as(type)
                    .isEqualTo(byRow(written));
        }
        assertCacheEquals(source);

        source.execute("alter table items rename version to revision", "update items set revision = 0 where id = 1");
        await().atMost(TIMEOUT).untilAsserted(() -> assertCacheEquals(source));
    }

    @Test
    void shouldHoldAFifoSinkUntilTheEventIsSkippedOrTheRiskAccepted(InProcessCluster cluster, @TempDir Path directory)
            throws Exception {
        QueueDestination queue = QueueDestination.start("sqs", directory, true);
        queues.put("sqs", queue);
        Map<String, Object> settings = new LinkedHashMap<>(queue.settings());
        settings.remove("accept");
        cluster.postgres()
                .execute(
                        "create table items (id int primary key)",
                        "alter publication " + TestCluster.PUBLICATION + " set table items");
        cluster.addSource();
        PenstockClient client = cluster.client();
        client.sinks().create(cluster.group("sqs").ofTables(List.of("*.*")), "sqs", settings);

        cluster.postgres()
                .execute(
                        "insert into items values (1)",
                        "truncate items",
                        "insert into items values (2)",
                        "update items set id = 3");

        long truncate = awaitHold(client, "truncate");
        assertThat(eventsAt("sqs")).map(event -> event.path("action").asText()).containsExactly("insert");
        client.sinks().skip("sqs", truncate, false);
        awaitHold(client, "update");
        client.sinks().update("sqs", Map.of("accept", List.of("unordered_destination")));
        client.waitFor("sqs", TIMEOUT);
        assertThat(eventsAt("sqs"))
                .map(event -> event.path("action").asText())
                .containsExactlyInAnyOrder("insert", "update");
    }

    private static long awaitHold(PenstockClient client, String action) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> client.sinks().show("sqs").held(),
                        held -> held.path("action").asText().equals(action))
                .path("offset")
                .asLong();
    }

    private PenstockClient start(TestPostgres source, InProcessCluster cluster) throws Exception {
        for (String table : TABLES) {
            source.execute(
                    "create table " + table + " (id int primary key, version int, body text)",
                    "alter table " + table + " alter body set storage external");
        }
        source.execute("alter publication " + TestCluster.PUBLICATION + " set table " + String.join(", ", TABLES));
        cluster.addSource();
        PenstockClient client = cluster.client();
        queues.forEach((type, queue) ->
                client.sinks().create(cluster.group(type).ofTables(List.of("*.*")), type, queue.settings()));
        client.sinks().create(cluster.group("cache").ofTables(List.of("*.*")), "redis", redis().cacheSettings());
        return client;
    }

    /** One transaction changes new rows several times, and the first row too. No update has the large value. */
    private void change(TestPostgres source) throws Exception {
        String statements = """
                insert into %1$s select n, 0, repeat(md5(n::text), 70) from generate_series(%2$d + 1, %2$d + 4) n;
                update %1$s set version = version + 1 where id > %2$d or id = 1;
                update %1$s set version = version + 1 where id > %2$d or id = 1;
                update %1$s set id = -id where id = %2$d + 2;
                delete from %1$s where id = %2$d + 3;
                """;
        source.execute(TABLES.stream()
                .map(table -> statements.formatted(table, lastId))
                .collect(Collectors.joining()));
        lastId += 4;
    }

    private void awaitSinks(PenstockClient client) {
        Stream.concat(queues.keySet().stream(), Stream.of("cache")).forEach(sink -> client.waitFor(sink, TIMEOUT));
    }

    private List<JsonNode> eventsAt(String type) throws Exception {
        List<JsonNode> events = new ArrayList<>();
        for (String body : queues.get(type).consume()) {
            events.add(JSON.readTree(body));
        }
        return events;
    }

    private static Map<String, List<Long>> byRow(List<JsonNode> events) {
        return events.stream()
                .collect(Collectors.groupingBy(
                        event -> event.at("/metadata/table").asText() + event.at("/metadata/key"),
                        Collectors.mapping(QueueSinksClusterIT::offsetOf, Collectors.toList())));
    }

    private static long offsetOf(JsonNode event) {
        return Long.parseLong(event.path("offset").asText());
    }

    private RedisQueue redis() {
        return (RedisQueue) queues.get("redis");
    }

    private void assertCacheEquals(TestPostgres source) throws Exception {
        try (Jedis cache = redis().connect()) {
            for (String table : TABLES) {
                List<JsonNode> rows = SinkWorkload.rows(source, table);
                String start = "cache:public." + table + ":";
                assertThat(cache.keys(start + "*"))
                        .hasSameElementsAs(
                                rows.stream().map(row -> start + row.get("id")).toList());
                for (JsonNode row : rows) {
                    assertThat((Object) JSON.readTree(cache.get(start + row.get("id"))))
                            .isEqualTo(row);
                }
            }
        }
    }
}
