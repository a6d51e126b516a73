package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupMessages;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.PenstockClient;
import dev.penstock.local.process.Balancer;
import dev.penstock.testkit.Checkout;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Schema;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs both applications of {@code docs/consume/spring.md}, as they stand there, over TLS with the authority of {@code init}. */
@OnSharedCluster(value = SpringIT.Shop.class, perTest = true)
@Tag("slow")
class SpringIT {

    private static final String LAUNCHER = Checkout.resolve("penstock").toString();
    private static final String QUICK = "-XX:TieredStopAtLevel=1";
    private static final int ORDERS = 100;

    /** Shares the context of the page's tests. It is formatted with the package of the application's Jackson. */
    private static final String FURTHER_TEST = """
            package shop;

            import static org.assertj.core.api.Assertions.assertThat;

            import dev.penstock.client.*;
            import java.util.*;
            import org.springframework.beans.factory.annotation.*;

            @org.springframework.boot.test.context.SpringBootTest(properties = "spring.sql.init.mode=always")
            @dev.penstock.spring.WithThrowawayNode
            class RowsTest {
                record Row(Map<String, Object> doc) {}

                record Tree(%1$s.databind.JsonNode doc) {}

                /** Only the application's mapper finds this constructor. */
                static class Plain {
                    final Map<String, Object> doc;

                    public Plain(Map<String, Object> doc, Column<String> absent) {
                        this.doc = absent.isPresent() ? Map.of() : doc;
                    }
                }

                @org.junit.jupiter.api.Test
                void writesRows(@Autowired %1$s.databind.ObjectMapper json, @Autowired EventMapper rows, @Value("${PENSTOCK_URL}") String url) throws Exception {
                    Event event = SampleMessage.of("public.orders", Map.of("doc", Map.of("tags", List.of("red", new java.math.BigDecimal("0.1234567890123456789"))))).build().event();
                    for (Object row : List.of(event.rowAsMap(), event.row(Row.class), event.row(Tree.class), event.row(), rows.row(event, Tree.class), new Row(rows.row(event, Plain.class).doc))) {
                        assertThat(json.writeValueAsString(row)).isEqualTo(event.rowAsJson());
                    }
                    assertThat(json.writeValueAsString(event)).isEqualTo(event.toString());
                    assertThat(url).startsWith("http://127.0.0.1:");
                }
            }
            """;

    /** Shares that context too. Only the tests have OpenTelemetry, so the packaged application shows that it is optional. */
    private static final String TRACE_TEST = """
            package shop;

            import static org.assertj.core.api.Assertions.assertThat;

            import io.opentelemetry.sdk.trace.*;
            import java.util.*;
            import org.springframework.beans.factory.annotation.Autowired;
            import org.springframework.jdbc.core.JdbcTemplate;
            import org.springframework.test.web.servlet.request.MockMvcRequestBuilders;
            import org.springframework.test.web.servlet.setup.MockMvcBuilders;
            import org.springframework.web.bind.annotation.*;

            @org.springframework.boot.test.context.SpringBootTest(properties = "spring.sql.init.mode=always")
            @dev.penstock.spring.WithThrowawayNode
            class TraceTest {
                @org.junit.jupiter.api.Test
                void hasOneTrace(@Autowired Orders orders, @Autowired Spans spans, @Autowired dev.penstock.spring.TestListeners penstock,
                        @Autowired io.micrometer.observation.ObservationRegistry observations) throws Exception {
                    MockMvcBuilders.standaloneSetup(orders).addFilter(new org.springframework.web.filter.ServerHttpObservationFilter(observations))
                            .build().perform(MockMvcRequestBuilders.post("/orders"));
                    penstock.drain("invoices");
                    orders.db().execute("truncate orders, invoices");

                    assertThat(spans.ended.get("process invoices").getParentSpanContext())
                            .returns(spans.ended.get("http post /orders").getSpanContext().getTraceId(), parent -> parent.getTraceId())
                            .returns(spans.ended.get("http post /orders").getSpanContext().getSpanId(), parent -> parent.getSpanId());
                }
            }

            @RestController
            record Orders(JdbcTemplate db) {
                @PostMapping("/orders")
                void order() { db.update("insert into orders values (1, 7, 5)"); }
            }

            @org.springframework.stereotype.Component
            class Spans implements SpanProcessor {
                final Map<String, ReadableSpan> ended = new HashMap<>();

                public void onStart(io.opentelemetry.context.Context parent, ReadWriteSpan span) {}
                public void onEnd(ReadableSpan span) { ended.put(span.getName(), span); }
                public boolean isStartRequired() { return false; }
                public boolean isEndRequired() { return true; }
            }
            """;

    /** Boot 3 and Boot 4 each have a property that lets a test propagate traces. */
    private static final String TEST_PROPERTIES = """
            penstock.enabled=false
            spring.test.observability.auto-configure=true
            spring.test.tracing.export=true
            management.tracing.sampling.probability=1
            """;

