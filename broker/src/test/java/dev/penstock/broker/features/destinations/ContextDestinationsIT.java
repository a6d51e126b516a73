package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way of a transaction's context from a real Postgres to an audit table and a webhook. */
@Tag("slow")
@OnSharedCluster
class ContextDestinationsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static InProcessCluster cluster;
    private static int follower;
    private static PenstockClient client;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        client = cluster.client(follower);
    }

    private static void create(String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(follower, "POST", path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private static void write(String context, String change) throws SQLException {
        cluster.postgres()
                .execute(
                        "begin",
                        "select pg_logical_emit_message(true, 'penstock:context', '" + context + "')",
                        change,
                        "commit");
    }

    private static List<String> inRecipes(String pattern) throws IOException {
        String page = Files.readString(Path.of("../docs/consume/events.md"));
        return Pattern.compile(pattern, Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<String> audited() throws SQLException {
        return cluster.postgres().queryIn("reports", """
                select concat(metadata -> 'context' ->> 'user', metadata -> 'context' ->> 'role', metadata ->> 'context_error')
                from penstock_audit order by event_offset""");
    }

    @Test
    void shouldAuditWhatTheRecipesWrite() throws Exception {
        String update = "update orders set status = 'paid'";
        List<String> recipes = inRecipes("```sql\n(.*?)```");
        String reports = cluster.postgres().url("postgres:none", "reports");
        cluster.postgres()
                .execute(
                        "create database reports",
                        "create table orders (id int primary key, status text)",
                        "alter table orders replica identity full",
                        "alter publication penstock add table orders");
        create(
                "/v1/sinks",
                "{'name':'audit','type':'postgres','write_mode':'audit','create_tables':true,"
                        + "'filter':{'tables':['public.orders']},'database':'" + reports + "'}");

        cluster.postgres().execute("insert into orders values (42, 'new')", recipes.get(0));
        write("{\"user\":\"\\u0000\"}", update);
        write("{\"user\":\"bob\"}", update);
        cluster.postgres().execute(recipes.get(1), update);

        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(
                        () -> assertThat(audited()).containsExactly("", "ann", "unsupported_value", "bob", "postgres"));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                client.events("main", null, 100, Duration.ZERO).events())
                        .map(event -> event.context().path("user").asText(event.contextError()))
                        .containsSequence("ann", "unsupported_value", "bob"));
    }

    @Test
    void shouldSendTheTraceAsHeadersOfAWebhook() throws Exception {
        String parent = "00-" + "ab".repeat(16) + "-" + "cd".repeat(8) + "-01";
        cluster.postgres().execute("grant select on notes to " + TestCluster.ROLE);
        try (TestEndpoint endpoint = new TestEndpoint()) {
            create(
                    "/v1/webhooks",
                    "{'name':'traced','filter':{'tables':['public.notes']},'transform':{'format':'row'}," + "'url':'"
                            + endpoint.url("/") + "'}");

            write("{\"traceparent\":\"" + parent + "\",\"tracestate\":\"a=1\"}", "insert into notes values (1)");
            write("{\"traceparent\":\"two\\nlines\"}", "insert into notes values (2)");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(endpoint.requests())
                            .map(request -> request.header("traceparent") + " " + request.header("tracestate"))
                            .containsOnly(parent + " a=1", "null null"));
        }
    }
}
