package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Sends every request of {@code api-examples.txt} to a follower of three nodes, and compares the response with the OpenAPI document. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Order(1)
@Tag("slow")
class OpenApiIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ADMIN = "Bearer ADMIN." + InProcessCluster.SECRET;
    private static final String STRANGER = "Bearer STRANGER." + InProcessCluster.SECRET;

    /** As they stand in the examples; what is there instead is known when an example runs. */
    private static final String RECEIPT = "receipt-of-a-lease";

    private static final String DEAD_LETTER = "0000000000000007";
    private static final String KEY = "orders-app";
    private static final String BACKFILL = "4711";
    private static final String SOURCE = "crm";
    private static final String SOURCE_URL = "postgresql://penstock@db.example:5432/crm";
    private static final String CRM =
            "{\"name\":\"crm\",\"url\":\"" + SOURCE_URL + "\",\"password\":\"" + TestCluster.PASSWORD + "\"}";

    private static final String HOOK_URL = "https://example.com/hook";
    private static final String HOOK = "{\"name\":\"orders-hook\",\"filter\":{\"tables\":[\"*.*\"]},\"url\":\""
            + HOOK_URL + "\",\"headers\":{\"authorization\":\"Bearer token\"}}";

    private static final String BROKER = "kafka.example.com:9092";
    private static final String SINK =
            "{\"name\":\"orders-topic\",\"filter\":{\"tables\":[\"*.*\"]},\"type\":\"kafka\",\"brokers\":[\"" + BROKER
                    + "\"],\"sasl\":\"plain\",\"user\":\"app\",\"password\":\"secret\"}";

    private static final String GROUP = "{\"name\":\"orders-worker\",\"stream\":\"main\",\"start\":\"earliest\","
            + "\"max_deliveries\":1,\"filter\":{\"tables\":[\"public.orders\"]}}";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Map<String, String> live = new LinkedHashMap<>();
    /** Gets what is sent to webhooks, whatever the examples have as their address. */
    private TestEndpoint endpoint;

    private InProcessCluster cluster;
    private ApiDocument document;
    private int node;
    private int keys;
    private int sources;

    @TempDir
    static Path archive;

    @BeforeAll
    void start() throws Exception {
        document = ApiDocument.read();
        endpoint = new TestEndpoint();
        cluster = InProcessCluster.own();
        node = cluster.follower();
        cluster.postgres()
                .execute(
                        "create table orders (id int primary key, status text, amount numeric(10,2), note text, pay_by date default '2999-01-01')",
                        "alter publication penstock add table orders",
                        "grant select on all tables in schema public to " + TestCluster.ROLE,
                        "insert into orders select i, 'new', i * 50, 'a note' from generate_series(1, 5) i",
                        "update orders set status = 'paid' where id = 1",
                        "delete from orders where id = 5",
                        "select pg_logical_emit_message(true, 'app', 'hello')");
        await().until(() -> cluster.get(node, "/v1/streams/main/events").contains("hello"));
    }

    @AfterAll
    void stop() throws Exception {
        cluster.close();
        endpoint.close();
    }

    @TestFactory
    List<DynamicTest> shouldAnswerEveryExampleAsDocumented() throws IOException {
        List<DynamicTest> tests = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (Example example : Example.all(document)) {
            tests.add(DynamicTest.dynamicTest(example.toString(), () -> {
                prepare(example);
                run(example);
            }));
            if (example.status() < 300 && seen.add(example.operation().id())) {
                example.denied()
                        .forEach(denied -> tests.add(DynamicTest.dynamicTest(denied.toString(), () -> run(denied))));
            }
        }
        assertThat(tests).hasSizeGreaterThan(150);
        return tests;
    }

    /** The leader counts and samples; the node that is asked is a follower. */
    @Test
    void shouldShowTheLeadersFiguresAndTheUsesOfKeysOnEveryNode() throws Exception {
        expect(201, send("POST", "/v1/groups", ADMIN, GROUP.replace("orders-worker", "counted")));
        JsonNode messages = expect(200, send("POST", "/v1/groups/counted/receive", ADMIN, "{\"max\":2}"))
                .get("messages");
        expect(
                200,
                send("POST", "/v1/groups/counted/ack", ADMIN, "{\"receipts\":[" + messages.at("/0/receipt") + "]}"));
        expect(
                200,
                send("POST", "/v1/groups/counted/nack", ADMIN, "{\"receipts\":[" + messages.at("/1/receipt") + "]}"));
        expect(200, send("GET", "/v1/me", STRANGER, ""));

        await().untilAsserted(() -> {
            assertThat(cluster.get(cluster.leader(), "/metrics"))
                    .contains(
                            "penstock_group_dead_messages_total{group=\"counted\"} 1",
                            "penstock_group_commit_to_ack_seconds_count{group=\"counted\"} 1",
                            "penstock_table_events_total{stream=\"main\",table=\"public.orders\"}");
            assertThat(expect(200, send("GET", "/v1/stats?group=counted", ADMIN, ""))
                            .at("/series/backlog"))
                    .anyMatch(backlog -> backlog.asLong() > 0);
        });
        assertThat(JSON.readTree(cluster.get((node + 1) % 3, "/v1/keys")).path("keys"))
                .anyMatch(key -> key.path("id").asText().equals("STRANGER")
                        && key.path("last_used_at").isTextual());
        send("DELETE", "/v1/groups/counted", ADMIN, "");
    }

    private void run(Example example) throws Exception {
        Callable<HttpResponse<String>> request = () -> send(
                example.operation().method(),
                living(example.target()),
                switch (example.name()) {
                    case "no_key" -> "";
                    case "no_scope" -> STRANGER;
                    default -> ADMIN;
                },
                living(example.body()));

        HttpResponse<String> answer = example.operation().path().startsWith("/v1/cluster/")
                ? TestCluster.endOfChange(request)
                : request.call();

        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(example.status());
        new ResponseCheck(document).check(example, answer);
    }

    /** With what is there now in place of what stands in the examples. */
    private String living(String text) {
        String living = text;
        for (Map.Entry<String, String> one : live.entrySet()) {
            living = living.replace(one.getKey(), one.getValue());
        }
        return living;
    }

    /** What an example finds: a group with a lease, and what else its operation is about. */
    private void prepare(Example example) throws Exception {
        String path = example.operation().path();
        live.clear();
        live.put(SOURCE_URL, cluster.sourceUrl());
        if (path.startsWith("/v1/sources")) {
            anotherSource(example);
        }
        if (path.equals("/v1/streams/{stream}")
                && example.operation().method().equals("DELETE")
                && example.status() == 204) {
            live.put("main", streamWithoutASource());
        }
        live.putAll(path.startsWith("/v1/cluster/") ? MemberExamples.prepare(cluster, example.name()) : Map.of());
        if (path.contains("{snapshot}")) {
            live.put(
                    "id-of-a-snapshot",
                    expect(201, send("POST", "/v1/backup/snapshots", ADMIN, ""))
                            .get("id")
                            .asText());
        }
        if (path.startsWith("/v1/keys")) {
            String id = KEY + "-" + ++keys;
            expect(201, send("POST", "/v1/keys", ADMIN, "{\"id\":\"" + id + "\",\"scopes\":[\"consume:orders-*\"]}"));
            live.put(KEY, id);
        }
        send("DELETE", "/v1/webhooks/new-hook", ADMIN, "");
        send("DELETE", "/v1/webhooks/orders-hook", ADMIN, "");
        if (path.startsWith("/v1/webhooks")) {
            live.put(HOOK_URL, endpoint.url("/hook"));
            expect(201, send("POST", "/v1/webhooks", ADMIN, living(HOOK)));
        }
        send("DELETE", "/v1/sinks/new-topic", ADMIN, "");
        send("DELETE", "/v1/sinks/orders-topic", ADMIN, "");
        if (path.startsWith("/v1/sinks")) {
            live.put(BROKER, URI.create(endpoint.url("/hook")).getAuthority());
            expect(201, send("POST", "/v1/sinks", ADMIN, living(SINK)));
        }
        if (path.equals("/v1/fills") && example.name().equals("begun")) {
            String target = JSON.writeValueAsString(archive.toString());
            expect(
                    201,
                    send(
                            "POST",
                            "/v1/sinks",
                            ADMIN,
                            "{\"name\":\"lake\",\"filter\":{\"tables\":[\"*.*\"]},\"type\":\"archive\",\"file_age\":\"1s\",\"target\":"
                                    + target + "}"));
            await().until(
                            () -> cluster.get(node, "/v1/groups/lake"),
                            group -> !group.contains("\"floor\":\"0000000000000000\""));
        }
        if (path.endsWith("/skip") && example.status() == 200) {
            holdTheSink();
        }
        send("DELETE", "/v1/sinks/orders-index", ADMIN, "");
        if (path.contains("/verif")) {
            expect(
                    201,
                    send(
                            "POST",
                            "/v1/sinks",
                            ADMIN,
                            "{\"name\":\"orders-index\",\"filter\":{\"tables\":[\"*.*\"]},\"type\":\"meilisearch\",\"accept\":[\"unordered_destination\"],\"endpoint\":\""
                                    + endpoint.url("/hook") + "\"}"));
        }
        if (path.contains("/backfills")) {
            backfill(example);
        }
        boolean loses = path.endsWith("{source}/accept-gap") || path.endsWith("/resync");
        if (loses && example.status() == 200) {
            loseTheSlot();
        }
        boolean ofAGroup = path.startsWith("/v1/groups") || path.contains("{group}") || path.endsWith("/trace");
        if (!ofAGroup) {
            return;
        }
        send("DELETE", "/v1/groups/new-orders", ADMIN, "");
        send("DELETE", "/v1/groups/orders-by-key", ADMIN, "");
        send("DELETE", "/v1/groups/orders-worker", ADMIN, "");
        expect(201, send("POST", "/v1/groups", ADMIN, GROUP));
        JsonNode messages = expect(200, send("POST", "/v1/groups/orders-worker/receive", ADMIN, "{\"max\":2}"))
                .get("messages");
        live.put(RECEIPT, messages.get(0).get("receipt").asText());
        expect(
                200,
                send(
                        "POST",
                        "/v1/groups/orders-worker/nack",
                        ADMIN,
                        "{\"receipts\":[\"" + messages.get(1).get("receipt").asText() + "\"]}"));
        boolean dead = example.name().equals("dead") || path.contains("dead-letters") || path.endsWith("/redrive");
        if (dead) {
            awaitDeadLetter();
        }
        if (path.endsWith("/wait") && example.status() == 200) {
            expect(
                    201,
                    send(
                            "POST",
                            "/v1/groups",
                            ADMIN,
                            "{\"name\":\"new-orders\",\"stream\":\"main\",\"filter\":{\"actions\":[\"truncate\"]}}"));
            live.put("orders-worker", "new-orders");
        }
        if (path.contains("/replays") && !example.operation().method().equals("POST")) {
            String range = "{\"start\":\"earliest\",\"changed_rows\":\"range_only\"}";
            JsonNode begun = expect(202, send("POST", "/v1/groups/orders-worker/replays", ADMIN, range));
            live.put("replays/4711", "replays/" + begun.get("id"));
        }
        if (example.name().equals("parked")) {
            parkAKey();
        }
    }

    /** There before an example that needs it, and gone after it. */
    private void anotherSource(Example example) throws Exception {
        send("DELETE", "/v1/sources/" + SOURCE + "-" + sources + "?drop=true", ADMIN, "");
        live.put(SOURCE, SOURCE + "-" + ++sources);
        if (List.of("again", "changed", "removed", "dropped").contains(example.name())) {
            expect(201, send("POST", "/v1/sources", ADMIN, living(CRM)));
        }
    }

    private String streamWithoutASource() throws Exception {
        String source = CRM.replace(SOURCE_URL, cluster.sourceUrl()).replace("\"crm\"", "\"removed\"");
        expect(201, send("POST", "/v1/sources", ADMIN, source));
        await().until(() -> cluster.get(node, "/v1/sources/removed").contains("\"phase\":\"ready\""));
        expect(200, send("DELETE", "/v1/sources/removed?drop=true", ADMIN, ""));
        return "removed";
    }

    /** One that does not end by itself, or none where one is to be begun. */
    private void backfill(Example example) throws Exception {
        String all = "/v1/sources/main/backfills";
        for (JsonNode one : expect(200, send("GET", all, ADMIN, "")).get("backfills")) {
            String state = one.get("state").asText();
            if (state.equals("running") || state.equals("paused")) {
                // Refused if it has ended since it was listed.
                send("POST", all + "/" + one.get("id").asLong() + "/cancel", ADMIN, "");
            }
        }
        if (example.name().equals("started")) {
            return;
        }
        String id = JSON.readTree(send(
                                "POST",
                                all,
                                ADMIN,
                                "{\"table\":\"public.orders\",\"rows_per_second\":1,\"accept\":[\"shared_backfill\"]}")
                        .body())
                .get("id")
                .asText();
        expect(200, send("POST", all + "/" + id + (example.name().equals("over") ? "/cancel" : "/pause"), ADMIN, ""));
        if (example.name().equals("under_way")) {
            expect(200, send("POST", all + "/" + id + "/resume", ADMIN, ""));
        }
        live.put(BACKFILL, id);
    }

    private void loseTheSlot() {
        await().ignoreExceptions().until(() -> {
            cluster.postgres()
                    .execute(
                            "select pg_terminate_backend(active_pid) from pg_replication_slots where active_pid is not null",
                            "select pg_drop_replication_slot(slot_name) from pg_replication_slots");
            return true;
        });
        await().until(() -> cluster.get(node, "/v1/sources/main").contains("\"state\":\"stopped\""));
    }

    private void awaitDeadLetter() {
        await().until(() -> {
            JsonNode found = expect(200, send("GET", "/v1/groups/orders-worker/dead-letters", ADMIN, ""))
                    .at("/dead_letters/0/dead_letter");
            live.put(DEAD_LETTER, found.asText());
            return found.isTextual();
        });
    }

    /** The first order is leased, and its update waits for that. */
    private void parkAKey() throws Exception {
        expect(
                201,
                send(
                        "POST",
                        "/v1/groups",
                        ADMIN,
                        GROUP.replace("orders-worker\"", "orders-by-key\",\"ordering\":\"key\"")));
        expect(200, send("POST", "/v1/groups/orders-by-key/receive", ADMIN, "{\"max\":1}"));
        expect(200, send("POST", "/v1/groups/orders-by-key/receive", ADMIN, "{\"max\":10}"));
    }

    private static JsonNode expect(int status, HttpResponse<String> answer) throws Exception {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return JSON.readTree(answer.body());
    }

    private HttpResponse<String> send(String method, String path, String authorization, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(cluster.uri(node, path))
                .timeout(Duration.ofSeconds(60))
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (!authorization.isEmpty()) {
            request.header("Authorization", authorization);
        }
        // Closing a live stream cancels the exchange, so that must wait until the response is complete.
        AtomicReference<InputStream> live = new AtomicReference<>(InputStream.nullInputStream());
        HttpResponse<String> response = http.send(
                request.build(),
                head -> Example.LIVE.contains(
                                head.headers().firstValue("content-type").orElse(""))
                        ? BodySubscribers.mapping(BodySubscribers.ofInputStream(), stream -> {
                            live.set(stream);
                            return beginning(stream);
                        })
                        : BodySubscribers.ofString(StandardCharsets.UTF_8));
        live.get().close();
        return response;
    }

    /** Of what does not end: up to the first events and where they end. */
    private static String beginning(InputStream live) {
        StringBuilder text = new StringBuilder();
        BufferedReader lines = new BufferedReader(new InputStreamReader(live, StandardCharsets.UTF_8));
        try {
            for (String line = ""; !line.startsWith("{") && !line.contains("streamNextOffset"); ) {
                line = Objects.requireNonNull(lines.readLine(), "expected more than " + text);
                text.append(line).append('\n');
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A transform that fails holds the sink before it needs its destination. */
    private void holdTheSink() throws Exception {
        String failing =
                "{\"filter\":{\"tables\":[\"public.orders\"]},\"transform\":{\"body\":\"1 / (record.id - record.id)\"}}";
        expect(200, send("PATCH", "/v1/sinks/orders-topic", ADMIN, failing));
        expect(200, send("POST", "/v1/groups/orders-topic/seek", ADMIN, "{\"to\":\"earliest\"}"));
        await().atMost(Duration.ofMinutes(1))
                .until(() -> expect(200, send("GET", "/v1/sinks/orders-topic", ADMIN, ""))
                        .has("held"));
    }
}
