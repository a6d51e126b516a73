package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipes of {@code docs/recipes/recipes.md} that need no server of a sink. A local receiver stands for each service. */
@OnSharedCluster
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

    private record Request(String method, String path, Headers headers, String body) {
        String id() {
            return headers.getFirst("webhook-id");
        }
    }

    private final TestPostgres postgres;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final HttpServer receiver;
    private RecipePage page;

    RecipesClusterIT(TestPostgres postgres, ClusterRig rig) throws IOException {
        this.postgres = postgres;
        this.rig = rig;
        client = new PenstockClient(
                URI.create(rig.nodes().get(0).url()), rig.plan().key().token());
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().toString();
            requests.add(new Request(exchange.getRequestMethod(), path, exchange.getRequestHeaders(), body));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
    }

    @BeforeAll
    void followTheRecipes(@TempDir Path directory) throws Exception {
        rig.start();
        receiver.start();
        page = new RecipePage(postgres, rig, directory);
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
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
        GROUPS.values().forEach(client::deleteGroup);
        receiver.stop(0);
        page.close();
    }

    private Request requestTo(String path) {
        Request request = await().atMost(Operator.PATIENCE)
                .until(
                        () -> requests.stream()
                                .filter(one -> one.path().equals(path))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
        assertThat(request.method()).isEqualTo("POST");
        assertThat(request.headers().getFirst("content-type")).isEqualTo("application/json");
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

        long committed = client.search(ClusterRig.STREAM)
                .event(request.id())
                .commitTimestamp()
                .toEpochMilli();
        assertThat(request.body())
                .isEqualTo("{\"name\":\"shop/order.created\",\"id\":\"" + request.id() + "\",\"ts\":" + committed
                        + ",\"data\":" + ORDER + "}");
    }

    @Test
    void shouldTriggerATaskForEachTable() {
        Request order = requestTo("/api.trigger.dev/api/v1/tasks/orders-created/trigger");
        Request user = requestTo("/api.trigger.dev/api/v1/tasks/users-created/trigger");

        assertThat(order.body())
                .isEqualTo("{\"payload\":" + ORDER + ",\"options\":{\"idempotencyKey\":\"" + order.id() + "\"}}");
        assertThat(user.body()).startsWith("{\"payload\":{\"id\":7,").doesNotContain("secret");
        assertThat(user.headers().getFirst("authorization")).isEqualTo("Bearer tr_prod_key");
    }

    @Test
    void shouldSendAnEmailToResend() {
        Request request = requestTo("/api.resend.com/emails");

        assertThat(request.body())
                .isEqualTo(
                        "{\"from\":\"Shop <hello@example.com>\",\"to\":[\"ada@example.com\"],\"subject\":\"Welcome\","
                                + "\"html\":\"<p>Hello &lt;Ada&gt;</p>\"}");
        assertThat(request.headers().getFirst("authorization")).isEqualTo("Bearer re_key");
        assertThat(request.headers().getFirst("idempotency-key")).isEqualTo(request.id());
    }

    @Test
    void shouldPostAMessageToSlack() {
        assertThat(requestTo("/slack").body())
                .isEqualTo("{\"text\":\"Order 1 over 1999.90 EUR: &lt;!channel&gt; \\\"é\\\"\"}");
    }
}
