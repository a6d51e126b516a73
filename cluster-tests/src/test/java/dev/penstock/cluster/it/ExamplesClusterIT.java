package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Webhooks;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** Runs the applications in {@code examples}. {@link BalancesClusterIT} runs the one in TypeScript. */
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ExamplesClusterIT {

    static final Path PYTHON = Path.of("../examples/python");
    private static final Pattern LISTENING = Pattern.compile("listening at (\\S+)\n");

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;

    ExamplesClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        client = cluster.client();
    }

    @EachVersion("examples/python/worker.py")
    void shouldExtendTheLeaseAndStopAtASignalInPython(Path program) throws Exception {
        PythonClient.assumeInstalled();
        String group = "example-shipping";
        client.createGroup(ofOrders(group).visibleAfter(Duration.ofSeconds(12)));
        order(group);
        Map<String, String> variables = Application.variables(cluster, "consume:example-*");
        variables.put("WORK_SECONDS", "14");

        try (Application worker = Application.start(PYTHON, variables, PythonClient.command(program.toString()))) {
            worker.runUntil(() -> worker.printed().contains("for 19.90"));

            ReceiveOptions rival = ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(1));
            worker.runUntil(() -> {
                assertThat(client.receive(group, rival).messages()).isEmpty();
                return worker.printed().contains("shipped order");
            });
            worker.process().destroy();
            worker.awaitExit(0);
            assertThat(worker.printed()).containsSubsequence("shipped order", "stopped");
            Awaitility.await().atMost(Application.TIMEOUT).until(() -> Application.isFinished(client.group(group)));
        } finally {
            client.deleteGroup(group);
        }
    }

    @EachVersion("examples/python/webhook.py")
    void shouldVerifyWebhooksInPython(Path program) throws Exception {
        Assumptions.assumeTrue(NpmProject.isInstalled("python3"), "not installed: python3");
        Webhooks webhooks = client.webhooks();
        // The endpoint needs the secret before it has a port. Until then the webhook has no events.
        String secret = webhooks.create(
                        ofOrders("example-hook"), to(cluster.uri(0, "").toString()))
                .secret();

        try (Application endpoint = Application.start(
                PYTHON, Map.of("WEBHOOK_SECRET", secret, "PORT", "0"), "python3", program.toString())) {
            endpoint.runUntil(() -> LISTENING.matcher(endpoint.printed()).find());
            String url = LISTENING
                    .matcher(endpoint.printed())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            webhooks.update("example-hook", to(url));
            assertThat(webhooks.test("example-hook").status()).isEqualTo(204);
            webhooks.rotateSecret("example-hook", Duration.ofHours(1));
            order("example-hook");
            endpoint.runUntil(() -> endpoint.printed().contains("verified insert"));

            webhooks.rotateSecret("example-hook", Duration.ZERO);
            assertThat(webhooks.test("example-hook").status()).isEqualTo(401);
        } finally {
            webhooks.delete("example-hook");
        }
    }

    @EachVersion("examples/spring")
    void shouldListenInSpring(Path example) throws Exception {
        Assumptions.assumeTrue(NpmProject.isInstalled("mvn"), "not installed: mvn");
        Path project = Files.createTempDirectory(Path.of("target"), "spring-example-");
        NpmProject.runIn(
                example, "cp", "-R", "pom.xml", "src", project.toAbsolutePath().toString());
        NpmProject.runIn(project, "mvn", "-q", "-Plint", "package");
        String group = "example-invoices";
        client.createGroup(ofOrders(group));
        order(group);

        try (Application spring = Application.start(
                project,
                Application.variables(cluster, "consume:example-*"),
                Application.JAVA,
                "-XX:TieredStopAtLevel=1",
                "-jar",
                "target/invoices.jar")) {
            spring.runUntil(() -> spring.printed().contains("invoice of 19.90 to customer 7")
                    && Application.isFinished(client.group(group)));
        } finally {
            client.deleteGroup(group);
        }
    }

    private static Webhooks.Settings to(String url) {
        return new Webhooks.Settings(url, null, null, null, null, null, Map.of(), null, null);
    }

    private static GroupSpec ofOrders(String name) {
        return GroupSpec.named(name)
                .ofTables(List.of("public.orders"))
                .ofActions(List.of("insert"))
                .accepting("missing_old_values")
                .matching("record.note == '" + name + "'");
    }

    private void order(String note) throws SQLException {
        postgres.execute(
                "insert into orders (customer_id, status, amount, note) values (7, 'new', 19.90, '" + note + "')");
    }
}
