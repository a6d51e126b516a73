package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that make the first group of the manual, and then each of its programs with the key that they made. */
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FirstConsumerClusterIT {
    private static final Path PAGE = Path.of("../docs/consume/groups.md");
    private static final Path SDK_PAGE = Path.of("../docs/consume/sqs.md");
    private static final Pattern BLOCK = Pattern.compile("```(\\w+)\n(.*?)```", Pattern.DOTALL);
    private static final String GROUP = "my-service";
    private static final List<String> JAVA =
            List.of("java", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"));

    private final TestCluster cluster;
    private final PenstockClient client;

    /** What the page's commands wrote for the programs; empty before they ran. */
    private final Map<String, String> environment = new LinkedHashMap<>();

    @TempDir
    private Path directory;

    FirstConsumerClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        client = cluster.client(0);
    }

    private static Stream<MatchResult> blocks(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).results();
    }

    /** The program whose class has this name. */
    private static String javaClientProgram(Path page, String name) throws IOException {
        return blocks(page)
                .map(block -> block.group(2))
                .filter(program -> program.contains("class " + name))
                .findAny()
                .orElseThrow();
    }

    /** Returns the blocks between this heading and the next one of its level. */
    private static Stream<MatchResult> blocksOfSection(Path page, String heading) throws IOException {
        String section =
                Files.readString(page).split("\n## " + heading + "\n", -1)[1].split("\n## ", -1)[0];
        return BLOCK.matcher(section).results();
    }

    /** Returns the code in one language with which these pages begin. */
    static String code(String language) throws IOException {
        return Stream.concat(
                        blocksOfSection(PAGE, "Create a group and consume"),
                        blocksOfSection(SDK_PAGE, "Consume with an AWS SDK"))
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .reduce(String::concat)
                .orElseThrow();
    }

    /** Once: a second key cannot have the same name. */
    @BeforeEach
    void shouldDoWhatTheCommandsSay() throws Exception {
        if (!environment.isEmpty()) {
            return;
        }
        Assumptions.assumeTrue(NpmProject.isInstalled("curl"), "the page's commands need curl");
        Rows.insert(cluster, 1);

        Application shell = start(directory, "sh", "-euc", code("sh"));
        shell.awaitExit(0);
        assertThat(shell.printed())
                .contains("an AWS SDK takes one address", "\"event\":{")
                .endsWith("{\"results\":[{\"ok\":true}]}");
        for (String line : Files.readAllLines(directory.resolve("my-service.env"))) {
            environment.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1));
        }
    }

    @Test
    void shouldConsumeInJava() throws Exception {
        consume(directory, "Consumer.java", code("java"), JAVA);
    }

    @EachVersion("docs/consume/java.md")
    void shouldConsumeWithTheJavaClient(Path page) throws Exception {
        consume(directory, "Shipping.java", javaClientProgram(page, "Shipping").replace("shipping", GROUP), JAVA);
    }

    @EachVersion("docs/consume/java.md")
    void shouldFollowWithTheJavaClient(Path page) throws Exception {
        environment.put("PENSTOCK_TOKEN", cluster.token());
        Files.writeString(directory.resolve("Follow.java"), javaClientProgram(page, "Follow"));
        try (Application program = start(directory, line(JAVA, "Follow.java"))) {
            program.runUntil(() -> {
                // It begins at the end, wherever that is when it has connected.
                Rows.insert(cluster, 1);
                return program.printed().contains("insert {");
            });
        }
    }

    @Test
    void shouldConsumeInPython() throws Exception {
        Assumptions.assumeTrue(
                start(directory, "sh", "-c", "python3 -c 'import boto3'")
                                .process()
                                .waitFor()
                        == 0,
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
        try (Application program = start(project, line(command, file))) {
            long offset = Rows.insert(cluster, 1);
            program.runUntil(() -> program.printed().contains("row 1")
                    && Long.parseLong(client.group(GROUP).floor()) > offset);
        }
    }

    private static String[] line(List<String> command, String file) {
        return Stream.concat(command.stream(), Stream.of(file)).toArray(String[]::new);
    }

    private Application start(Path project, String... command) throws IOException {
        Map<String, String> admin = Map.of(
                "PATH",
                Path.of("..").toRealPath() + ":" + System.getenv("PATH"),
                "PENSTOCK_NO_BUILD",
                "1",
                "PENSTOCK_URL",
                cluster.urls().get(0).toString(),
                "PENSTOCK_TOKEN",
                cluster.token());
        return Application.start(project, environment.isEmpty() ? admin : environment, command);
    }
}
