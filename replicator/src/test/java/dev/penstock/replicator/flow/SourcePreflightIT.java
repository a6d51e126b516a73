package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.testkit.TestCertificate;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds each obstacle before the setup, with its remedy. */
@Tag("slow")
class SourcePreflightIT extends PostgresTestBase {

    @BeforeEach
    void prepare() throws SQLException {
        source.sql("create table t(id int primary key)");
    }

    private static void only(List<SetupProblem> problems, String code, String remedy) {
        assertThat(problems).extracting(SetupProblem::code).containsExactly(code);
        assertThat(problems.get(0).detail()).contains(remedy).doesNotContain(SourceHarness.PASSWORD);
    }

    private static SourceConfig with(SourceConfig was, String url, String user, String password) {
        return was.withAccount(url, user, () -> password);
    }

    @Test
    void shouldFindNothingWrong() throws SQLException {
        source.sql("create publication penstock for table t");
        assertThat(SourcePreflight.examine(source.config()).problems()).isEmpty();
        assertThat(source.ask("select count(*) from pg_replication_slots where slot_name = '" + source.slot + "'"))
                .isEqualTo("0");
    }

    @Test
    void shouldNameAnUnreachableServer() {
        SourceConfig config = source.config("x.t");
        only(
                SourcePreflight.examine(with(config, "jdbc:postgresql://localhost:1/shop", config.user(), ""))
                        .problems(),
                "unreachable",
                "check host, port");
        only(
                SourcePreflight.examine(with(config, "jdbc:mysql://x/y", config.user(), ""))
                        .problems(),
                "unreachable",
                "jdbc:postgresql:");
    }

    /** The driver takes a server with read-only transactions for a standby. */
    @Test
    void shouldFindThePrimaryAmongSeveralHosts(TestPostgres postgres) throws SQLException {
        // given
        source.sql(
                "create publication penstock for table t",
                "alter role " + SourceHarness.ROLE + " in database " + source.database
                        + " set default_transaction_read_only = on");
        SourceConfig config = source.config();
        String url = "jdbc:postgresql://localhost:1,localhost:" + postgres.port() + "/" + source.database;
        SourceConfig several = with(config, url, config.user(), SourceHarness.PASSWORD);

        // then
        assertThat(SourcePreflight.examine(several).problems()).isEmpty();
        source.start(several, source.log, 1);
        source.sql("insert into t values (1)");
        source.events(1);
    }

    @Test
    void shouldNameAMissingDatabase(TestPostgres postgres) {
        SourceConfig config = source.config("x.t");
        String url = "jdbc:postgresql://localhost:" + postgres.port() + "/no_such";
        only(
                SourcePreflight.examine(with(config, url, config.user(), SourceHarness.PASSWORD))
                        .problems(),
                "database_missing",
                "create the database");
    }

    @Test
    void shouldNameAMissingRole() {
        SourceConfig config = source.config("x.t");
        only(
                SourcePreflight.examine(with(config, config.jdbcUrl(), "nobody_here", "any"))
                        .problems(),
                "authentication_failed",
                "must exist WITH LOGIN");
    }

    @Test
    void shouldNameAMissingPrivilege() throws SQLException {
        // given
        String plain = "plain_" + source.database;
        source.sql("create publication penstock for table t", "create role " + plain + " login password 'plain'");
        SourceConfig config = source.config();

        // then
        only(
                SourcePreflight.examine(with(config, config.jdbcUrl(), plain, "plain"))
                        .problems(),
                "privilege_missing",
                "GRANT CONNECT ON DATABASE");
        source.sql("grant connect on database " + source.database + " to " + plain);
        only(
                SourcePreflight.examine(with(config, config.jdbcUrl(), plain, "plain"))
                        .problems(),
                "replication_privilege_missing",
                "ALTER ROLE \"" + plain + "\" REPLICATION");
        source.sql("drop owned by " + plain, "drop role " + plain);
    }

    @Test
    void shouldNameWhatThePublicationLacks() throws SQLException {
        only(SourcePreflight.examine(source.config()).problems(), "publication_missing", "name tables with --table");
        only(
                SourcePreflight.examine(source.config("x.t")).problems(),
                "publication_missing",
                "CREATE PUBLICATION \"penstock\" FOR TABLE \"x\".\"t\"");
        source.sql("grant create on database " + source.database + " to " + SourceHarness.ROLE);
        only(SourcePreflight.examine(source.config("x.t")).problems(), "publication_missing", "does not own x.t");
        only(SourcePreflight.examine(source.config("x.none")).problems(), "table_missing", "x.none");
        source.sql("grant usage on schema x to " + SourceHarness.ROLE, "alter table t owner to " + SourceHarness.ROLE);
        assertThat(SourcePreflight.examine(source.config("x.t")).problems()).isEmpty();
    }

