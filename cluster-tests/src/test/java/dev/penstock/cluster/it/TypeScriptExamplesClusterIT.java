package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs in {@code client/typescript/examples}, which send to a server in this process. */
@OnSharedCluster(SampleTables.class)
@Tag("slow")
class TypeScriptExamplesClusterIT {
    private static final Path PAGE = Path.of("../docs/consume/typescript.md");
    private static final Pattern PROGRAM = Pattern.compile("(?s)```ts\n(.*?)```");

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;

    /** Responds to the first request with an error. */
    private final TestEndpoint server = new TestEndpoint(number -> number == 1 ? 500 : 200);

    private Application program;

    @TempDir
    private Path directory;

    TypeScriptExamplesClusterIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        client = cluster.client(0);
    }

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.TYPESCRIPT_CLIENT.install();
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void shouldShowThePrograms() throws IOException {
        List<String> shown = PROGRAM.matcher(Files.readString(PAGE))
                .results()
                .map((MatchResult block) -> block.group(1))
                .toList();

        assertThat(shown).containsExactly(source("consume"), source("follow"), source("queue"), source("tables"));
    }

    private static String source(String program) throws IOException {
        return Files.readString(NpmProject.TYPESCRIPT_CLIENT.directory().resolve("examples/" + program + ".ts"));
    }

    @EachVersion("client/typescript/examples/follow.ts")
    void shouldFollowAStream(Path source) throws Exception {
        run(source, Map.of(), () -> {
            // It begins at the end, wherever that is when it has connected.
            Rows.insert(cluster, 1);
            return program.printed().contains("order ");
        });
    }

    @EachVersion("client/typescript/examples/tables.ts")
    void shouldTellTablesApart(Path source) throws Exception {
        Rows.insert(cluster, 1);
        run(source, Map.of(), () -> {
            postgres.execute("update orders set status = 'paid' where id = (select max(id) from orders)");
            return program.printed().contains(" is paid");
        });
    }

    @EachVersion("client/typescript/examples/consume.ts")
    void shouldConsumeAGroup(Path source) throws Exception {
        client.createGroup(GroupSpec.named("shipping").ofTables(List.of("public.orders")));
        Rows.insert(cluster, 1);

        run(source, Map.of(), () -> program.printed().contains("delivery 1") && isFinished("shipping"));
    }

    @EachVersion("client/typescript/examples/queue.ts")
    void shouldSendAMessageAndHandleIt(Path source) throws Exception {
        run(source, Map.of(), () -> program.printed().equals("{\"resize\":\"photo-42.jpg\"}\n"));
    }

    @EachVersion("client/typescript/examples/email.ts")
    void shouldSendAnEmailForEachRow(Path source) throws Exception {
        client.createGroup(
                GroupSpec.named("emails").ofTables(List.of("public.orders")).ofActions(List.of("insert")));
        Rows.insert(cluster, 3);

        run(source, Map.of("MAIL_URL", server.url("/emails")), () -> isFinished("emails"));

        assertThat(requests()).hasSize(4).allMatch(request -> request.contains("\"subject\":\"Order "));
        assertThat(requests().stream().distinct()).hasSize(3);
    }

    @EachVersion("client/typescript/examples/search.ts")
    void shouldKeepASearchIndex(Path source) throws Exception {
        client.createGroup(GroupSpec.named("search").ofTables(List.of("public.orders")));
        long offset = Rows.insert(cluster, 1);
        postgres.execute("delete from orders where id = (select max(id) from orders)");
        cluster.awaitLogEnd(offset + 2);

        run(source, Map.of("SEARCH_URL", server.url("/orders")), () -> isFinished("search"));

        assertThat(requests())
                .anyMatch(request -> request.matches("PUT /orders/_doc/\\d+\\?version_type=external&version=" + offset
                        + " null \\{\"status\":\"new\",\"amount\":\"[\\d.]+\"}"))
                .anyMatch(request -> request.matches(
                        "DELETE /orders/_doc/\\d+\\?version_type=external&version=" + (offset + 1) + " .*"));
    }

    @EachVersion("client/typescript/examples/read-model.ts")
    void shouldKeepAReadModelOverARestart(Path source) throws Exception {
        Path model = directory.resolve("orders.json");
        long before = Rows.insert(cluster, 1);
        Files.writeString(model, "{\"position\":\"" + before + "\",\"orders\":[]}");
        for (int start = 0; start < 2; start++) {
            long offset = Rows.insert(cluster, 2) + 1;
            run(
                    source,
                    Map.of("MODEL_FILE", model.toString()),
                    () -> Files.readString(model).contains(String.format("\"position\":\"%016d\"", offset)));
        }

        assertThat(Pattern.compile("\"note\":\"row [12]\"")
                        .matcher(Files.readString(model))
                        .results())
                .hasSize(4);
    }

    @EachVersion("client/typescript/examples/workflow.ts")
    void shouldStartAWorkflowForEachPaidOrder(Path source) throws Exception {
        client.createGroup(GroupSpec.named("workflows")
                .ofTables(List.of("public.orders"))
                .accepting("missing_old_values")
                .matching("record.status == 'paid'"));
        long offset = Rows.insert(cluster, 2);
        postgres.execute("update orders set status = 'paid' where id = (select max(id) from orders)");
        cluster.awaitLogEnd(offset + 3);

        run(source, Map.of("WORKFLOW_URL", server.url("/workflows")), () -> isFinished("workflows"));

        assertThat(requests())
                .hasSize(2)
                .allMatch(request -> request.matches("POST /workflows/order-(\\d+) null"
                        + " \\{\"workflow\":\"ship-order\",\"input\":\\{\"order\":\\1,\"amount\":\"[\\d.]+\"}}"));
    }

    @EachVersion("client/typescript/examples/audit.ts")
    void shouldLogWhoChangedWhat(Path source) throws Exception {
        Path log = directory.resolve("audit.jsonl");
        long before = Rows.insert(cluster, 1);
        Files.writeString(log, "{\"offset\":\"" + before + "\"}\n");
        postgres.execute("do $$ begin perform pg_logical_emit_message(true, 'user', 'alice');"
                + " update orders set status = 'sent' where id = (select max(id) from orders); end $$");
        cluster.awaitLogEnd(before + 3);

        run(
                source,
                Map.of("AUDIT_FILE", log.toString()),
                () -> Files.readAllLines(log).size() == 3);

        assertThat(Files.readAllLines(log).get(2))
                .contains("\"user\":\"alice\"", "\"action\":\"update\"", "\"table\":\"orders\"", "\"status\":\"sent\"");
    }

    private List<String> requests() {
        return server.requests().stream()
                .map(one -> String.join(" ", one.method(), one.path(), one.header("idempotency-key"), one.body()))
                .toList();
    }

    private boolean isFinished(String group) throws InterruptedException {
        return Long.parseLong(client.group(group).floor()) >= cluster.logEnd();
    }

    /** Returns the script within the client's project, whose own build has compiled today's programs. */
    private static String compiled(Path source) throws IOException, InterruptedException {
        String name = source.getFileName().toString().replace(".ts", "");
        if (source.startsWith(ReleasedFiles.CHECKOUT.resolve("client"))) {
            return "build/examples/" + name + ".js";
        }
        NpmProject.TYPESCRIPT_CLIENT.runAlone("sh", "-euc", """
                mkdir -p build/released
                cp "$0" build/released/program.ts
                echo '{"extends": "../../tsconfig.json", "include": ["program.ts"], "exclude": [], "compilerOptions": {"rootDir": ".", "outDir": "out"}}' > build/released/tsconfig.json
                node_modules/.bin/tsc -p build/released
                """, source.toString());
        return "build/released/out/program.js";
    }

    /** Such programs run until they are stopped. */
    private void run(Path source, Map<String, String> environment, Callable<Boolean> done) throws Exception {
        Map<String, String> variables = new HashMap<>(environment);
        variables.put("PENSTOCK_URL", cluster.urls().get(0).toString());
        variables.put("PENSTOCK_TOKEN", cluster.token());
        // A program can save its position in its working directory.
        Path script = NpmProject.TYPESCRIPT_CLIENT.directory().resolve(compiled(source));
        try (Application node = Application.start(
                directory, variables, "node", script.toAbsolutePath().toString())) {
            program = node;
            node.runUntil(done);
        }
    }
}
