package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestEndpoint.Request;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of the manual that need no server of a sink. A local receiver stands for each service. */
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RecipesClusterIT {

    private static final Map<String, String> GROUPS = Map.of(
            "An order's status changes to paid", "paid-orders",
            "Hide a column", "crm",
            "Start an Inngest function", "inngest",
            "Trigger a task of trigger.dev", "tasks",
            "Send an e-mail with Resend", "welcome",
            "Post a message to Slack", "slack");

    private static final String ORDER =
            "{\"id\":1,\"status\":\"new\",\"amount\":\"1999.90\",\"note\":\"<!channel> \\\"é\\\"\"}";

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;
    private final TestEndpoint receiver = new TestEndpoint();

    RecipesClusterIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        client = cluster.client(0);
    }

    @BeforeAll
    void followTheRecipes(@TempDir Path directory) throws Exception {

        RecipePage page = new RecipePage(cluster, directory);
        String url = receiver.url("");
        Map<String, String> secrets = Map.of(
                "INNGEST_EVENT_KEY", "key",
                "TRIGGER_SECRET_KEY", "tr_prod_key",
                "RESEND_API_KEY", "re_key",
                "SLACK_WEBHOOK_URL", url + "/slack");
        for (String heading : GROUPS.keySet()) {
            page.run(heading, secrets, url);
        }
        postgres.execute(
                "insert into recipes.orders values (1, 'new', 1999.9, '<!channel> \"é\"')",
                "update recipes.orders set status = 'paid'",
                "update recipes.orders set note = 'later'",
                "insert into recipes.users values (7, '<Ada>', 'ada@example.com', 'secret')");
    }

    @AfterAll
    void cleanUp() throws Exception {
        receiver.close();
    }

    private Request requestTo(String path) {
        Request request = await().atMost(Operator.PATIENCE)
                .until(
                        () -> receiver.requests().stream()
                                .filter(one -> one.path().equals(path))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        assertThat(request.method()).isEqualTo("POST");
        assertThat(request.header("content-type")).isEqualTo("application/json");
        return request;
    }

    private List<Message> receive(String group) {
        return await().atMost(Operator.PATIENCE)
                .until(
                        () -> client.receive(group, ReceiveOptions.upTo(10)).messages(),
                        messages -> !messages.isEmpty());
    }

    @Test
    void shouldDeliverOnlyTheChangeToPaid() {
        // The last change is in the log.
        requestTo("/api.resend.com/emails");

        assertThat(receive("paid-orders"))
                .singleElement()
                .satisfies(message -> assertThat(message.event().changes()).hasToString("{\"status\":\"new\"}"));
    }

    @Test
    void shouldHideTheColumn() {
        assertThat(receive("crm").get(0).event().row())
                .hasToString("{\"id\":7,\"name\":\"<Ada>\",\"email\":\"ada@example.com\"}");
    }

    @Test
    void shouldSendAnEventToInngest() {
        Request request = requestTo("/inn.gs/e/key");

        long committed = client.search(TestCluster.STREAM)
                .event(request.header("webhook-id"))
                .commitTimestamp()
                .toEpochMilli();
        assertThat(request.body())
                .isEqualTo("{\"name\":\"shop/order.created\",\"id\":\"" + request.header("webhook-id") + "\",\"ts\":"
                        + committed + ",\"data\":" + ORDER + "}");
    }

    @Test
    void shouldTriggerATaskForEachTable() {
        Request order = requestTo("/api.trigger.dev/api/v1/tasks/orders-created/trigger");
        Request user = requestTo("/api.trigger.dev/api/v1/tasks/users-created/trigger");

        assertThat(order.body())
                .isEqualTo("{\"payload\":" + ORDER + ",\"options\":{\"idempotencyKey\":\"" + order.header("webhook-id")
                        + "\"}}");
        assertThat(user.body()).startsWith("{\"payload\":{\"id\":7,").doesNotContain("secret");
        assertThat(user.header("authorization")).isEqualTo("Bearer tr_prod_key");
    }

    @Test
    void shouldSendAnEmailToResend() {
        Request request = requestTo("/api.resend.com/emails");

        assertThat(request.body())
                .isEqualTo(
                        "{\"from\":\"Shop <hello@example.com>\",\"to\":[\"ada@example.com\"],\"subject\":\"Welcome\","
                                + "\"html\":\"<p>Hello &lt;Ada&gt;</p>\"}");
        assertThat(request.header("authorization")).isEqualTo("Bearer re_key");
        assertThat(request.header("idempotency-key")).isEqualTo(request.header("webhook-id"));
    }

    @Test
    void shouldPostAMessageToSlack() {
        assertThat(requestTo("/slack").body())
                .isEqualTo("{\"text\":\"Order 1 over 1999.90 EUR: &lt;!channel&gt; \\\"é\\\"\"}");
    }
}