    /** Knows nothing of Penstock. The build turns the starter off, to show that the other tests turn it on, and this one undoes that. */
    private static final String OLD_TEST = """
            package shop;

            @org.springframework.boot.test.context.SpringBootTest(properties = "penstock.enabled=true", webEnvironment = org.springframework.boot.test.context.SpringBootTest.WebEnvironment.NONE)
            class OldTest {
                @org.junit.jupiter.api.Test
                void starts() {}
            }
            """;

    /** The tables of the page. An invoice takes a while, so that a stop meets running handlers. */
    public static final class Shop implements Schema {
        @Override
        public void create(TestPostgres postgres) throws SQLException {
            try {
                postgres.execute(
                        SpringPage.code("sql"),
                        "create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(0.7); return new; end'",
                        "create trigger slow before insert on invoices for each row execute function slow()",
                        "create role " + TestCluster.ROLE + " login replication password '" + TestCluster.PASSWORD
                                + "'",
                        "create publication " + TestCluster.PUBLICATION + " for table orders",
                        "create database test_shop");
            } catch (IOException e) {
                throw new SQLException(e);
            }
        }
    }

    private final InProcessCluster cluster;
    private final TestPostgres postgres;
    private final PenstockClient client;
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    SpringIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        this.client = cluster.client();
    }

    @Test
    void shouldRunThePageOnBoot4() throws Exception {
        run("spring-boot-4.version", "spring-cloud-aws-4.version", "tools.jackson");
    }

    @Test
    void shouldRunThePageOnBoot3() throws Exception {
        run("spring-boot.version", "spring-cloud-aws.version", "com.fasterxml.jackson");
    }

    private void run(String boot, String cloudAws, String jackson) throws Exception {
        Assumptions.assumeTrue(NpmProject.isInstalled("mvn"), "not installed: mvn");
        SpringPage page = new SpringPage(directory, boot, cloudAws);
        Path invoices = page.project("The starter", "jdbc", "web", "actuator", "test");
        Path shipments = page.project("Spring Cloud AWS", "json");
        SpringPage.write(invoices.resolve("src/test/java/shop/RowsTest.java"), FURTHER_TEST.formatted(jackson));
        SpringPage.write(invoices.resolve("src/test/java/shop/OldTest.java"), OLD_TEST);
        SpringPage.write(invoices.resolve("src/test/java/shop/TraceTest.java"), TRACE_TEST);
        SpringPage.write(invoices.resolve("src/test/resources/config/application.properties"), TEST_PROPERTIES);
        page.addTracingForTests(invoices);

        assertThat(page.build(invoices, ofBuild()))
                .contains(
                        "Tests run: 6, Failures: 0, Errors: 0, Skipped: 0", "Invoices.write does not run in this test");
        assertThat(postgres.query("select slot_name from pg_replication_slots")).isEmpty();
        page.build(shipments, ofBuild());

        postgres.execute(
                "insert into orders values (-1, 7, 5), (-2, 7, 5)", "alter table orders replica identity full");
        cluster.addSource();
        penstock("init", "--nodes", "localhost", "--client-url", "https://localhost");
        Files.copy(directory.resolve("raft-ca.crt"), shipments.resolve("raft-ca.crt"));
        try (Balancer balancer = Balancer.before(cluster.urls());
                TlsRelay front = new TlsRelay(directory.resolve("localhost"), balancer.uri())) {
            Map<String, String> variables = ofApplication(front.url());
            refuseToStartWithoutTheGroup(invoices, variables);
            penstock("apply", "-f", invoices.resolve("resources.yaml").toString());
            refuseADeleteAndExitWithoutAKey(invoices, ofApplication(front.url()));
            followTheGroupAndStopUnderLoad(invoices, variables);
            listenThroughTheLossOfTheLeader(shipments, variables);
        }
    }

    private void refuseToStartWithoutTheGroup(Path project, Map<String, String> variables) throws Exception {
        try (Application shop = worker(project, variables)) {
            shop.awaitExit(1);
            assertThat(shop.printed()).contains("cannot consume the group 'invoices': 404 UNKNOWN_GROUP");
        }
    }

    private void refuseADeleteAndExitWithoutAKey(Path project, Map<String, String> variables) throws Exception {
        try (Application shop = worker(project, variables)) {
            shop.runUntil(() -> shop.printed().contains("Started Invoices"));
            assertThat(shop.printed()).contains("shop.Invoices.write consumes the group 'invoices'");

            client.updateGroup("invoices", GroupUpdate.none().ofActions(List.of("insert", "delete")));
            postgres.execute("delete from orders where id = -1");
            shop.runUntil(() -> shop.printed().contains("the event has the action delete"));
            assertThat(invoices()).isZero();

            client.revokeKey(variables.get("AWS_ACCESS_KEY_ID"), false);
            // This ends the receive that waits.
            postgres.execute("delete from orders where id = -2");
            shop.awaitExit(1);
            assertThat(shop.printed()).contains("the application exits");
        }
        client.deleteGroup("invoices");
        penstock("apply", "-f", project.resolve("resources.yaml").toString());
    }

    private static Application worker(Path project, Map<String, String> variables) throws IOException {
        return Application.start(
                project,
                variables,
                Application.JAVA,
                "-jar",
                "target/shop.jar",
                "--spring.main.web-application-type=none");
    }

    private void followTheGroupAndStopUnderLoad(Path project, Map<String, String> variables) throws Exception {
        int port = FreePorts.one();
        try (Application shop = Application.start(
                project, variables, Application.JAVA, "-jar", "target/shop.jar", "--server.port=" + port)) {
            shop.runUntil(() -> shop.printed().contains("Started Invoices"));
            assertThat(health(port, "").statusCode()).isEqualTo(200);

            client.deleteGroup("invoices");
            shop.runUntil(() -> health(port, "").statusCode() == 503);
            assertThat(health(port, "/penstock").body()).contains("FAILING", "UNKNOWN_GROUP");
            penstock("apply", "-f", project.resolve("resources.yaml").toString());
            shop.runUntil(() -> health(port, "").statusCode() == 200);
            assertThat(shop.printed()).containsSubsequence("'invoices' has failed", "'invoices' works again");

            postgres.execute(
                    "insert into customers select generate_series(1, %d)".formatted(ORDERS),
                    "insert into orders select id, id, 1 from customers");
            shop.runUntil(() -> invoices() > 0);
            shop.process().destroy();
            shop.awaitExit(143);

            assertThat(shop.printed()).doesNotContain("failed (delivery");
        }
        GroupMessages unsettled = client.messages("invoices", null, null, ORDERS, false);
        assertThat(unsettled.json().findValuesAsText("last_error")).allMatch("null"::equals);
        assertThat(invoices()).isLessThan(ORDERS);
        assertThat(postgres.query("select sum(owes) from customers")).containsExactly(Integer.toString(invoices()));
        GroupInfo group = client.group("invoices");
        assertThat(group.backlog() + group.ready() + group.inFlight())
                .as("unacknowledged orders")
                .isEqualTo(ORDERS - invoices());
    }

    private void listenThroughTheLossOfTheLeader(Path project, Map<String, String> variables) throws Exception {
        try (Application shop = Application.start(
                project,
                variables,
                "sh",
                "-euc",
                TlsBalancerIT.trustStep() + "exec java " + QUICK + " -jar target/shop.jar")) {
            shop.runUntil(() -> shop.printed().contains("insert of Order[id=1, customerId=1, amount=1]"));

            cluster.crashLeader(() -> {});
            postgres.execute("insert into orders values (0, 7, 19.90)");

            shop.runUntil(() -> shop.printed().contains("insert of Order[id=0, customerId=7, amount=19.90]"));
        }
    }

    private int invoices() throws SQLException {
        return postgres.query("select order_id from invoices").size();
    }

    private HttpResponse<String> health(int port, String part) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/health" + part);
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }

    private void penstock(String... arguments) throws IOException, InterruptedException {
        String[] command = new String[arguments.length + 1];
        command[0] = LAUNCHER;
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        Map<String, String> variables = Map.of(
                "PENSTOCK_NO_BUILD",
                "1",
                "PENSTOCK_URL",
                cluster.uri(0, "").toString(),
                "PENSTOCK_TOKEN",
                cluster.token());
        try (Application cli = Application.start(directory, variables, command)) {
            cli.awaitExit(0);
        }
    }

    private Map<String, String> ofBuild() {
        return Map.of(
                "MAVEN_OPTS",
                QUICK,
                "PENSTOCK_LAUNCHER",
                LAUNCHER,
                "PENSTOCK_NO_BUILD",
                "1",
                "SPRING_DATASOURCE_URL",
                "jdbc:postgresql://127.0.0.1:" + postgres.port() + "/test_shop",
                "SPRING_DATASOURCE_USERNAME",
                "postgres");
    }

    /** The variables replace each address of the page. */
    private Map<String, String> ofApplication(String url) {
        Map<String, String> variables = new HashMap<>(Application.variables(cluster, "consume:*"));
        variables.putAll(Map.of(
                "PENSTOCK_URL",
                url,
                "PENSTOCK_CA_FILE",
                directory.resolve("raft-ca.crt").toString(),
                "SPRING_CLOUD_AWS_SQS_ENDPOINT",
                url,
                "SPRING_DATASOURCE_URL",
                postgres.jdbcUrl(),
                "SERVER_ADDRESS",
                "127.0.0.1",
                "JDK_JAVA_OPTIONS",
                QUICK,
                "PATH",
                Path.of(Application.JAVA).getParent() + ":" + System.getenv("PATH")));
        return variables;
    }
}
