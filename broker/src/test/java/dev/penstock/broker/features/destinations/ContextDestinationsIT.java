package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.penstock.broker.protocols.sqs.QueueCluster;
import dev.penstock.client.PenstockClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The way of a transaction's context from a real Postgres to an audit table and a webhook. */
@Tag("slow")
class ContextDestinationsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String TOKEN = "ADMIN." + QueueCluster.SECRET;

    private static QueueCluster cluster;
    private static int follower;
    private static PenstockClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = new QueueCluster();
        follower = (cluster.leader() + 1) % 3;
        client = new PenstockClient(cluster.uri(follower, ""), TOKEN);
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static void create(String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(follower, "POST", path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    private static void write(String context, String change) throws SQLException {
        cluster.sql(
                "begin",
                "select pg_logical_emit_message(true, 'penstock:context', '" + context + "')",
                change,
                "commit");
    }

    private static List<String> inRecipes(String pattern) throws IOException {
        String page = Files.readString(Path.of("../docs/recipes/context.md"));
        return Pattern.compile(pattern, Pattern.DOTALL)
                .matcher(page)
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private static List<String> audited() throws SQLException {
        try (Connection connection = cluster.connect("reports");
                Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery("""
                        select concat(metadata -> 'context' ->> 'user', metadata -> 'context' ->> 'role', metadata ->> 'context_error')
                        from penstock_audit order by event_offset""")) {
            List<String> all = new ArrayList<>();
            while (row.next()) {
                all.add(row.getString(1));
            }
            return all;
        }
    }

    @Test
    void shouldAuditWhatTheRecipesWrite() throws Exception {
        String update = "update orders set status = 'paid'";
        List<String> recipes = inRecipes("```sql\n(.*?)```");
        String reports = cluster.url().replaceFirst("//.*@", "//postgres:none@").replaceFirst("/postgres$", "/reports");
        cluster.sql(
                "create database reports",
                "create table orders (id int primary key, status text)",
                "alter publication penstock add table orders");
        create(
                "/v1/sinks",
                "{'name':'audit','type':'postgres','write_mode':'audit','create_tables':true,"
                        + "'filter':{'tables':['public.orders']},'database':'" + reports + "'}");

        cluster.sql("insert into orders values (42, 'new')", recipes.get(0));
        write("{\"user\":\"\\u0000\"}", update);
        try (Connection connection = cluster.connect("postgres");
                PreparedStatement ofSpring = connection.prepareStatement(
                        inRecipes("\"(SELECT .*?)\"").get(0) + "; " + update)) {
            ofSpring.setString(1, "bob");
            ofSpring.execute();
        }
        cluster.sql(recipes.get(1), update);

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
        List<String> traces = new CopyOnWriteArrayList<>();
        HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        endpoint.createContext("/", request -> {
            traces.add(request.getRequestHeaders().getFirst("traceparent") + " "
                    + request.getRequestHeaders().getFirst("tracestate"));
            request.sendResponseHeaders(204, -1);
            request.close();
        });
        endpoint.start();
        try {
            create(
                    "/v1/webhooks",
                    "{'name':'traced','filter':{'tables':['public.notes']},'transform':{'format':'row'},"
                            + "'url':'http://127.0.0.1:" + endpoint.getAddress().getPort() + "/'}");

            write("{\"traceparent\":\"" + parent + "\",\"tracestate\":\"a=1\"}", "insert into notes values (1)");
            write("{\"traceparent\":\"two\\nlines\"}", "insert into notes values (2)");

            await().atMost(TIMEOUT).untilAsserted(() -> assertThat(traces).containsOnly(parent + " a=1", "null null"));
        } finally {
            endpoint.stop(0);
        }
    }
}
