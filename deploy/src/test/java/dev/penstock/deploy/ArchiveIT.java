package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.penstock.testcontainers.PenstockContainer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unpacks the archive outside the checkout, and runs {@code dev}, {@code start}, {@code demo} and client commands from it. */
@Tag("slow")
class ArchiveIT {
    private static final String FIRST_EVENT = "./penstock tail --from earliest --limit 1";

    private final int httpPort = Shell.freePorts();
    private final int secondPort = httpPort + 3;
    private final int postgresPort = httpPort + 4;
    private final String databaseUrl = "postgresql://postgres@127.0.0.1:" + postgresPort + "/shop";
    private final String ports = " --http-port " + httpPort + " --pg-port " + postgresPort;
    private Path directory;
    private Shell shell;

    @BeforeEach
    void unpack(@TempDir Path parent) throws Exception {
        directory = Files.createDirectory(parent.resolve("my programs"));
        shell = new Shell(directory);
        shell.export("XDG_STATE_HOME", directory.resolve("state"));
        shell.export("XDG_CACHE_HOME", Path.of("target/cache").toAbsolutePath());
        shell.export("PENSTOCK_NO_RECORDING", 1);
        shell.run("tar xzf \"$ARCHIVE\" --strip-components 1");
    }

    @AfterEach
    void stop() {
        shell.close();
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

        sql("create table notes (body text primary key); insert into notes values ('hello')");

        assertThat(shell.run("set -a; . ./dev.env; echo $DATABASE_URL; exec " + FIRST_EVENT))
                .contains(databaseUrl, "hello");
        dev.stop();
        assertThat(directory.resolve("dev.env")).doesNotExist();
        assertThat(List.of(httpPort, postgresPort)).allMatch(Shell::isFree);
    }

    @Test
    void shouldKeepAWebhookToThisMachineInTheDataDirectory() throws Exception {
        BlockingQueue<String> bodies = new LinkedBlockingQueue<>();
        HttpServer endpoint = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), secondPort), 0);
        endpoint.createContext("/", exchange -> {
            bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        endpoint.start();
        try {
            Shell.Job first = dev(ports + " --data-dir kept");
            sql("create table notes (body text primary key)");
            shell.run("./penstock webhooks add app http://127.0.0.1:" + secondPort + "/");
            first.stop();

            dev(ports + " --data-dir kept");
            sql("insert into notes values ('hello')");

            assertThat(bodies.poll(Shell.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).contains("hello");
        } finally {
            endpoint.stop(0);
        }
    }

    @Test
    void shouldLeaveTheUsersDatabaseAsItWas() throws Exception {
        // given: the first one only provides the database
        dev(ports);
        sql("create table notes (body text primary key); create table keyless (body text)");
        String options = " --http-port " + secondPort + " --database-url " + databaseUrl;

        // when
        String refusal = shell.run(1, "exec ./penstock dev" + options + " --table public.missing");
        Shell.Job dev = dev(options);
        sql("insert into keyless values ('unseen'); insert into notes values ('hello')");

        // then
        assertThat(refusal).contains("public.missing").doesNotContain("is ready");
        assertThat(dev.output()).contains("public.keyless is not captured");
        assertThat(shell.run("exec " + FIRST_EVENT)).contains("hello");
        dev.stop();
        sql("do $$ begin assert (select count(*) from pg_replication_slots, pg_publication) = 1; end $$");
    }

    @Test
    void shouldCaptureTablesThatTheUserCreatedSinceTheLastRun() throws Exception {
        dev(ports);
        sql("create table early (id int primary key)");
        String options = " --data-dir kept --http-port " + secondPort + " --database-url " + databaseUrl;
        dev(options).stop();
        sql("create table notes (body text primary key)");

        dev(options);
        sql("insert into notes values ('hello')");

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
        assertThat(postgresPort).matches(Shell::isFree);
    }

    @Test
    void shouldLimitItsStreamAndKeepItsDirectoryToItself() throws Exception {
        String options = ports + " --data-dir kept";
        Shell.Job dev = dev(options);
        String exported = shell.run("exec ./penstock export");
        dev.stop();

        assertThat(exported).contains("disk_share: 70");
        assertThat(shell.run(1, "exec ./penstock dev" + options + " --database-url " + databaseUrl))
                .contains("belongs to an embedded Postgres");
        assertThat(shell.run(1, "exec ./penstock demo" + options)).contains("was not made by penstock demo");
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
        dev(ports);
        sql("create table notes (body text primary key); create table tags (id int primary key)");
        PenstockContainer container = new PenstockContainer("penstock:" + Shell.VERSION)
                .withSource(databaseUrl, "secret", "public.tags", "public.notes");
        container.getEnvMap().forEach(shell::export);
        shell.export("PENSTOCK_NODE__DATA_DIR", directory.resolve("data"));
        shell.export("PENSTOCK_HTTP__BIND", "127.0.0.1:" + secondPort);
        shell.export("PENSTOCK_HTTP__ADVERTISE", "127.0.0.1:" + secondPort);
        shell.export("PENSTOCK_RAFT__BIND", "127.0.0.1:" + (secondPort + 100));
        shell.export("PENSTOCK_SOURCE__SLOT", "second");
        shell.export("PENSTOCK_SOURCE__PUBLICATION", "second");
        String url = "http://127.0.0.1:" + secondPort;

        shell.start("exec ./penstock start --config deploy/single-node.yaml")
                .awaitThat(() -> isOk(url + "/health/ready") && isOk(url + "/health/sources"));
        sql("insert into notes values ('hello')");

        assertThat(shell.run("exec " + FIRST_EVENT + " --url " + url + " --token " + container.getToken()))
                .contains("hello");
    }

    @Test
    void shouldRunTheDemo() throws Exception {
        Shell.Job demo = shell.start("exec ./penstock demo" + ports);

        demo.awaitThat(() -> demo.output().contains("ready in"));

        assertThat(shell.run("exec " + FIRST_EVENT)).contains("insert");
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
