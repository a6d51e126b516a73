package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.sinks.SearchProcess;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Searches in OpenSearch find what SQL finds, before and after a migration, or an alert says why not. */
@Tag("sinks")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SearchMigrationsClusterIT {

    private static final String SINK = "searched";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;

    @TempDir
    private Path directory;

    SearchMigrationsClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        this.client = cluster.client(0);
    }

    @Test
    void shouldFollowAMigrationOrRaiseAnAlert() throws Exception {
        postgres.execute(
                "create schema searched",
                "create table searched.items (id int primary key, price numeric, stock int, doc jsonb)",
                "grant usage on schema searched to " + TestCluster.ROLE,
                "grant select on searched.items to " + TestCluster.ROLE,
                "alter publication " + TestCluster.PUBLICATION + " add table searched.items");
        try (SearchProcess server = SearchProcess.openSearch(directory)) {
            client.sinks()
                    .create(
                            GroupSpec.named(SINK).ofTables(List.of("searched.items")),
                            "opensearch",
                            Map.of("endpoint", server.url().toString()));
            migrate(server.url());
        }
    }

    private void migrate(URI server) throws Exception {
        postgres.execute("insert into searched.items values (1, 9.5, 1, '{\"a\":1}'), (2, 100, 2, '7')");
        awaitFound(server, "price:>20", "2");

        postgres.execute(
                "alter table searched.items rename price to cost",
                "alter table searched.items add weight numeric default 100, alter id type bigint",
                "insert into searched.items values (3, 'NaN', 3, '[]', 3)");
        awaitFound(server, "cost:>20", "2");
        awaitFound(server, "weight:>20", "1", "2");
        assertThat(alerts()).doesNotContain("sink_stale");

        postgres.execute(
                "alter table searched.items alter stock type numeric",
                "update searched.items set stock = 2.5 where id = 1");
        await().atMost(Operator.PATIENCE)
                .untilAsserted(() -> assertThat(alerts()).contains("sink_stale", "[stock]", "delete the index"));
        assertThat(client.group(SINK).deadLetters()).isZero();
    }

    private void awaitFound(URI server, String query, String... ids) {
        URI search = server.resolve("/searched-items/_search?q=" + URLEncoder.encode(query, UTF_8));
        await().atMost(Operator.PATIENCE)
                .untilAsserted(() -> assertThat(new ObjectMapper()
                                .readTree(get(HttpRequest.newBuilder(search)))
                                .findValuesAsText("_id"))
                        .as(query)
                        .containsExactlyInAnyOrder(ids));
    }

    private String alerts() throws IOException, InterruptedException {
        return cluster.get(cluster.leader(), "/v1/alerts");
    }

    private String get(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
