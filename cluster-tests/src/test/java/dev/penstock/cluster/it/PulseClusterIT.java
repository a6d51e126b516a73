package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.PenstockClient;
import dev.penstock.cluster.process.NodeSpec;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Prisma Pulse's unmodified client reads {@code orders}, with a generated Prisma client. */
@OnOwnCluster
@Tag("slow")
class PulseClusterIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Pattern REMARK = Pattern.compile("\"remark\":\"(row \\d+)\"");

    private final TestPostgres postgres;
    private final ClusterRig rig;

    @TempDir
    private Path directory;

    PulseClusterIT(TestPostgres postgres, ClusterRig rig) {
        this.postgres = postgres;
        this.rig = rig;
    }

    @BeforeAll
    static void install() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.PULSE_CLIENT.install();
    }

    @Test
    void shouldBringTheChangesThatFiltersSelect() throws Exception {
        String filters = """
                {"create":{"state":"pulse"},"update":{"after":{"state":{"startsWith":"pul"}}},"delete":{"id":"-7n"}}""";
        try (Reader stream = new Reader(0, rig.plan().key().token(), "stream", filters);
                Reader subscription = new Reader(1, rig.plan().key().token(), "subscribe", filters)) {
            stream.awaitLines(1);
            subscription.awaitLines(1);
            postgres.execute(
                    "insert into orders (id, status) values (-7, 'pulse'), (-8, 'other')",
                    "update orders set status = 'pulled', note = 'ä' where id = -7",
                    "update orders set status = 'other' where id = -7",
                    "delete from orders where id in (-7, -8)");

            for (Reader reader : List.of(stream, subscription)) {
                List<String> events = reader.awaitLines(4);
                assertThat(events.get(0)).isEqualTo("open");
                assertThat(events.get(1))
                        .contains(
                                "\"action\":\"create\"",
                                "\"created\":{\"id\":\"-7n\",\"state\":\"pulse\",\"remark\":null}");
                assertThat(events.get(2))
                        .contains(
                                "\"before\":null", "\"after\":{\"id\":\"-7n\",\"state\":\"pulled\",\"remark\":\"ä\"}");
                assertThat(events.get(3)).contains("\"action\":\"delete\"", "\"deleted\":{\"id\":\"-7n\"}");
            }
        }
    }

    @Test
    void shouldResumeAfterReaderAndNodesWereDown() throws Exception {
        String named = "{\"name\":\"pulse-reader\",\"create\":{}}";
        try (Reader first = new Reader(0, rig.plan().key().token(), "stream", named)) {
            first.awaitLines(1);
            Rows.insert(rig, postgres, 3);
            assertThat(remarks(first.awaitLines(4))).containsExactly("row 1", "row 2", "row 3");
            awaitFloor(rig.logEnd());
        }

        Rows.insert(rig, postgres, 1_000);
        for (NodeSpec node : rig.cluster().specs()) {
            rig.process(node.id()).kill();
        }
        rig.start();

        int follower =
                rig.cluster().specs().indexOf(rig.cluster().spec(rig.followers().get(0)));
        try (Reader second = new Reader(follower, rig.plan().key().token(), "stream", named)) {
            List<String> rows =
                    IntStream.rangeClosed(1, 1_000).mapToObj(n -> "row " + n).toList();
            assertThat(remarks(second.awaitLines(1_001))).isEqualTo(rows);
            // An election meanwhile: the connection stays, or the client comes again.
            rig.process(rig.leader()).kill();
            postgres.execute("insert into orders (note) values ('row 1001')");
            assertThat(remarks(second.awaitLines(1_002))).contains("row 1001");
        }
    }

    @Test
    void shouldSurviveTheLossOfItsNodeDuringAHandlerWithTheLoopOfTheManual() throws Exception {
        List<URI> nodes =
                rig.nodes().stream().map(node -> URI.create(node.url())).toList();
        String manual = Path.of("../docs/recipes/pulse.md").toAbsolutePath().toString();
        try (Balancer balancer = Balancer.before(nodes);
                Reader reader = new Reader(
                        balancer.uri().toString(),
                        rig.plan().key().token(),
                        rig.postgres().urlFor(rig.names().role()),
                        List.of("node", "loop.mjs", manual))) {
            reader.awaitLines(1);
            Rows.insert(rig, postgres, 3);
            assertThat(reader.awaitLines(2)).containsExactly("open", "row 1");

            // The balancer has given its first connection to the first node.
            rig.process(rig.cluster().specs().get(0).id()).kill();
            reader.process.getOutputStream().close();

            Awaitility.await()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(reader.lines()).containsSubsequence("row 1", "row 2", "row 3"));
            postgres.execute("insert into orders (note) values ('row 4')");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(reader.lines()).contains("row 4"));
        }
    }

    @Test
    void shouldBringWhatFindManyReturns() throws Exception {
        try (Reader oracle = new Reader(
                rig.nodes().get(1).url(),
                rig.plan().key().token(),
                postgres.server().url(),
                List.of("node", "oracle.mjs"))) {
            assertThat(oracle.awaitLines(1)).containsExactly("compared");
        }
    }

    private void awaitFloor(long offset) {
        PenstockClient client = new PenstockClient(
                URI.create(rig.nodes().get(0).url()), rig.plan().key().token());
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> Long.parseLong(client.group("pulse-reader").floor()) >= offset);
    }

    private static List<String> remarks(List<String> lines) {
        return lines.stream()
                .flatMap(line -> REMARK.matcher(line).results())
                .map(found -> found.group(1))
                .toList();
    }

    @Test
    void shouldRefuseWhatWillNotPass() throws Exception {
        try (Reader stranger = new Reader(0, "nobody.nothing", "stream", "{}");
                Reader vague = new Reader(
                        0,
                        rig.plan().key().token(),
                        "stream",
                        "{\"create\":{\"state\":{\"contains\":\"a\",\"mode\":\"insensitive\"}}}")) {
            assertThat(stranger.awaitLines(1).get(0)).contains("Unauthorized");
            assertThat(vague.awaitLines(1).get(0)).contains("mode: insensitive");
        }
    }

    /** The program that prints the events it reads. */
    private final class Reader implements AutoCloseable {
        private final Path output = Files.createTempFile(directory, "reader", ".txt");
        private final Process process;

        Reader(int node, String token, String method, String options) throws IOException {
            this(
                    rig.nodes().get(node).url(),
                    token,
                    rig.postgres().urlFor(rig.names().role()),
                    List.of("node", "read.mjs", method, options));
        }

        Reader(String url, String token, String database, List<String> command) throws IOException {
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(NpmProject.PULSE_CLIENT.directory().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.environment().put("PENSTOCK_URL", url);
            builder.environment().put("PENSTOCK_TOKEN", token);
            builder.environment().put("DATABASE_URL", database);
            builder.environment().put("PUBLICATION", rig.names().publication());
            process = builder.start();
        }

        List<String> awaitLines(int count) throws IOException {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> lines().size() >= count || (!process.isAlive() && lines().size() < count));
            assertThat(lines()).hasSizeGreaterThanOrEqualTo(count);
            return lines();
        }

        private List<String> lines() throws IOException {
            String text = Files.readString(output);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        }

        @Override
        public void close() {
            process.destroy();
            process.onExit().join();
        }
    }
}
