package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.KafkaProcess;
import dev.penstock.sinks.SearchProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of {@code docs/deliver/sink-examples.md} that write to a sink's server. */
@Tag("sinks")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SinkRecipesClusterIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;
    private RecipePage page;

    @TempDir
    private Path directory;

    SinkRecipesClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        client = cluster.client(0);
    }

    @BeforeEach
    void haveTables() throws Exception {
        page = new RecipePage(cluster, directory);
    }

    @AfterEach
    void dropTables() throws Exception {
        page.close();
    }

    @Test
    void shouldIndexExistingAndNewRows() throws Exception {
        Assumptions.assumeTrue(SearchProcess.findMeilisearch().isPresent(), "meilisearch is not on the PATH");
        long end = cluster.logEnd();
        postgres.execute("insert into recipes.users values (1, 'Ada', 'ada@example.com', 'secret')");
        cluster.awaitLogEnd(end + 1);
        try (SearchProcess search = SearchProcess.meilisearch(directory)) {
            page.run(
                    "A search index with the existing rows",
                    Map.of("SEARCH_URL", search.url().toString(), "SEARCH_KEY", SearchProcess.MEILISEARCH_KEY));
            postgres.execute("insert into recipes.users values (2, 'Bob', 'bob@example.com', 'secret')");

            HttpClient http =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            HttpRequest request = HttpRequest.newBuilder(search.url().resolve("/indexes/people/documents"))
                    .header("authorization", "Bearer " + SearchProcess.MEILISEARCH_KEY)
                    .build();
            await().atMost(Operator.PATIENCE)
                    .untilAsserted(() -> assertThat(http.send(request, HttpResponse.BodyHandlers.ofString())
                                    .body())
                            .contains("Ada", "Bob")
                            .doesNotContain("secret", "example.com"));
            client.sinks().delete("people");
        }
    }

    @Test
    void shouldAppendEachChangeToTheAuditTable() throws Exception {
        postgres.execute("create database history");
        String url = postgres.url("postgres", "history");
        page.run("An audit table", Map.of("AUDIT_DATABASE_URL", url));

        changeAnOrder();

        String actions = "select concat_ws(' ', action, record->>'status') from penstock_audit order by event_offset";
        await().atMost(Operator.PATIENCE)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(postgres.queryIn("history", actions))
                        .containsExactly("insert new", "update paid", "delete paid"));
        client.sinks().delete("history");
    }

    @Test
    void shouldWriteTheRecordsOfDebezium() throws Exception {
        List<Integer> ports = FreePorts.several(2);
        List<String> small = List.of("-Xmx320m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        try (KafkaProcess kafka = new KafkaProcess(directory.resolve("kafka"), ports.get(0), ports.get(1), small);
                KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                        Map.of(
                                "bootstrap.servers",
                                kafka.address(),
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest",
                                "allow.auto.create.topics",
                                false),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            page.run("From Debezium to Penstock", Map.of("KAFKA_BROKERS", kafka.address()));

            changeAnOrder();

            consumer.assign(List.of(new TopicPartition("shop.recipes.orders", 0)));
            await().atMost(Operator.PATIENCE).pollInSameThread().until(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return records.size() >= 4;
            });
            client.sinks().delete("shop");
        }

        List<String> values = new ArrayList<>();
        for (ConsumerRecord<String, String> record : records) {
            JsonNode value = JSON.readTree(String.valueOf(record.value()));
            values.add(value.isNull() ? "tombstone" : value.get("op").asText() + value.at("/after/status"));
        }
        assertThat(values).containsExactly("c\"new\"", "u\"paid\"", "d", "tombstone");
        assertThat(records).extracting(ConsumerRecord::key).containsOnly("{\"id\":1}");
    }

    private void changeAnOrder() throws SQLException {
        postgres.execute(
                "insert into recipes.orders values (1, 'new', 19.9, null)",
                "update recipes.orders set status = 'paid'",
                "delete from recipes.orders");
    }
}
