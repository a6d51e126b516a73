package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.PenstockCommand;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.Backups;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and a Postgres of their own, which a test backs up, loses and restores. */
abstract class OnBackedUpCluster {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    @TempDir
    Path directory;

    TestPostgres postgres;
    InProcessCluster cluster;

    void startCluster(String... settings) throws Exception {
        startCluster(3, TestPostgres.started("log_connections=on"), settings);
    }

    void startCluster(int nodes, TestPostgres source, String... settings) throws Exception {
        postgres = source;
        cluster = InProcessCluster.own(nodes, postgres, new SampleTables(), settings);
        cluster.awaitReady();
    }

    @AfterEach
    void stopCluster() throws Exception {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Starts a new cluster on other ports, and resumes it. */
    void restore(int nodes) throws Exception {
        restorePaused(nodes);
        penstock("cluster", "resume");
    }

    void restorePaused(int nodes) throws Exception {
        cluster.replaceNodes(
                FreePorts.several(nodes),
                config -> penstock("backup", "restore", target(), "--config", config.toString()));
        cluster.awaitReady();
    }

    String target() {
        return directory.resolve("backups").toString();
    }

    PenstockClient client() {
        return cluster.client();
    }

    /** Runs a command that must succeed, and returns all that it has printed. */
    String penstock(String... arguments) {
        return run(true, arguments);
    }

    /** Does the same for a command that must fail. */
    String refused(String... arguments) {
        return run(false, arguments);
    }

    private String run(boolean succeeds, String... arguments) {
        Map<String, String> variables =
                Map.of("PENSTOCK_URL", cluster.urls().get(0).toString(), "PENSTOCK_TOKEN", cluster.token());
        StringWriter printed = new StringWriter();
        PrintWriter output = new PrintWriter(printed, true);
        int exitCode = PenstockCommand.execute(new CliEnvironment(variables, directory), output, output, arguments);
        assertThat(exitCode == 0).as(printed.toString()).isEqualTo(succeeds);
        return printed.toString();
    }

    boolean isCovered() {
        return client().backups().status().sources().stream().anyMatch(Backups.Slot::covered);
    }

    void awaitAlerts(Predicate<String> expected) {
        await().atMost(TIMEOUT).until(() -> client().json("/v1/alerts"), expected);
    }

    String slotPosition() throws SQLException {
        return slot("confirmed_flush_lsn");
    }

    String slot(String column) throws SQLException {
        return postgres.query("select " + column + " from pg_replication_slots where plugin = 'pgoutput'")
                .get(0);
    }
}
