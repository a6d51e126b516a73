package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.testcontainers.PenstockContainer;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Unpacks the archive outside the checkout, and runs {@code dev}, {@code start} and client commands from it. {@link FirstHourIT} runs its demo. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class ArchiveIT {
    /** One test alone leaves a core idle. */
    private static final Semaphore TWO_AT_ONCE = new Semaphore(2);

    private static final String FIRST_EVENT = "./penstock tail --at earliest --limit 1";

    @TempDir
    private static Path unpacked;

    private final int httpPort = FreePorts.row(10);
    private final int postgresPort = httpPort + 4;
    private final String databaseUrl = "postgresql://postgres@127.0.0.1:" + postgresPort + "/shop";
    private final String ports = " --http-port " + httpPort + " --pg-port " + postgresPort;
    private final List<TestPostgres> usersServers = new ArrayList<>();
    private Path directory;
    private Shell shell;

    @BeforeAll
    static void unpack() throws Exception {
        try (Shell once = new Shell(unpacked)) {
            once.run("mkdir archive; tar xzf \"$ARCHIVE\" -C archive --strip-components 1");
        }
    }

    @BeforeEach
    void copy(@TempDir Path parent) throws Exception {
        TWO_AT_ONCE.acquire();
        directory = Files.createDirectory(parent.resolve("my programs"));
        shell = new Shell(directory);
        shell.export("XDG_STATE_HOME", directory.resolve("state"));
        shell.export("XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath());
        shell.export("PENSTOCK_NO_RECORDING", 1);
        TestCluster.LONG_WAITS.forEach(shell::export);
        shell.export("PENSTOCK_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        shell.run("cp -R " + Shell.quoted(unpacked) + "/archive/. .");
    }

    @AfterEach
    void stop() throws IOException {
        try {
            shell.close();
            for (TestPostgres postgres : usersServers) {
                postgres.close();
            }
        } finally {
            TWO_AT_ONCE.release();
        }
    }

    @Test
    void shouldCaptureTheFirstChangeAfterReadyAndLeaveNothingBehind() throws Exception {
        assertThat(List.of(
                        "docs/production/install.md",
                        "CHANGELOG.md",
                        "deploy/penstock.service",
                        "completion/penstock.bash"))
                .allSatisfy(file -> assertThat(directory.resolve(file)).isNotEmptyFile());
        Shell.Job dev = dev(ports + " --env-file dev.env");

        sql("create table notes (body text); insert into notes values ('hello')");

        assertThat(shell.run("set -a; . ./dev.env; echo $DATABASE_URL; exec " + FIRST_EVENT))
                .contains(databaseUrl, "hello");
        dev.stop();
        assertThat(directory.resolve("dev.env")).doesNotExist();
        assertThat(List.of(httpPort, postgresPort)).allMatch(FreePorts::isFree);
    }

    @Test
    void shouldLimitItsStreamAndKeepAWebhookInADirectoryOfItsOwn() throws Exception {
        String options = ports + " --data-dir kept";
        try (TestEndpoint endpoint = new TestEndpoint()) {
            Shell.Job first = dev(options);
            sql("create table notes (body text primary key)");
            shell.run("./penstock webhooks add app --table public.notes " + endpoint.url("/"));
            assertThat(shell.run("exec ./penstock export")).contains("disk_share: 70");
            first.stop();
            assertThat(shell.run(1, "exec ./penstock dev" + options + " --database-url " + databaseUrl))
                    .contains("belongs to an embedded Postgres");
            assertThat(shell.run(1, "exec ./penstock demo" + options)).contains("was not made by penstock demo");

            dev(options);
            sql("insert into notes values ('hello')");

            await().atMost(Shell.TIMEOUT).until(() -> !endpoint.requests().isEmpty());
            assertThat(endpoint.requests().get(0).body()).contains("hello");
        }
    }

    @Test
    void shouldLeaveTheUsersDatabaseAsItWas() throws Exception {
        // given
        TestPostgres postgres = startUsersPostgres();
        postgres.execute("create table notes (body text primary key); create table keyless (body text)");
        String options = " --http-port " + httpPort + " --database-url " + postgres.url();

        // when
        String refusal = shell.run(1, "exec ./penstock dev" + options + " --table public.missing");
        Shell.Job dev = dev(options);
        postgres.execute("insert into keyless values ('unseen'); insert into notes values ('hello')");

        // then
        assertThat(refusal).contains("public.missing").doesNotContain("is ready");
        assertThat(dev.output()).contains("public.keyless is not captured");
        assertThat(shell.run("exec " + FIRST_EVENT)).contains("hello");
        dev.stop();
        assertThat(postgres.query(
                        "select slot_name from pg_replication_slots union all select pubname from pg_publication"))
                .isEmpty();
    }

    @Test
    void shouldCaptureTablesThatTheUserCreatedSinceTheLastRun() throws Exception {
        TestPostgres postgres = startUsersPostgres();
        postgres.execute("create table early (id int primary key)");
        String options = " --data-dir kept --http-port " + httpPort + " --database-url " + postgres.url();
        dev(options).stop();
        postgres.execute("create table notes (body text primary key)");

        dev(options);
        postgres.execute("insert into notes values ('hello')");

        assertThat(shell.run("exec " + FIRST_EVENT)).contains("hello");
    }

    @Test
    void shouldSayWhyDevCannotStart() throws Exception {
        Files.writeString(directory.resolve(".env"), "MINE=1");
        String dev = "exec ./penstock dev" + ports;

        assertThat(shell.run(1, dev + " --env-file .env")).contains("would be overwritten");
        assertThat(directory.resolve(".env")).hasContent("MINE=1");
        assertThat(shell.run(1, dev + " --database-url " + databaseUrl)).contains("cannot connect");
        assertThat(shell.run(2, dev + " --table public.orders")).contains("needs --database-url");
    }

    @Test
    void shouldLeaveNothingBehindIfStoppedWhilePostgresStarts() throws Exception {
        Path scratch = Files.createDirectory(directory.resolveSibling("scratch"));
        shell.export("PENSTOCK_JAVA_OPTS", "-Djava.io.tmpdir=" + scratch);
        Shell.Job dev = shell.start("exec ./penstock dev" + ports);
        dev.awaitThat(() -> shell.succeeds("test -e ../scratch/*/postgres/data/PG_VERSION"));

        dev.stop();

        assertThat(dev.output()).doesNotContain("did not start", "while ending");
        // The library of the embedded Postgres makes an empty directory that all runs share.
        await().atMost(Shell.TIMEOUT)
                .until(() -> shell.succeeds("test -z \"$(find ../scratch -mindepth 1 ! -name embedded-pg)\""));
        assertThat(postgresPort).matches(FreePorts::isFree);
    }

    @Test
    void shouldApplyAFileOnceIfAllNodesOfANewClusterStartWithIt() throws Exception {
        // given
        String secret = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("app secret"), secret);
        Files.writeString(
                directory.resolve("my resources.yaml"),
                "keys: [{id: app, scopes: [admin], secret: {file: app secret}}]");
        shell.run("./penstock init --dir cluster --nodes 127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d"
                .formatted(httpPort, httpPort + 1, httpPort + 2));

        // when
        List<Shell.Job> nodes = new ArrayList<>();
        for (String config :
                shell.run("ls \"$PWD\"/cluster/*/penstock.yaml").lines().toList()) {
            nodes.add(shell.start("exec ./penstock start --config '" + config + "' --apply 'my resources.yaml'"));
        }
        StringBuilder logs = new StringBuilder();
        for (Shell.Job node : nodes) {
            node.awaitThat(() -> node.output().contains("The resource file is applied"));
            logs.append(node.output());
        }

        // then
        assertThat(nodes).hasSize(3);
        assertThat(logs)
                .containsOnlyOnce("with 1 change")
                .doesNotContain("when the upgrade of the cluster is finished", "its default retention");
        shell.run("exec ./penstock plan --detailed-exitcode -f 'my resources.yaml' --url http://127.0.0.1:" + httpPort
                + " --token app." + secret);
    }

    /** The image's command and configuration with the container's variables, but without a container engine. */
    @Test
    void shouldRunASingleNodeFromTheEnvironmentOfAPenstockContainer() throws Exception {
        TestPostgres postgres = startUsersPostgres();
        postgres.execute("create table notes (body text primary key); create table tags (id int primary key)");
        PenstockContainer container = new PenstockContainer("penstock:" + Shell.VERSION)
                .withSource(postgres.url(), "secret", "public.tags", "public.notes");
        container.getEnvMap().forEach(shell::export);
        shell.export("PENSTOCK_NODE__DATA_DIR", directory.resolve("data"));
        shell.export("PENSTOCK_HTTP__BIND", "127.0.0.1:" + httpPort);
        shell.export("PENSTOCK_HTTP__ADVERTISE", "127.0.0.1:" + httpPort);
        shell.export("PENSTOCK_RAFT__BIND", "127.0.0.1:" + (httpPort + 100));
        String url = "http://127.0.0.1:" + httpPort;

        shell.start("exec ./penstock start --config deploy/single-node.yaml")
                .awaitThat(() -> isOk(url + "/health/ready") && isOk(url + "/health/sources"));
        postgres.execute("insert into notes values ('hello')");

        assertThat(shell.run("exec " + FIRST_EVENT + " --url " + url + " --token " + container.getToken()))
                .contains("hello");
    }

    /** It ends after the programs that read it. */
    private TestPostgres startUsersPostgres() throws IOException {
        usersServers.add(TestPostgres.started());
        return usersServers.getLast();
    }

    private Shell.Job dev(String options) throws IOException {
        Shell.Job dev = shell.start("exec ./penstock dev" + options);
        dev.awaitThat(() -> dev.output().contains("is ready"));
        return dev;
    }

    private static boolean isOk(String url) throws IOException {
        return ((HttpURLConnection) URI.create(url).toURL().openConnection()).getResponseCode() == 200;
    }

    private void sql(String statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + postgresPort + "/shop?user=postgres");
                Statement statement = connection.createStatement()) {
            statement.execute(statements);
        }
    }
}
