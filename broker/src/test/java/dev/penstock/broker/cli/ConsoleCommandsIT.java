package dev.penstock.broker.cli;

import static org.awaitility.Awaitility.await;

import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that the console shows, as a person who confirms each question. A test of the console keeps their list true. */
@Tag("slow")
class ConsoleCommandsIT {

    private static final Path COMMANDS = Path.of("src/test/console/logic/commands.txt");

    private static final String TABLES = "create table a(id int primary key, n int, secret int);"
            + " create table b(id int primary key, a int references a, x text, y text, at date); create table c(id int primary key, pin text)";

    /** The remedies for trouble that this cluster does not have, with what the node answers. */
    private static final Map<String, String> REFUSALS = Map.of(
            "sources accept-gap",
            "there is no gap to accept",
            "sources resync",
            "there is no gap to accept",
            "groups discard",
            "has no message at offset",
            "replay billing --cancel",
            "has no running replay",
            "sinks skip",
            "is not held at any event");

    @Test
    void shouldShowCommandsThatWork(@TempDir Path home) throws Exception {
        try (InProcessCluster cluster = InProcessCluster.own();
                TestEndpoint endpoint = new TestEndpoint()) {
            prepare(cluster.postgres());
            Path password = Files.writeString(home.resolve("password"), "secret");
            Path authority = Files.writeString(
                    home.resolve("ca.pem"),
                    CertificateAuthority.create("copy", Instant.now()).certificatePem());
            CliEnvironment cli = new CliEnvironment(
                    Map.of(
                            "PENSTOCK_URL",
                            cluster.uri(0, "").toString(),
                            "PENSTOCK_TOKEN",
                            cluster.token(),
                            "PASSWORD",
                            "secret",
                            "PGPASSWORD",
                            "secret"),
                    home,
                    () -> Optional.of(question -> "y"),
                    () -> {});
            SoftAssertions all = new SoftAssertions();

            for (String line : Files.readAllLines(COMMANDS)) {
                if (line.startsWith("penstock replay")) {
                    await().atMost(TestCluster.TIMEOUT)
                            .until(() -> cluster.client().stream("crm").events() > 0);
                }

                CliRun run = CliRun.of(
                        cli,
                        words(line.replace(
                                        "@db/",
                                        "@127.0.0.1:" + cluster.postgres().port() + "/")
                                .replace("https://app.example/hook", endpoint.url("/hook"))
                                .replace("FILE", password.toString())
                                .replace("tls-ca.pem", authority.toString())));

                String said = (run.out() + run.err()).replaceAll("\\s+", " ");
                REFUSALS.keySet().stream()
                        .filter(line::contains)
                        .findAny()
                        .ifPresentOrElse(
                                command -> all.assertThat(said).as(line).contains(REFUSALS.get(command)),
                                () -> all.assertThat(run.exitCode())
                                        .as(line + ": " + said)
                                        .isZero());
                if (run.exitCode() == 0 && line.matches("penstock sources (add|resume) .*")) {
                    await().atMost(TestCluster.TIMEOUT)
                            .until(() -> cluster.client()
                                    .sources()
                                    .show("crm")
                                    .state()
                                    .equals("streaming"));
                }
            }
            all.assertAll();
        }
    }

    /** The slot is older than its publication, so the source can be added only if the first command moves the slot. */
    private static void prepare(TestPostgres postgres) throws SQLException {
        postgres.execute(
                "create role me login replication password 'secret'",
                "create role owner login superuser password 'secret'",
                "create database shop",
                "create database copy owner me");
        postgres.executeIn("copy", "set role me", TABLES);
        postgres.executeIn(
                "shop",
                TABLES,
                "select pg_create_logical_replication_slot('old', 'pgoutput')",
                "insert into a values (1, 2, 3)",
                "grant select on a, b to me",
                "create publication own for table a, b");
    }

    /** Lets a shell split the line. */
    private static String[] words(String line) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "penstock() { printf '%s\\n' \"$@\"; }; " + line).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toArray(String[]::new);
    }
}
