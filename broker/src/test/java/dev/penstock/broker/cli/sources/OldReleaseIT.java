package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.Sources;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which a user accepts Postgres 16.8, which the profile {@code slow} unpacks. */
@OnSharedCluster
@Tag("slow")
class OldReleaseIT {

    private static final String OPTION = " --accept-decoding-bugs";
    private static final String RISK = "can silently leave out";

    @AutoClose
    private final TestPostgres postgres = new TestPostgres((system, machine) -> binaries());

    private final String url = postgres.url("app:secret", TestPostgres.DATABASE);
    private final TestCluster cluster;

    @TempDir
    Path home;

    OldReleaseIT(TestCluster cluster) throws IOException {
        this.cluster = cluster;
    }

    private static InputStream binaries() throws IOException {
        try (DirectoryStream<Path> archives = Files.newDirectoryStream(Path.of("target/postgres-old"), "*.txz")) {
            return Files.newInputStream(archives.iterator().next());
        }
    }

    @BeforeEach
    void start() throws Exception {
        postgres.start()
                .execute(
                        "create role app login replication password 'secret'",
                        "alter database postgres owner to app",
                        "set role app",
                        "create table t(id int primary key)",
                        "create table later(id int primary key)");
    }

    private String run(boolean succeeds, String command) {
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL",
                cluster.uri(cluster.follower(), "").toString(),
                "PENSTOCK_TOKEN",
                cluster.token(),
                "PGPASSWORD",
                "secret");
        CliRun run = CliRun.of(new CliEnvironment(variables, home), command.split(" ", -1));
        String said = (run.out() + run.err()).replaceAll("\\s+", " ");
        assertThat(run.exitCode() == 0).as(said).isEqualTo(succeeds);
        return said;
    }

    @Test
    void shouldReadItOnlyWithTheOptionAndRememberThat() throws Exception {
        String add = "sources add old " + url + " --table public.t";
        assertThat(run(false, add)).contains(RISK, OPTION);

        assertThat(run(true, add + OPTION)).contains(RISK);
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client().sources().show("old").state().equals("streaming"));
        postgres.execute("insert into t values (4711)");

        assertThat(run(true, "tail old --at earliest --limit 1")).contains("4711");
        assertThat(run(true, "sources check old")).contains(RISK);
        assertThat(run(false, "sources add-table old public.later")).contains("LOCK TABLE");
        run(true, "sources update old --numeric number");
        assertThat(run(true, "export")).contains("accept_decoding_bugs: true");
        cluster.deleteSource("old");
    }

    @Test
    void shouldTakeTheOptionInChecksAndFiles() throws Exception {
        String database = url + " --table public.t";
        assertThat(run(false, "doctor " + database)).contains(RISK, OPTION);
        assertThat(run(true, "doctor " + database + OPTION)).contains(RISK);

        run(true, "init --dir " + home + " --database-url " + database + OPTION);
        assertThat(run(true, "doctor --config " + home.resolve("localhost/penstock.yaml")))
                .contains(RISK);

        Sources.NewSource source =
                new Sources.NewSource("filed", url, null, null, null, null, List.of("public.t"), null);
        assertThat(cluster.client()
                        .sources()
                        .databases()
                        .check(source, Map.of("accept_decoding_bugs", true))
                        .findings())
                .noneMatch(finding -> finding.status().equals("fail"));

        Path file = Files.writeString(
                home.resolve("resources.yaml"), """
                sources:
                  - {name: filed, url: '%s', password: {env: PGPASSWORD}, tables: [public.t], accept_decoding_bugs: true}
                """.formatted(postgres.url("app", TestPostgres.DATABASE)));
        assertThat(run(true, "apply -f " + file)).contains(RISK);
        cluster.deleteSource("filed");
    }
}
