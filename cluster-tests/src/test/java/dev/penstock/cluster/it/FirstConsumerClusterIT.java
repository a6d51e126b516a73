package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of {@code docs/get-started/quickstart.md} as they stand there, then each of its programs with the key that they made, and
 * those with the Java client in {@code docs/get-started/consuming.md}.
 */
@OnSharedCluster
@Tag("slow")
class FirstConsumerClusterIT {
    private static final Path PAGE = Path.of("../docs/get-started/quickstart.md");
    private static final Path JAVA_CLIENT_PAGE = Path.of("../docs/get-started/consuming.md");
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);
    private static final String GROUP = "my-service";
    private static final List<String> JAVA = List.of("java", "-cp", System.getProperty("java.class.path"));
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestPostgres postgres;
    private final ClusterRig rig;
    private final PenstockClient client;
    private final Map<String, String> code;
    /** What the page's commands wrote for the programs; empty before they ran. */
    private final Map<String, String> environment = new LinkedHashMap<>();

    @TempDir
    private Path directory;

    FirstConsumerClusterIT(TestPostgres postgres, ClusterRig rig) throws IOException {
        this.postgres = postgres;
        this.rig = rig;
        client = new PenstockClient(
                URI.create(rig.nodes().get(0).url()), rig.plan().key().token());
        code = blocks(PAGE).collect(Collectors.toMap(block -> block.group(1), block -> block.group(2), String::concat));
    }

    private static Stream<MatchResult> blocks(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).results();
    }

    /** The program whose class has this name. */
    private static String javaClientProgram(String name) throws IOException {
        return blocks(JAVA_CLIENT_PAGE)
                .map(block -> block.group(2))
                .filter(program -> program.contains("class " + name))
                .findAny()
                .orElseThrow();
    }

    private String code(String language) {
        return Objects.requireNonNull(code.get(language), language);
    }

    /** Once: a second key cannot have the same name. */
    @BeforeEach
    void shouldDoWhatTheCommandsSay() throws Exception {
        if (!environment.isEmpty()) {
            return;
        }
        Assumptions.assumeTrue(
                start(directory, "sh", "-c", "command -v curl").waitFor() == 0, "the page's commands need curl");
        Rows.insert(rig, postgres, 1);
        Files.createSymbolicLink(
                directory.resolve("penstock"), Path.of("../penstock").toRealPath());

        Process shell = start(directory, "sh", "-euc", code("sh"));

        assertThat(shell.waitFor()).as(printed()).isZero();
        assertThat(printed()).contains("\"event\":{").endsWith("{\"results\":[{\"ok\":true}]}");
        for (String line : Files.readAllLines(directory.resolve("my-service.env"))) {
            environment.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
    }

    @Test
    void shouldConsumeInJava() throws Exception {
        consume(directory, "Consumer.java", code("java"), JAVA);
    }

    @Test
    void shouldConsumeWithTheJavaClient() throws Exception {
        consume(directory, "Shipping.java", javaClientProgram("Shipping").replace("shipping", GROUP), JAVA);
    }

    @Test
    void shouldFollowWithTheJavaClient() throws Exception {
        environment.put("PENSTOCK_TOKEN", rig.plan().key().token());
        Files.writeString(directory.resolve("Follow.java"), javaClientProgram("Follow"));
        Process program = start(directory, line(JAVA, "Follow.java"));
        try {
            Awaitility.await("a change printed").atMost(PATIENCE).until(() -> {
                // It begins at the end, wherever that is when it has connected.
                Rows.insert(rig, postgres, 1);
                return !program.isAlive() || printed().contains("insert {");
            });
            assertThat(program.isAlive()).as(printed()).isTrue();
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldConsumeInPython() throws Exception {
        Assumptions.assumeTrue(
                start(directory, "sh", "-c", "python3 -c 'import boto3'").waitFor() == 0,
                "Python needs boto3 (apt-get install python3-boto3)");
        consume(directory, "consumer.py", code("python"), List.of("python3"));
    }

    @Test
    void shouldConsumeInJavaScript() throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        NpmProject.SQS_CLIENTS.install();
        consume(NpmProject.SQS_CLIENTS.directory(), "consumer.mjs", code("js"), List.of("node"));
    }

    /** The program runs until it is stopped: it has to print the next change, and to acknowledge it. */
    private void consume(Path project, String file, String source, List<String> command) throws Exception {
        // Other tests have left many changes.
        client.seek(GROUP, StartAt.latest(), false);
        Files.writeString(project.resolve(file), source);
        Process program = start(project, line(command, file));
        try {
            long offset = Rows.insert(rig, postgres, 1);

            Awaitility.await("the change printed, and settled")
                    .atMost(PATIENCE)
                    .until(() -> !program.isAlive()
                            || (printed().contains("row 1")
                                    && Long.parseLong(client.group(GROUP).floor()) > offset));

            assertThat(program.isAlive()).as(printed()).isTrue();
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    private static String[] line(List<String> command, String file) {
        return Stream.concat(command.stream(), Stream.of(file)).toArray(String[]::new);
    }

    private Process start(Path project, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output().toFile());
        builder.environment()
                .putAll(
                        environment.isEmpty()
                                ? Map.of(
                                        "PENSTOCK_NO_BUILD", "1",
                                        "PENSTOCK_URL", rig.nodes().get(0).url(),
                                        "PENSTOCK_TOKEN", rig.plan().key().token())
                                : environment);
        return builder.start();
    }

    private Path output() {
        return directory.resolve("output.txt");
    }

    private String printed() throws IOException {
        return Files.readString(output());
    }
}
