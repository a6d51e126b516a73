package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Behind a pooler Penstock gets a session of the application, and must not change it. */
class PoolerIT extends PostgresTestBase {

    private static final String SETTINGS =
            "select name || ' = ' || setting from pg_settings where source = 'session' order by 1";

    private TransactionPooler pooler;

    @BeforeEach
    void openPooler(PostgresAddress postgres) throws IOException {
        pooler = new TransactionPooler(postgres, source.database);
    }

    @AfterEach
    void closePooler() throws IOException {
        pooler.close();
    }

    private String url() {
        return "jdbc:postgresql://localhost:" + pooler.port() + "/" + source.database + "?sslmode=disable";
    }

    private SourceConfig config() {
        SourceConfig direct = source.config("x.t");
        return direct.withAccount(url(), direct.user(), direct.password());
    }

    /** Settings as an application sees them whose driver changes none. */
    private List<String> settings() throws SQLException {
        List<String> settings = new ArrayList<>();
        try (Connection application =
                        DriverManager.getConnection(url() + "&assumeMinServerVersion=14", "postgres", "");
                Statement statement = application.createStatement();
                ResultSet row = statement.executeQuery(SETTINGS)) {
            while (row.next()) {
                settings.add(row.getString(1));
            }
        }
        return settings;
    }

    @Test
    void shouldLeaveTheApplicationsSessionsAsTheyWere() throws SQLException {
        // given
        List<String> before = settings();
        pooler.statements().clear();

        // when
        Report report = Doctor.examine(config());
        List<SetupProblem> problems = SourcePreflight.examine(config()).problems();
        Replicator replicator = source.launch(config(), source.log, 1);
        String detail = SourceHarness.awaitCode(replicator, "pooler").detail().whole();
        replicator.close();

        // then
        assertThat(pooler.statements())
                .isNotEmpty()
                .allSatisfy(sql -> assertThat(sql).matches("(?s)(show transaction_read_only|select coalesce.*)"));
        assertThat(settings()).isEqualTo(before);
        Finding finding = report.findings().get(0);
        assertThat(finding.check()).isEqualTo(Check.CONNECTION);
        assertThat(finding.status()).isEqualTo(Finding.Status.FAIL);
        assertThat(finding.found()).isEqualTo("a pooler answers");
        assertThat(report.unreachable()).isFalse();
        assertThat(problems).extracting(SetupProblem::code).containsExactly("pooler");
        assertThat(detail).contains("direct host and port");
    }
}