    /** Postgres would refuse the application's own updates. */
    @Test
    void shouldNotPublishTablesThatCouldNotBeChangedAnyMore() throws SQLException {
        source.sql(
                "create table keyless(id int)",
                "grant create on database " + source.database + " to " + SourceHarness.ROLE,
                "grant usage on schema x to " + SourceHarness.ROLE,
                "alter table t owner to " + SourceHarness.ROLE,
                "alter table keyless owner to " + SourceHarness.ROLE);
        SourceConfig config = source.config("x.t", "x.keyless");
        only(SourcePreflight.examine(config).problems(), "publication_missing", "own UPDATEs and DELETEs of x.keyless");

        Replicator replicator = source.launch(config, source.log, 1);

        assertThat(SourceHarness.awaitCode(replicator, "publication_missing")
                        .detail()
                        .whole())
                .contains("x.keyless");
        assertThat(source.ask("select count(*) from pg_publication")).isEqualTo("0");
        source.sql("alter table keyless replica identity full");
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
    }

    @Test
    void shouldNameAnotherReaderOfTheSlot() throws SQLException {
        // given
        source.stream("x.t");
        SourceConfig config = source.config();
        SourceConfig other = config.withNode("another-cluster", "n1");

        // then
        assertThat(SourcePreflight.examine(config).problems()).isEmpty();
        only(SourcePreflight.examine(other).problems(), "slot_in_use", "read by another consumer");
    }

    @Test
    void shouldTrustOnlyTheServerThatItsCertificateNames(@TempDir Path directory, TestPostgres postgres)
            throws SQLException, IOException, GeneralSecurityException {
        // given: a server with a certificate for "localhost", the certificate of its issuer, and one of another issuer
        Path certificate = postgres.certificate();
        Path foreign = Files.writeString(directory.resolve("foreign.crt"), TestCertificate.ofAnAuthority());
        source.sql("create publication penstock for table t");
        SourceConfig config = source.config();
        String query = ":" + postgres.port() + "/" + source.database + "?sslmode=verify-full&sslrootcert=";
        String right = "jdbc:postgresql://localhost" + query + certificate;

        // then
        try (TestPostgres plain = TestPostgres.started("ssl=off")) {
            String url = right.replace(":" + postgres.port(), ":" + plain.port());
            only(SourcePreflight.examine(with(config, url, config.user(), "")).problems(), "tls_failed", "ssl = on");
        }
        assertThat(SourcePreflight.examine(with(config, right, config.user(), SourceHarness.PASSWORD))
                        .problems())
                .isEmpty();
        Replicator replicator = source.start(with(config, right, config.user(), SourceHarness.PASSWORD), source.log, 1);
        source.sql("insert into t values (1)");
        source.events(1);
        assertThat(source.ask("select bool_and(ssl) and count(*) > 1 from pg_stat_ssl join pg_stat_activity using (pid)"
                        + " where datname = current_database() and usename = '" + SourceHarness.ROLE + "'"))
                .isEqualTo("t");
        replicator.close();
        only(
                SourcePreflight.examine(
                                with(config, "jdbc:postgresql://127.0.0.1" + query + certificate, config.user(), ""))
                        .problems(),
                "tls_failed",
                "127.0.0.1 could not be verified");
        only(
                SourcePreflight.examine(
                                with(config, "jdbc:postgresql://localhost" + query + foreign, config.user(), ""))
                        .problems(),
                "tls_failed",
                "sslrootcert has to name a file with the root");
        only(
                SourcePreflight.examine(with(config, right + ".none", config.user(), ""))
                        .problems(),
                "tls_failed",
                "Could not open SSL root certificate file");
    }

    @Test
    void shouldNameAWrongPassword() throws SQLException, IOException {
        // given: the embedded server trusts local connections, but not to this database
        Path rules = Path.of(source.ask("show hba_file"));
        String before = Files.readString(rules);
        try {
            Files.writeString(
                    rules, "host " + source.database + " " + SourceHarness.ROLE + " all scram-sha-256\n" + before);
            source.ask("select pg_reload_conf()");
            SourceConfig config = source.config("x.t");

            // then
            await().untilAsserted(() -> only(
                    SourcePreflight.examine(with(config, config.jdbcUrl(), config.user(), "wr0ng-secret"))
                            .problems(),
                    "authentication_failed",
                    "correct the password in the configuration"));
            assertThat(SourcePreflight.examine(with(config, config.jdbcUrl(), config.user(), "wr0ng-secret"))
                            .problems()
                            .get(0)
                            .detail())
                    .doesNotContain("wr0ng-secret");
            only(
                    SourcePreflight.examine(with(config, config.jdbcUrl(), config.user(), ""))
                            .problems(),
                    "authentication_failed",
                    "none is configured");
            assertThat(SourcePreflight.examine(config).problems())
                    .extracting(SetupProblem::code)
                    .containsExactly("publication_missing");
        } finally {
            Files.writeString(rules, before);
            source.ask("select pg_reload_conf()");
        }
    }
}
