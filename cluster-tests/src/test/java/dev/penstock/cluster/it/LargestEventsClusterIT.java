package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.it.EveryRoute.Call;
import dev.penstock.cluster.it.PatientCalls.Answer;
import dev.penstock.cluster.rig.ClusterRig;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import dev.penstock.testkit.Weight;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Sends the worst events that are allowed through every route, format and type of sink at once, on three nodes with the default
 * heap. A request may get 503, but must succeed in the end.
 */
@Tag("sinks")
@SuppressWarnings("FutureReturnValueIgnored") // the completion service has each future
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class LargestEventsClusterIT {

    private static final int CLIENTS = 20;
    private static final int MIN_EVENT_BYTES = 15_000_000;

    /** One character beyond Latin-1 doubles the size of a Java string, and an ampersand takes five bytes in XML. */
    private static final List<String> ROWS = List.of(
            "doc) values (1, 'many members', ('[' || repeat('{\"a\":1},', 2080000) || '{}]')::json)",
            "doc) values (2, 'deep, with a long name', (repeat('[', 8000) || '{\"' || repeat('&', 16600000) || '\":0}' || repeat(']', 8000))::json)",
            "note) select 3, 'hardly compressible', string_agg(encode(sha384(n::text::bytea), 'base64'), '') || chr(8364) from generate_series(1, 260000) n",
            "note) values (4, 'many escapes', repeat('\"\\', 4170000) || chr(1) || chr(8364))",
            "numbers) values (5, 'long list', array_fill(0, array[8000000]))");

    private static final String SUBSCRIPTION = """
        {"modelName":"orders","model":{"fields":[{"name":"id","type":"BigInt"},{"name":"note","type":"String"},\
        {"name":"doc","type":"Json"},{"name":"numbers","type":"%s","isList":true}]},"where":{"create":{"OR":[\
        {"doc":{"$type":"Json","value":"{\\"array_contains\\":[{\\"a\\":2}]}"}},{"note":{"contains":"no such text"}},\
        {"numbers":{"has":1}},{"id":{"gt":0}}]}}}""";

    private interface Client {
        void run() throws Exception;
    }

    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final CompletionService<Boolean> clients = new ExecutorCompletionService<>(threads);
    private final List<InputStream> idleStreams = new CopyOnWriteArrayList<>();
    private final List<String> deadLetters = new CopyOnWriteArrayList<>();
    private int started;
    private PatientCalls admin;
    private EveryRoute routes;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void shouldServeThemEverywhereWithoutRunningOutOfMemory() throws Exception {
        try (ProcessCluster cluster = ProcessCluster.prepare(
                TestCluster.LOCAL_WEBHOOKS, "timeouts: { election_min: 5s, election_max: 10s, leader_wait: 60s }")) {
            TestPostgres postgres = cluster.postgres();
            // A later migration would take the first offset.
            postgres.execute("alter table orders add doc json, add numbers int[], replica identity full");
            ClusterRig rig = cluster.rig();
            cluster.optimize();
            rig.start();
            String token = rig.plan().key().token();
            admin = new PatientCalls(rig.cluster().specs(), token);
            routes = new EveryRoute(admin.ok("GET", "/openapi.json", "").json(), ROWS.size());

            PenstockClient client = cluster.client();
            try (EverySink sinks = EverySink.start(client, ClusterRig.STREAM)) {
                serve(postgres, rig, sinks);
            } finally {
                threads.shutdownNow();
                for (InputStream stream : idleStreams) {
                    stream.close();
                }
                for (NodeSpec node : rig.cluster().specs()) {
                    assertThat(Files.readAllLines(node.log()))
                            .as(node.id())
                            .noneMatch(line -> line.matches(".*(OutOf\\w*Memory|StackOverflow)Error.*"));
                }
            }
        }
    }

    private void serve(TestPostgres postgres, ClusterRig rig, EverySink sinks) throws Exception {
        Future<Integer> pulse = admin.pulse("/stream", SUBSCRIPTION.formatted("Int"), ROWS.size());
        Future<Integer> pulseAboveLimit = admin.pulse("/subscribe", SUBSCRIPTION.formatted("BigInt"), ROWS.size());
        for (String row : ROWS) {
            postgres.execute("insert into orders (id, status, " + row);
        }
        Call receive = new Call("POST", "/v1/groups/{group}/receive", "");
        Future<?> held = start(
                () -> receiveAll(EveryRoute.HELD, "\"filter\":{\"where\":\"" + EveryRoute.WHERE + "\"}", receive));
        Future<?> dead = start(() -> makeDeadLetters(receive));
        held.get();
        dead.get();
        startConsumers(receive);
        startRequests(rig, sinks);
        startIdleStreams(new PatientCalls(
                List.of(rig.cluster().spec(rig.followers().get(0))),
                rig.plan().key().token()));

        for (int i = 0; i < started; i++) {
            clients.take().get();
        }
        assertThat(pulse.get()).isEqualTo(ROWS.size());
        assertThat(pulseAboveLimit.get()).as("all but the long list").isEqualTo(ROWS.size() - 1);
        sinks.awaitSettled(ROWS.size(), PatientCalls.TIMEOUT);
        assertThat(sinks.deadLetters()).allMatch(letter -> letter.matches(".*(limit|deeper than \\d+ levels).*"));
        admin.ok("POST", "/v1/fills", "{\"sink\":\"every-archive\"}");
        await().atMost(PatientCalls.TIMEOUT)
                .until(
                        () -> admin.ok("GET", "/v1/fills", "")
                                .json()
                                .at("/fills/0/state")
                                .asText(),
                        "done"::equals);
    }

    private Future<?> start(Client client) {
        started++;
        return clients.submit(() -> {
            client.run();
            return true;
        });
    }

    private void startConsumers(Call receive) {
        routes.transforms().forEach(transform -> startConsumer("\"transform\":" + transform, receive));
        routes.receives().forEach(call -> startConsumer("\"ordering\":\"key\"", call));
        String queue = "http://localhost/000000000000/{group}";
        start(() -> receiveAll(
                "sqs",
                "\"ordering\":\"key\",\"key_columns\":{\"public.orders\":[\"id\",\"doc\",\"note\"]}",
                new Call("POST", "/", "{\"QueueUrl\":\"" + queue + ".fifo\",\"AttributeNames\":[\"All\"]}"),
                "Content-Type",
                "application/x-amz-json-1.0",
                "X-Amz-Target",
                "AmazonSQS.ReceiveMessage"));
        for (String type : List.of("text/xml", "application/json")) {
            startConsumer(
                    "\"transform\":{\"format\":\"row\"}",
                    new Call("POST", "/", "Action=ReceiveMessage&QueueUrl=" + queue),
                    "Content-Type",
                    "application/x-www-form-urlencoded",
                    "Accept",
                    type);
        }
    }

    private void startConsumer(String settings, Call receive, String... headers) {
        String group = "group-" + started;
        start(() -> receiveAll(group, settings, receive, headers));
    }

    /** Creates a group, and receives each row. Returns the beginnings of the responses. */
    private List<String> receiveAll(String group, String settings, Call receive, String... headers) throws IOException {
        admin.ok(
                "POST",
                "/v1/groups",
                "{\"name\":\"" + group + "\",\"start\":\"earliest\",\"visibility_timeout\":\"1h\"," + settings + "}");
        List<String> received = new ArrayList<>();
        await(group + " " + settings + " " + receive)
                .atMost(PatientCalls.TIMEOUT)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .until(() -> {
                    Answer answer = admin.ok(
                            receive.method(),
                            receive.path().replace("{group}", group),
                            receive.body().replace("{group}", group),
                            headers);
                    if (answer.bytes() > MIN_EVENT_BYTES) {
                        received.add(answer.beginning().substring(0, 1_000));
                    }
                    return received.size() == ROWS.size();
                });
        return received;
    }

    private void makeDeadLetters(Call receive) throws IOException {
        String group = "/v1/groups/" + EveryRoute.DEAD;
        for (String response : receiveAll(EveryRoute.DEAD, "\"max_deliveries\":1", receive)) {
            admin.ok(
                    "POST",
                    group + "/nack",
                    response.replaceFirst(".*?\"receipt\":(\".*?\").*", "{\"receipts\":[$1]}"));
        }
        deadLetters.addAll(await().atMost(PatientCalls.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(this::listDeadLetters, listed -> listed.size() == ROWS.size()));
    }

    private List<String> listDeadLetters() throws IOException {
        List<String> numbers = new ArrayList<>();
        for (String next = "0"; next != null; ) {
            JsonNode page = admin.ok("GET", "/v1/groups/" + EveryRoute.DEAD + "/dead-letters?offset=" + next, "")
                    .json();
            numbers.addAll(page.findValuesAsText("dead_letter"));
            next = page.path("next").textValue();
        }
        return numbers;
    }

    private void startRequests(ClusterRig rig, EverySink sinks) throws IOException {
        PatientCalls viewer = new PatientCalls(
                rig.cluster().specs(),
                admin.ok("POST", "/v1/keys", "{\"scopes\":[\"view\"]}")
                        .json()
                        .required("token")
                        .asText());
        List<String> pushed = sinks.groups();
        Map<String, String> names = EveryRoute.names(
                ClusterRig.STREAM,
                pushed.get(0),
                "every-webhook",
                admin.ok("POST", "/v1/backup/snapshots", "")
                        .json()
                        .required("id")
                        .asText());
        // The order mixes the events, so that the cache of batches does not have them.
        IntStream.range(0, ROWS.size())
                .boxed()
                .flatMap(offset -> someOf(routes.about(offset, deadLetters.get(offset), names), offset))
                .distinct()
                .sorted(Comparator.comparingInt(Call::hashCode))
                .forEach(call -> start(() -> {
                    admin.ok(call.method(), call.path(), call.body());
                    assertThat(viewer.call(call.method(), call.path(), call.body())
                                    .status())
                            .as("%s with the scope view", call)
                            .isIn(200, 403);
                }));
    }

    /** Each request meets every second event. Those with a transform are spread over the events already. */
    private static Stream<Call> someOf(List<Call> calls, int offset) {
        Map<Boolean, List<Call>> spread = calls.stream()
                .collect(Collectors.partitioningBy(call -> call.toString().contains("transform")));
        List<Call> others = spread.get(false);
        return Stream.concat(
                spread.get(true).stream(),
                IntStream.range(0, others.size())
                        .filter(i -> (i + offset) % 2 == 0)
                        .mapToObj(others::get));
    }

    /** The node would run out of memory if its live streams kept the event that they sent last. */
    private void startIdleStreams(PatientCalls oneNode) {
        for (int i = 0; i < 26; i++) {
            String path =
                    "/v1/streams/main?offset=%016d&live=%s".formatted(ROWS.size() - 2, i % 2 == 0 ? "sse" : "ndjson");
            start(() -> {
                InputStream stream = oneNode.open("GET", path, "").body();
                idleStreams.add(stream);
                stream.skipNBytes(MIN_EVENT_BYTES);
                assertThat(new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8)).readLine())
                        .contains("commit_lsn");
            });
        }
    }
}
