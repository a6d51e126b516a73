package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sources whose tables are given as patterns. */
@Tag("slow")
class PatternsIT extends PostgresTestBase {

    @BeforeEach
    void prepare() throws SQLException {
        source.sql(
                "grant create on database " + source.database + " to " + SourceHarness.ROLE,
                "alter schema x owner to " + SourceHarness.ROLE,
                "set role " + SourceHarness.ROLE,
                "create table a_1(id int primary key, v int)",
                "create table ab1(id int primary key)",
                "create table parts(id int primary key) partition by list (id)",
                "create table part partition of parts for values in (1)",
                "create table no_parts(id int primary key) partition by list (id)",
                "create unlogged table scratch(n int)",
                "create view seen as select 1",
                "create schema \"My.%\"",
                "create table \"My.%\".\"a*\"\"; --\"(id int primary key)",
                "create schema empty");
    }

    private SourceConfig asSuperuser(String... tables) {
        SourceConfig config = source.config(tables);
        return config.withAccount(config.jdbcUrl(), "postgres", () -> "");
    }

    private static List<Finding> publication(SourceConfig config) {
        return Doctor.examineWithoutDryRun(config).findings().stream()
                .filter(finding -> finding.check() == Check.PUBLICATION)
                .toList();
    }

    private static List<String> sql(SourceConfig config) {
        return publication(config).stream()
                .flatMap(finding -> finding.fix().sql().stream())
                .toList();
    }

    private static List<String> uncovered(Replicator replicator) {
        await().until(() -> replicator.status().coverage().known());
        replicator.refreshCoverage().join();
        return replicator.status().coverage().uncovered();
    }

    @Test
    void shouldPublishThePresentTablesAndNameLaterOnes() throws SQLException {
        SourceConfig config = source.config("x.*", "My.%.*");
        Replicator replicator = source.start(config, source.log, 1);
        assertThat(uncovered(replicator)).isEmpty();
        assertThat(replicator.status().coverage().tables())
                .containsExactlyInAnyOrder("\"My.%\".a*\"; --", "x.a_1", "x.ab1", "x.part");

        source.sql(
                "create table later(id int primary key)",
                "create table later_part partition of parts default",
                "create table empty.other(id int primary key)");

        assertThat(uncovered(replicator)).containsExactly("x.later");
        assertThat(sql(config)).containsExactly("ALTER PUBLICATION \"penstock\" ADD TABLE \"x\".\"later\"");
    }

    @Test
    void shouldPublishWholeSchemasAsASuperuser() throws SQLException {
        source.needs(15, "FOR TABLES IN SCHEMA");
        SourceConfig config = asSuperuser("empty.*", "\"My.%\".*", "x.a_*");
        assertThat(sql(config))
                .containsExactly(
                        "CREATE PUBLICATION \"penstock\" FOR TABLE \"x\".\"a_1\", TABLES IN SCHEMA \"My.%\", \"empty\""
                                + source.publicationOptions());
        Replicator replicator = source.start(config, source.log, 1);

        source.sql("create table empty.later(id int primary key)", "insert into empty.later values (1)");

        assertThat(source.lines(1)).containsExactly("insert empty.later key={\"id\":1} {\"id\":1}");
        assertThat(uncovered(replicator)).isEmpty();
        assertThat(publication(config)).extracting(Finding::status).containsExactly(Finding.Status.OK);
    }

    @Test
    void shouldPublishAllTablesOnlyAsASuperuser() throws SQLException {
        assertThat(sql(asSuperuser("*.*")))
                .containsExactly("CREATE PUBLICATION \"penstock\" FOR ALL TABLES" + source.publicationOptions());
        assertThat(sql(source.config("*.*"))).singleElement().asString().contains("FOR TABLE ", "\"x\".\"parts\"");
    }

    @Test
    void shouldNotLiftARowFilterByAddingItsSchema() throws SQLException {
        source.needs(15, "row filters");
        source.sql("create publication penstock for table a_1 where (id > 5), parts, no_parts");

        assertThat(sql(asSuperuser("x.*"))).containsExactly("ALTER PUBLICATION \"penstock\" ADD TABLE \"x\".\"ab1\"");
    }

    @Test
    void shouldTakeAQuotedStarForAName() {
        assertThat(SourcePreflight.examine(source.config("x.\"a*\"")).problems())
                .extracting(SetupProblem::code)
                .containsExactly("table_missing");
    }

    @Test
    void shouldRefuseAPatternThatSelectsNothingOrBreaksWrites() throws SQLException {
        source.sql("create table keyless(n int)");

        for (SourceConfig config : List.of(source.config("empty.*"), asSuperuser("y.*"), asSuperuser("x.z*"))) {
            assertThat(SourcePreflight.examine(config).problems().toString())
                    .contains("no such table: " + config.tables().get(0));
        }
        assertThat(SourcePreflight.examine(asSuperuser("x.*")).problems().toString())
                .contains("DELETEs of x.keyless");
        SourceHarness.awaitCode(source.launch(asSuperuser("x.*"), source.log, 1), "publication_missing");
        assertThat(source.ask("select count(*) from pg_publication")).isEqualTo("0");
    }
}
