package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.postgres.publication.PatternFinder;
import dev.penstock.replicator.postgres.publication.TableFinder;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.testkit.TestCertificate;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers whose catalog does not tell how a connection is encrypted, or what a role may do. */
@Tag("slow")
class HostedServerIT extends PostgresTestBase {

    private Finding finding(Check check, String url, String role) {
        SourceConfig config = source.config().withAccount(url, role, () -> SourceHarness.PASSWORD);
        return Doctor.examineWithoutDryRun(config).findings().stream()
                .filter(finding -> finding.check() == check)
                .findFirst()
                .orElseThrow();
    }

    private String newRole() throws SQLException {
        String role = "of_" + source.database;
        source.sql(
                "create role " + role + " login password '" + SourceHarness.PASSWORD + "'",
                "grant connect, create on database " + source.database + " to " + role);
        return role;
    }

    /** Postgres sets is_superuser at the login, so this session has the rights without the sign, as on a provider's server. */
    private Connection privileged() throws SQLException {
        String role = newRole();
        Connection session = DriverManager.getConnection(source.config().jdbcUrl(), role, SourceHarness.PASSWORD);
        source.sql("alter role " + role + " superuser", "create table t(id int primary key)");
        return session;
    }

    private static WantedTables wanted(Connection session, String pattern) throws SQLException {
        return PatternFinder.wanted(session, List.of(pattern), TableFinder.publication(session, "penstock"));
    }

    @Test
    void shouldSeeTlsThatAProxyEnds(@TempDir Path directory, PostgresAddress postgres) throws Exception {
        try (TlsProxy proxy = new TlsProxy(postgres, TestCertificate.make(directory, "EC"))) {
            String url = "jdbc:postgresql://127.0.0.1:%d/" + source.database + "?channelBinding=disable&sslmode=%s";

            Finding proxied = finding(Check.CONNECTION, url.formatted(proxy.port(), "require"), SourceHarness.ROLE);
            Finding plain = finding(Check.CONNECTION, url.formatted(postgres.port(), "disable"), SourceHarness.ROLE);

            assertThat(proxied.found()).isEqualTo("direct, TLSv1.3");
            assertThat(plain.found()).isEqualTo("direct, not encrypted");
        }
    }

    @Test
    void shouldAskWhatARoleMayPublishWithoutWaitingForTablesOrLeavingAnything() throws SQLException {
        source.needs(15, "FOR TABLES IN SCHEMA");
        try (Connection session = privileged()) {
            source.sql("begin", "lock table t");
            session.setNetworkTimeout(Runnable::run, 30_000);

            assertThat(wanted(session, "*.*").create("p", 17)).endsWith("FOR ALL TABLES");
            assertThat(wanted(session, "x.*").create("p", 17)).endsWith("FOR TABLES IN SCHEMA \"x\"");

            source.sql("commit");
            assertThat(session.getAutoCommit()).isTrue();
            assertThat(source.ask("select count(*) from pg_publication")).isEqualTo("0");
        }
    }

    /** Neon lets a role create a publication of a schema, but not add a schema to one. */
    @Test
    void shouldAskSeparatelyWhetherARoleMayAddASchema() throws SQLException {
        source.needs(15, "FOR TABLES IN SCHEMA");
        try (Connection session = privileged()) {
            source.sql("create publication penstock");
            assertThat(wanted(session, "x.*").schemas()).containsExactly("x");

            source.sql(
                    "create function refuse() returns event_trigger language plpgsql as 'begin raise insufficient_privilege; end'",
                    "create event trigger refuse on ddl_command_start when tag in ('ALTER PUBLICATION') execute function refuse()");

            assertThat(wanted(session, "x.*").schemas()).isEmpty();
        }
    }

    @Test
    void shouldNotTakeTheNameOfARoleForTheRightToReplicate() throws SQLException {
        String role = newRole();
        source.sql("create role rds_replication role " + role);

        Finding found = finding(Check.REPLICATION_PRIVILEGE, source.config().jdbcUrl(), role);

        assertThat(found.status()).isEqualTo(Finding.Status.FAIL);
    }
}
