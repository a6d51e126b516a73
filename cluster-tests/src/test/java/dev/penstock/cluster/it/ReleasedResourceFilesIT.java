package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.broker.cli.PenstockCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies each resource file in the manual and the examples of the newest release. Only its hosts are replaced, and the steps of the changelog are taken. */
@Tag("slow")
@OnSharedCluster(perTest = true)
class ReleasedResourceFilesIT {
    private static final Pattern BLOCK = Pattern.compile("(?s)```yaml\n(.*?)```");
    private static final Pattern FIRST_SECTION =
            Pattern.compile("(#.*\n)*(sources|streams|groups|queues|webhooks|sinks|documents|timers|keys):");
    private static final Pattern VARIABLE = Pattern.compile("env: (\\w+)");

    /** The tables that the files name. A filter on the status of orders needs their old values, as the changelog says. */
    private static final String TABLES = """
            create table customers (id int primary key, name text, city text);
            create table products (id int primary key);
            create table orders (id int primary key, customer int references customers, status text, total numeric, created_at timestamptz);
            alter table orders replica identity full;
            create table items (id int primary key, "order" int references orders, product int references products);
            create table users (id int primary key, password_hash text);
            create table purchase (id int primary key);
            create table shop_order (id int primary key, paid boolean, created_at timestamptz);
            create table "Order" (id int primary key, paid boolean, "createdAt" timestamptz);
            grant select on all tables in schema public to public""";

    /** Each group and webhook of the files selects one of these rows. */
    private static final String ROWS = """
            insert into orders (id, status, created_at) values (1, 'paid', now()), (2, 'new', now() - interval '30 min');
            insert into purchase values (1);
            insert into shop_order values (1, false, now() - interval '30 min');
            insert into "Order" values (1, false, now() - interval '30 min')""";

    private final TestCluster cluster;
    private final Map<String, String> variables = new HashMap<>();

    @TempDir
    private Path home;

    ReleasedResourceFilesIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns each text once, or one empty text if the commit of the release is missing. */
    static Stream<Named<String>> files() throws IOException, InterruptedException {
        Optional<Path> root = ReleasedFiles.root();
        if (root.isEmpty()) {
            return Stream.of(Named.of("no files", ""));
        }
        List<Named<String>> files = new ArrayList<>();
        Set<String> known = new HashSet<>();
        try (Stream<Path> paths = Files.walk(root.get())) {
            for (Path path : paths.sorted().toList()) {
                String name = root.get().relativize(path).toString();
                textsIn(path).filter(known::add).forEach(text -> files.add(Named.of(name, text)));
            }
        }
        return files.stream();
    }

    private static Stream<String> textsIn(Path path) throws IOException {
        if (path.endsWith("resources.yaml")) {
            return Stream.of(Files.readString(path));
        }
        return BLOCK.matcher(path.toString().endsWith(".md") ? Files.readString(path) : "")
                .results()
                .map(block -> block.group(1))
                .filter(text -> FIRST_SECTION.matcher(text).lookingAt());
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldApplyExportAndDeliver(String text) throws Exception {
        ReleasedFiles.assumePresent();
        prepareDatabase(text);
        try (TestEndpoint endpoint = new TestEndpoint(number -> 200)) {
            String file = text.replaceAll(
                            "postgresql://\\S+", cluster.postgres().url())
                    .replaceAll("https://\\S+", endpoint.url("/"))
                    .replaceAll("[\\w.]+:9092", "127.0.0.1:" + FreePorts.one())
                    // The changelog says that a new webhook or sink must name its tables.
                    .replaceAll("(?m)^  - name: orders-(hook|topic)$", "$0\n    filter: { tables: [public.orders] }");
            assertThat(file).as("the hosts of the file").doesNotContain(".example");

            penstock("apply", "-f", written(file));
            cluster.postgres().execute(ROWS);

            assertThat(penstock("plan", "-f", written(file))).contains("No changes");
            assertThat(penstock("plan", "-f", written(penstock("export")))).contains("No changes");
            for (JsonNode group : new YAMLMapper().readTree(file).path("groups")) {
                String name = group.path("name").asText();
                ReceiveOptions one = ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(1));
                await("a message of " + name)
                        .atMost(TestCluster.TIMEOUT)
                        .until(() ->
                                !cluster.client().receive(name, one).messages().isEmpty());
            }
            await("a request of the webhook")
                    .atMost(TestCluster.TIMEOUT)
                    .until(() ->
                            !file.contains("webhooks:") || !endpoint.requests().isEmpty());
        }
    }

    private void prepareDatabase(String file) throws SQLException {
        cluster.postgres().execute(TABLES, "drop publication " + TestCluster.PUBLICATION);
        if (!file.contains("sources:")) {
            cluster.postgres().execute("create publication " + TestCluster.PUBLICATION + " for all tables");
            cluster.addSource();
        }
    }

    /** Also sets the variables that the file names. */
    private String written(String file) throws IOException {
        VARIABLE.matcher(file).results().map(name -> name.group(1)).forEach(name -> variables.put(name, valueOf(name)));
        return Files.writeString(home.resolve("resources.yaml"), file).toString();
    }

    private String valueOf(String variable) {
        if (variable.equals("DATABASE_URL")) {
            return cluster.postgres().url();
        }
        return variable.contains("PASSWORD") ? TestCluster.PASSWORD : "whsec_" + "A".repeat(32);
    }

    private String penstock(String... arguments) {
        variables.put("PENSTOCK_URL", cluster.urls().get(0).toString());
        variables.put("PENSTOCK_TOKEN", cluster.token());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = PenstockCommand.execute(
                new CliEnvironment(variables, home), new PrintWriter(out, true), new PrintWriter(err, true), arguments);
        assertThat(exitCode).as("%s%s", out, err).isZero();
        return out.toString();
    }
}
