package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.sources.warnings.FilterWarnings;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.publication.PgPublication;
import dev.penstock.replicator.setup.CatalogTables;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No statement that a refusal, the doctor or an alert prints may stop the application. Each one is run, and Postgres itself then says
 * whether it accepts an insert, an update and a delete.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class PrintedSqlIT {

    private static final String KEYED = "create table t(id int primary key, v int, secret text)";
    private static final String FULL = "; alter table t replica identity full";
    private static final String STORED = "; alter table t add g int generated always as (v) stored";
    private static final String VIRTUAL = "; alter table t add g int generated always as (v) virtual";
    private static final String PARTITIONS =
            " partition by list (id); create table branch partition of t default partition by list (id);"
                    + " create table leaf(secret text, v int, id int not null); alter table branch attach partition leaf default";

    private static final List<String> TABLES = List.of(
            KEYED,
            KEYED + FULL,
            KEYED + STORED,
            KEYED + STORED + FULL,
            KEYED + VIRTUAL,
            KEYED + VIRTUAL + FULL,
            KEYED + "; alter table t replica identity nothing",
            KEYED + "; create table heir() inherits (t)",
            KEYED + PARTITIONS,
            KEYED + PARTITIONS + FULL,
            KEYED + PARTITIONS + "; alter table leaf replica identity full",
            "create table t(id int not null, v int, secret text)" + PARTITIONS,
            "create table t(id int, v int, secret text)",
            "create table t(id int, v int, secret text)" + STORED,
            "create table t(id int, v int, secret text)" + VIRTUAL,
            "create unlogged table t(id int, v int, secret text)",
            "create table t(id int primary key deferrable, v int, secret text)",
            "create table t(id int, v int, secret text, g int generated always as (id) stored primary key)",
            "create table t(id int not null unique, v int, secret text); alter table t replica identity using index t_id_key");

    private static final String OWN = "create publication penstock for ";
    private static final String AS_ROOT = " with (publish_via_partition_root, publish_generated_columns = stored)";

    private static final List<String> PUBLICATIONS = List.of(
            "select",
            "create publication penstock",
            OWN + "all tables",
            OWN + "table t" + AS_ROOT,
            OWN + "table t with (publish = 'insert')",
            OWN + "table t (id, v)" + AS_ROOT,
            OWN + "table t (v) where (id > 0)" + AS_ROOT,
            OWN + "table t where (v > 0)" + AS_ROOT,
            OWN + "tables in schema public, table t where (v > 0)" + AS_ROOT,
            OWN + "table t" + AS_ROOT + "; create publication theirs for table t (id, v)" + AS_ROOT,
            OWN + "table t" + AS_ROOT + "; create publication theirs for tables in schema public");

    /** A statement in a message stands in backticks, or at its end. */
    private static final Pattern IN_TEXT =
            Pattern.compile("((?:BEGIN; )?(?:ALTER|CREATE) (?:TABLE|PUBLICATION) [^`]*)");

    private TestPostgres postgres;
    private Connection connection;
    private SourceConfig source;

    @BeforeAll
    void start() throws IOException, SQLException {
        postgres = TestPostgres.started();
        connection = postgres.connect();
        CaptureFilter capture =
                new CaptureFilter(List.of(), SourceDefinition.ofOldValues(List.of("public.t")), StreamTables.EMPTY);
        source = new SourceConfig(
                        "main",
                        postgres.jdbcUrl(),
                        "postgres",
                        () -> "",
                        "slot",
                        "penstock",
                        List.of("public.t"),
                        "c",
                        "n1",
                        SourceConfig.Limits.defaults(),
                        false,
                        SettingValues.NONE)
                .withCapture(() -> capture);
    }

    @AfterAll
    void stop() throws IOException, SQLException {
        connection.close();
        postgres.close();
    }

    static List<String> tables() {
        return TABLES;
    }

    @ParameterizedTest
    @MethodSource("tables")
    void shouldLetTheApplicationWriteAfterEachPrintedStatement(String table) throws Exception {
        assumeThat(connection.getMetaData().getDatabaseMajorVersion())
                .as("virtual columns")
                .isGreaterThanOrEqualTo(18);
        int statements = 0;
        for (String publications : PUBLICATIONS) {
            if (!create(table, publications)) {
                continue;
            }
            String which = table + "; " + publications;
            boolean wasWritable = isWritableAfter("select");
            SourceSession.Coverage coverage =
                    new PgPublication(Replicator.settings(source, 0), connection).coverage(Set.of(), List.of());
            List<Finding> alerts = alerts(coverage.publication());
            List<Finding> critical = alerts.stream()
                    .filter(alert -> alert.code() == AlertCode.WRITES_REJECTED)
                    .toList();

            assertThat(critical).as(which).hasSize(wasWritable ? 0 : 1);
            if (!wasWritable
                    && coverage.publication().identities().rejected().stream()
                            .noneMatch(one -> one.cure().isEmpty())) {
                String wayBack = inText(critical.getFirst().fix()).findFirst().orElseThrow();
                assertThat(isWritableAfter(wayBack)).as(which + "; " + wayBack).isTrue();
            }
            for (String sql : printed(coverage, alerts)) {
                statements++;
                // The statement must run in any case, and it must not be the one that stops the writes.
                assertThat(isWritableAfter(sql) || !wasWritable)
                        .as(which + "; " + sql)
                        .isTrue();
            }
        }
        assertThat(statements).isPositive();
    }

    @Test
    void shouldSeeNoObstacleInAColumnThatTheSourceDrops() throws Exception {
        create(KEYED, OWN + "table t");
        SourceDefinition definition =
                SourceDefinition.ofExcluded(List.of(new ExcludedColumn(TableName.parse("public.t"), "secret", 0, 0)));
        SourceConfig excluding = source.withCapture(() -> new CaptureFilter(List.of(), definition, StreamTables.EMPTY));

        SourceSession.Coverage coverage =
                new PgPublication(Replicator.settings(excluding, 0), connection).coverage(Set.of(), List.of());

        assertThat(coverage.columns()).containsEntry("public.t", List.of("id", "v"));
        String sql =
                CatalogTables.fullIdentity(excluding, List.of("public.t")).all().sql();
        assertThat(sql).endsWith("REPLICA IDENTITY FULL");
        assertThat(coverage.publication().identities().toFull())
                .containsEntry("public.t", new IdentityAdvice(List.of(sql), List.of(), false));
        assertThat(isWritableAfter(sql)).isTrue();
    }

    /** Returns false for what Postgres does not allow, such as a publication that names an unlogged table. */
    private boolean create(String table, String publications) throws SQLException {
        Queries.script(
                connection, "drop publication if exists penstock, theirs; drop table if exists t cascade; " + table);
        try {
            Queries.script(connection, publications);
            return true;
        } catch (SQLException refused) {
            assertThat(refused.getMessage()).contains("cannot add relation");
            return false;
        }
    }

    private static List<Finding> alerts(PublicationFacts facts) {
        StateSurvey state = StateSurvey.EMPTY.withPublications(Map.of("main", facts));
        return Stream.concat(IdentityRules.evaluate(state).stream(), UnloggedRules.evaluate(state).stream())
                .toList();
    }

    private Set<String> printed(SourceSession.Coverage coverage, List<Finding> alerts) {
        Published published = new Published(
                true,
                coverage.columns(),
                coverage.oldValues(),
                coverage.children(),
                coverage.publication(),
                List.of(),
                false);
        Stream<Warning> refusals = Stream.of(
                        new EventFilter(List.of("public.t"), List.of(), "record.v > 1"),
                        new EventFilter(
                                List.of(), List.of("update", "delete"), "has(changes.v) or record.secret == 'a'"))
                .flatMap(filter -> FilterWarnings.of(
                        new GroupConfig.Builder().filter(filter).build(),
                        GroupFilter.compile(filter),
                        new Transform(ColumnRules.NONE, Format.ROW, false),
                        Map.of(),
                        published)
                        .stream());
        IdentityAdvice command =
                CatalogTables.fullIdentity(source, List.of("public.t")).all();
        return Stream.of(
                        refusals.flatMap(warning -> inText(warning.text())),
                        alerts.stream().flatMap(alert -> inText(alert.fix())),
                        coverage.refusedWrites().stream().flatMap(PrintedSqlIT::inText),
                        Doctor.examineWithoutDryRun(source).findings().stream()
                                .filter(finding ->
                                        finding.check() == Check.TABLES || finding.check() == Check.PUBLICATION)
                                .flatMap(finding -> Stream.concat(
                                        Stream.of(
                                                String.join("; ", finding.fix().sql())),
                                        inText(finding.fix().text()))),
                        command.obstacles().stream().flatMap(PrintedSqlIT::inText),
                        Stream.of(
                                command.sql(),
                                CatalogTables.defaultIdentity(source, List.of("public.t"), List.of())
                                        .all()
                                        .sql()))
                .flatMap(some -> some)
                .filter(sql -> !sql.isEmpty())
                .collect(Collectors.toSet());
    }

    private static Stream<String> inText(String text) {
        return IN_TEXT.matcher(text).results().map(MatchResult::group);
    }

    private boolean isWritableAfter(String sql) throws SQLException {
        try {
            Queries.script(connection, "begin; " + sql.replace("BEGIN; ", "").replace("; COMMIT", ""));
            try {
                Queries.script(connection, "insert into t(id, v) values (1, 1); update t set v = 2; delete from t");
                return true;
            } catch (SQLException refused) {
                assertThat(refused.getMessage()).contains("cannot update table");
                return false;
            }
        } finally {
            Queries.script(connection, "rollback");
        }
    }
}
