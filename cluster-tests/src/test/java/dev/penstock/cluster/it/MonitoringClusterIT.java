package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.client.Webhooks;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of deploy/monitoring, with a real Prometheus and real faults. */
@Tag("deploy")
@Weight(Weight.Kind.PROCESSES)
class MonitoringClusterIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LEGEND_LABEL = Pattern.compile("\\{\\{(\\w+)}}");
    private static final Pattern VARIABLE_QUERY = Pattern.compile("label_values\\((.+), (\\w+)\\)");
    private static final String FIRING = "ALERTS{alertstate='firing'}";

    /** These alerts are true if the machine of the test is overloaded or short of space. */
    private static final Pattern OF_A_BUSY_MACHINE =
            Pattern.compile("disk_|no_leader|no_majority|node_behind|FrequentElections");

    @BeforeEach
    void needPrometheus() {
        Prometheus.assumeInstalled();
    }

    @Test
    void shouldPassTheUnitTestsOfTheRules() throws Exception {
        Process promtool = new ProcessBuilder("promtool", "test", "rules", "penstock-rules-test.yml")
                .directory(Prometheus.SHIPPED.toFile())
                .redirectErrorStream(true)
                .start();

        String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);

        assertThat(promtool.waitFor()).as(output).isZero();
    }

    /** The faults overlap, because each warning takes a minute to fire. */
    @Test
    void shouldFireForFaultsAloneAndFillTheDashboard(@TempDir Path directory) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(
                        TestCluster.LOCAL_WEBHOOKS,
                        "limits: { idle_time: 8s }",
                        "backup: { target: '" + directory.resolve("backups") + "', no_gap: true }",
                        "log: { format: json }");
                Prometheus prometheus = scrape(cluster, directory)) {
            TestPostgres postgres = cluster.postgres();
            // given: a healthy cluster that has closed an idle connection
            ClusterRig rig = cluster.rig();
            stayIdleUntilClosed(rig.cluster().spec(rig.leader()));
            prometheus.awaitReady();
            eventually(() -> {
                assertThat(prometheus.series("up == 1")).hasSize(3);
                assertThat(prometheus.series("penstock_http_refusals_total{limit='idle'} > 0"))
                        .isNotEmpty();
            });

            // when
            loseMessages(cluster, postgres);
            addDestinations(cluster, postgres);
            String follower = rig.followers().get(0);
            rig.process(follower).kill();

            // then: these fire, and nothing else has ever fired
            List<String> expected = List.of(
                    "PenstockWarning messages_lost young",
                    "PenstockWarning webhook_failing hook",
                    "PenstockWarning node_unreachable " + follower,
                    "PenstockNodeDown " + rig.cluster().spec(follower).httpAddress());
            eventually(() -> assertThat(alerts(prometheus, FIRING)).containsAll(expected));
            assertThat(alerts(prometheus, "last_over_time(" + FIRING + "[1h])"))
                    .filteredOn(OF_A_BUSY_MACHINE.asPredicate().negate())
                    .hasSameElementsAs(expected);
            assertThat(prometheus.series("last_over_time(penstock_alert{code='limit_reached'}[1h])"))
                    .isEmpty();
            assertThat(prometheus.series("process_start_time_seconds"))
                    .as("the series that shows restarts")
                    .isNotEmpty();
            eventually(() -> {
                // After an election some metrics appear only with the next event.
                postgres.execute("insert into orders (status) values ('shown')");
                assertDashboardIsFilled(prometheus);
            });

            // and a cluster that can report nothing fires too
            rig.cluster().killAll();
            eventually(() -> assertThat(alerts(prometheus, FIRING)).contains("PenstockClusterDown"));
            assertLogsAreJson(rig.cluster().specs());
        }
    }

    private static Prometheus scrape(ProcessCluster cluster, Path directory) throws IOException {
        String token =
                cluster.client().createKey("prometheus", List.of("monitor")).token();
        return new Prometheus(directory, cluster.rig().cluster().specs(), token);
    }

    private static void stayIdleUntilClosed(NodeSpec node) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200");
        }
    }

    /** The group loses messages right after its creation, so Prometheus need not see its count of them rise. */
    private static void loseMessages(ProcessCluster cluster, TestPostgres postgres) throws Exception {
        long end = cluster.rig().logEnd() + 60_000;
        postgres.execute("insert into orders (status, note) select 'lost', md5(i::text) || md5((-i)::text)"
                + " from generate_series(1, 60000) i");
        cluster.rig().awaitLogEnd(end, TIMEOUT);
        PenstockClient client = cluster.client();
        client.createGroup(GroupSpec.named("young").from(StartAt.earliest()));
        client.retain(ClusterRig.STREAM, null, 1L << 20, null);
    }

    /** Adds a sink that works and a webhook whose endpoint is down, and gives both an event. */
    private static void addDestinations(ProcessCluster cluster, TestPostgres postgres) throws Exception {
        PenstockClient client = cluster.client();
        String closed = "http://127.0.0.1:" + FreePorts.one();
        client.webhooks()
                .create(
                        GroupSpec.named("hook").ofTables(List.of("*.*")),
                        new Webhooks.Settings(closed, null, null, null, null, null, Map.of(), null, null));
        client.sinks()
                .create(
                        GroupSpec.named("audit").ofTables(List.of("*.*")),
                        "postgres",
                        Map.of(
                                "database",
                                postgres.url(),
                                "create_tables",
                                true,
                                "write_mode",
                                "audit",
                                "accept",
                                List.of("missing_old_values")));
        postgres.execute("insert into orders (status) values ('sent')");
    }

    private static List<String> alerts(Prometheus prometheus, String query) throws Exception {
        return prometheus.series(query).stream()
                .map(labels -> Stream.of("alertname", "code", "subject", "instance")
                        .filter(labels::has)
                        .map(name -> labels.get(name).asText())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static void assertDashboardIsFilled(Prometheus prometheus) throws Exception {
        JsonNode dashboard = JSON.readTree(Files.readString(Prometheus.SHIPPED.resolve("dashboard.json"))
                .replace("$job", "penstock")
                .replace("$group", ".*")
                .replace("$__rate_interval", "5m"));
        assertThat(dashboard.findParents("expr")).hasSizeGreaterThan(30);
        for (JsonNode target : dashboard.findParents("expr")) {
            List<String> legend = LEGEND_LABEL
                    .matcher(target.path("legendFormat").asText())
                    .results()
                    .map(label -> label.group(1))
                    .toList();
            assertHasSeries(prometheus, target.get("expr").asText(), legend);
        }
        for (JsonNode variable : dashboard.at("/templating/list")) {
            if (variable.get("type").asText().equals("query")) {
                Matcher query = VARIABLE_QUERY.matcher(variable.get("query").asText());
                assertThat(query).matches();
                assertHasSeries(prometheus, query.group(1), List.of(query.group(2)));
            }
        }
    }

    private static void assertHasSeries(Prometheus prometheus, String query, List<String> labels) throws Exception {
        assertThat(prometheus.series(query))
                .as("%s with the labels %s", query, labels)
                .isNotEmpty()
                .allMatch(series -> labels.stream().allMatch(series::has));
    }

    private static void assertLogsAreJson(List<NodeSpec> nodes) throws IOException {
        List<String> messages = new ArrayList<>();
        for (NodeSpec node : nodes) {
            for (String line : Files.readAllLines(node.log())) {
                // The launcher and the JVM write plain lines, but an entry in the text format begins with its year.
                assertThat(line).doesNotMatch("\\d{4}-.*");
                if (line.startsWith("{")) {
                    messages.add(JSON.readTree(line).required("message").asText());
                }
            }
        }
        assertThat(messages).anyMatch(message -> message.contains("webhook_failing"));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }
}
