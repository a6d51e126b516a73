package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.storage.model.Action;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Steps of docs/get-started/postgres.md#upgrade-to-another-major-version, from the oldest server to the newest; copies the rows as
 * a dump would.
 */
@Tag("slow")
class MajorUpgradeIT extends PostgresTestBase {

    /** Servers of other versions, unpacked by the build. */
    private static final Path SERVERS = Path.of("target/postgres");

    private static Optional<Path> oldServer() throws IOException {
        if (!Files.isDirectory(SERVERS)) {
            return Optional.empty();
        }
        try (var jars = Files.list(SERVERS)) {
            return jars.filter(jar -> jar.toString().contains("-14.")).findFirst();
        }
    }

    private static InputStream binaries(Path jar) {
        try {
            ZipInputStream zip = new ZipInputStream(Files.newInputStream(jar));
            ZipEntry entry = zip.getNextEntry();
            while (entry != null && !entry.getName().endsWith(".txz")) {
                entry = zip.getNextEntry();
            }
            return zip;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Finding drained(SourceConfig config) {
        List<Finding> findings = Doctor.examineDrained(config).findings();
        Finding last = findings.get(findings.size() - 1);
        assertThat(last.check()).isEqualTo(Check.DRAINED);
        return last;
    }

    @Test
    void shouldGoOnWithoutLossOnTheNewServer() throws Exception {
        Optional<Path> jar = oldServer();
        assumeTrue(jar.isPresent(), "the older server is there from the phase pre-integration-test on");
        try (TestPostgres server = new TestPostgres((system, machine) -> binaries(jar.get())).start();
                SourceHarness old = new SourceHarness(server)) {
            assertThat(old.ask("show server_version")).startsWith("14.");
            old.sql("create table t(id int primary key, v text)");
            Replicator replicator = old.stream("x.t");
            old.sql("insert into t select n, 'old' from generate_series(1, 100) n");
            old.events(100);
            assertThat(drained(old.config()).found()).contains("is being read by another process");

            // when: paused too early, then in time
            replicator.close();
            old.awaitInactive();
            old.sql("insert into t values (101, 'late')");
            assertThat(drained(old.config()).status()).isEqualTo(Finding.Status.FAIL);
            replicator = old.start(old.config(), old.log, 2);
            old.events(101);
            awaitConfirmed(old, old.ask("select pg_current_wal_lsn()"));
            replicator.close();
            old.awaitInactive();

            // then
            assertThat(drained(old.config()).found())
                    .isEqualTo("all that was committed has been read from slot '" + old.slot + "'");

            // when
            String database = old.database;
            try (Connection admin = source.connect("postgres");
                    Statement statement = admin.createStatement()) {
                statement.execute("create database " + database);
            }
            try {
                goOn(old);
            } finally {
                try (Connection admin = source.connect("postgres");
                        Statement statement = admin.createStatement()) {
                    SharedPostgres.dropDatabase(database, statement);
                }
            }
        }
    }

    private void goOn(SourceHarness old) throws Exception {
        try (Connection connection = source.connect(old.database);
                Statement statement = connection.createStatement()) {
            statement.execute("create schema x create table t(id int primary key, v text)");
            statement.execute("insert into x.t select n, 'old' from generate_series(1, 101) n");
            statement.execute("create publication penstock for table x.t");
            SourceConfig before = old.config();
            SourceConfig config = before.withAccount(
                    source.config().jdbcUrl().replaceFirst("/[^/]*$", "/" + old.database),
                    before.user(),
                    before.password());
            try (Replicator replicator = source.launch(config, old.log, 3)) {
                SourceHarness.awaitCode(replicator, "system_changed");
                replicator.acceptGap().get(30, TimeUnit.SECONDS);
                SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
                statement.execute("insert into x.t values (102, 'new')");
                await().until(() -> inserted(old).size() >= 102);
            }

            // then: each row once, and one gap without missing changes
            assertThat(inserted(old)).hasSize(102).doesNotHaveDuplicates();
            assertThat(old.log.events())
                    .filteredOn(event -> event.action() == Action.GAP)
                    .hasSize(1);
        }
    }

    private static List<String> inserted(SourceHarness old) {
        return old.log.events().stream()
                .filter(event -> event.action() == Action.INSERT)
                .map(event -> new String(event.key(), StandardCharsets.UTF_8))
                .toList();
    }

    private static void awaitConfirmed(SourceHarness old, String lsn) {
        await().until(() -> old.ask("select confirmed_flush_lsn >= '" + lsn + "' from pg_replication_slots"
                        + " where slot_name = '" + old.slot + "'")
                .equals("t"));
    }
}
