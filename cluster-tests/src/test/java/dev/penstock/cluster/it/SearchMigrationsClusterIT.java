package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.sinks.SearchProcess;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches in OpenSearch find what SQL finds, before and after a migration, or an alert says why not. */
@Tag("sinks")
@OnSharedCluster
class SearchMigrationsClusterIT {

    private static final String SINK = "searched";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final TestPostgres postgres;
    private final ClusterRig rig;
    private final PenstockClient client;

    @TempDir
    private Path directory;

    SearchMigrationsClusterIT(TestPostgres postgres, ClusterRig rig) {
        this.postgres = postgres;
        this.rig = rig;
        this.client = new PenstockClient(
                URI.create(rig.nodes().get(0).url()), rig.plan().key().token());
    }

    @AfterEach
    void dropTables() throws SQLException {
        postgres.execute("drop schema searched cascade");
    }

    @Test
    void shouldFollowAMigrationOrRaiseAnAlert() throws Exception {
        postgres.execute(
                "create schema searched",
                "create table searched.items (id int primary key, price numeric, stock int, doc jsonb)",
                "grant usage on schema searched to " + rig.names().role(),
                "grant select on searched.items to " + rig.names().role(),
                "alter publication " + rig.names().publication() + " add table searched.items");
        try (SearchProcess server = SearchProcess.openSearch(directory)) {
            client.sinks()
                    .create(
                            GroupSpec.named(SINK).ofTables(List.of("searched.items")),
                            "opensearch",
                            Map.of("endpoint", server.url().toString()));
            try {
                migrate(server.url());
            } finally {
                client.sinks().delete(SINK);
            }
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
        return get(HttpRequest.newBuilder(URI.create(rig.node(rig.leader()).url() + "/v1/alerts"))
                .header("authorization", "Bearer " + rig.plan().key().token()));
    }

    private String get(HttpRequest.Builder request) throws IOException, InterruptedException {
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
}
