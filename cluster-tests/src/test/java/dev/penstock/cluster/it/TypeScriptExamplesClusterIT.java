package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in {@code client/typescript/examples}, which send to a server in this process. */
@OnSharedCluster
@Tag("slow")
class TypeScriptExamplesClusterIT {
    private static final Path PAGE = Path.of("../docs/recipes/typescript.md");
    private static final Pattern PROGRAM = Pattern.compile("(?s)```ts\n(.*?)```");
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestPostgres postgres;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    @TempDir
    private Path directory;

    TypeScriptExamplesClusterIT(TestPostgres postgres, ClusterRig rig) throws IOException {
        this.postgres = postgres;
        this.rig = rig;
        client = new PenstockClient(
                URI.create(rig.nodes().get(0).url()), rig.plan().key().token());
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::take);
        server.start();
    }

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_CLIENT.install();
    }

    @AfterAll
    void stopServer() {
        server.stop(0);
    }

    /** Responds to the first request with an error. */
    private void take(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String key = exchange.getRequestHeaders().getFirst("idempotency-key");
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + key + " " + body);
        exchange.sendResponseHeaders(requests.size() == 1 ? 500 : 200, -1);
        exchange.close();
    }

    @Test
    void shouldShowThePrograms() throws IOException {
        List<String> shown = PROGRAM.matcher(Files.readString(PAGE))
                .results()
                .map((MatchResult block) -> block.group(1))
                .toList();

        assertThat(shown).containsExactly(source("follow"), source("consume"), source("queue"), source("tables"));
    }

    private static String source(String program) throws IOException {
        return Files.readString(NpmProject.TYPESCRIPT_CLIENT.directory().resolve("examples/" + program + ".ts"));
    }

    @Test
    void shouldFollowAStream() throws Exception {
        run("follow", Map.of(), () -> {
            // It begins at the end, wherever that is when it has connected.
            Rows.insert(rig, postgres, 1);
            return printed("follow").contains("order ");
        });
    }

    @Test
    void shouldConsumeAGroup() throws Exception {
        client.createGroup(GroupSpec.named("shipping").ofTables(List.of("public.orders")));
        Rows.insert(rig, postgres, 1);

        run("consume", Map.of(), () -> printed("consume").contains("delivery 1") && isFinished("shipping"));
    }

    @Test
    void shouldSendAMessageAndHandleIt() throws Exception {
        run("queue", Map.of(), () -> printed("queue").equals("{\"resize\":\"photo-42.jpg\"}\n"));
    }

    @Test
    void shouldSendAnEmailForEachRow() throws Exception {
        client.createGroup(
                GroupSpec.named("emails").ofTables(List.of("public.orders")).ofActions(List.of("insert")));
        Rows.insert(rig, postgres, 3);
        requests.clear();

        run("email", Map.of("MAIL_URL", url("/emails")), () -> isFinished("emails"));

        assertThat(requests).hasSize(4).allMatch(request -> request.contains("\"subject\":\"Order "));
        assertThat(requests.stream().distinct()).hasSize(3);
    }

    @Test
    void shouldKeepASearchIndex() throws Exception {
        client.createGroup(GroupSpec.named("search").ofTables(List.of("public.orders")));
        long offset = Rows.insert(rig, postgres, 1);
        postgres.execute("delete from orders where id = (select max(id) from orders)");
        rig.awaitLogEnd(offset + 2, PATIENCE);
        requests.clear();

        run("search", Map.of("SEARCH_URL", url("/orders")), () -> isFinished("search"));

        assertThat(requests)
                .anyMatch(request -> request.matches("PUT /orders/_doc/\\d+\\?version_type=external&version=" + offset
                        + " null \\{\"status\":\"new\",\"amount\":\"[\\d.]+\"}"))
                .anyMatch(request -> request.matches(
                        "DELETE /orders/_doc/\\d+\\?version_type=external&version=" + (offset + 1) + " .*"));
    }

    @Test
    void shouldKeepAReadModelOverARestart() throws Exception {
        Path model = directory.resolve("orders.json");
        long before = Rows.insert(rig, postgres, 1);
        Files.writeString(model, "{\"position\":\"" + before + "\",\"orders\":[]}");
        for (int start = 0; start < 2; start++) {
            long offset = Rows.insert(rig, postgres, 2) + 1;
            run(
                    "read-model",
                    Map.of("MODEL_FILE", model.toString()),
                    () -> Files.readString(model).contains(String.format("\"position\":\"%016d\"", offset)));
        }

        assertThat(Pattern.compile("\"note\":\"row [12]\"")
                        .matcher(Files.readString(model))
                        .results())
                .hasSize(4);
    }

    @Test
    void shouldStartAWorkflowForEachPaidOrder() throws Exception {
        client.createGroup(
                GroupSpec.named("workflows").ofTables(List.of("public.orders")).matching("record.status == 'paid'"));
        long offset = Rows.insert(rig, postgres, 2);
        postgres.execute("update orders set status = 'paid' where id = (select max(id) from orders)");
        rig.awaitLogEnd(offset + 3, PATIENCE);
        requests.clear();

        run("workflow", Map.of("WORKFLOW_URL", url("/workflows")), () -> isFinished("workflows"));

        assertThat(requests)
                .hasSize(2)
                .allMatch(request -> request.matches("POST /workflows/order-(\\d+) null"
                        + " \\{\"workflow\":\"ship-order\",\"input\":\\{\"order\":\\1,\"amount\":\"[\\d.]+\"}}"));
    }

    @Test
    void shouldLogWhoChangedWhat() throws Exception {
        Path log = directory.resolve("audit.jsonl");
        long before = Rows.insert(rig, postgres, 1);
        Files.writeString(log, "{\"offset\":\"" + before + "\"}\n");
        postgres.execute("do $$ begin perform pg_logical_emit_message(true, 'user', 'alice');"
                + " update orders set status = 'sent' where id = (select max(id) from orders); end $$");
        rig.awaitLogEnd(before + 3, PATIENCE);

        run(
                "audit",
                Map.of("AUDIT_FILE", log.toString()),
                () -> Files.readAllLines(log).size() == 3);

        assertThat(Files.readAllLines(log).get(2))
                .contains("\"user\":\"alice\"", "\"action\":\"update\"", "\"table\":\"orders\"", "\"status\":\"sent\"");
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private boolean isFinished(String group) throws InterruptedException {
        return Long.parseLong(client.group(group).floor()) >= rig.logEnd();
    }

    /** Such programs run until they are stopped. */
    private void run(String program, Map<String, String> environment, Callable<Boolean> done) throws Exception {
        ProcessBuilder node = new ProcessBuilder("node", "build/examples/" + program + ".js")
                .directory(NpmProject.TYPESCRIPT_CLIENT.directory().toFile())
                .redirectErrorStream(true)
                .redirectOutput(output(program).toFile());
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("PENSTOCK_URL", rig.nodes().get(0).url());
        variables.put("PENSTOCK_TOKEN", rig.plan().key().token());
        node.environment().putAll(variables);
        Process process = node.start();
        try {
            Awaitility.await(program).atMost(PATIENCE).until(() -> !process.isAlive() || done.call());
            assertThat(process.isAlive()).as(printed(program)).isTrue();
        } finally {
            process.destroy();
            process.waitFor();
        }
    }

    private Path output(String program) {
        return directory.resolve(program + ".txt");
    }

    private String printed(String program) throws IOException {
        return Files.readString(output(program));
    }
}
