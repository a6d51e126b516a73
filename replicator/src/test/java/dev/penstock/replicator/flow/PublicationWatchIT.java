package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.PublicationFacts.Unpublished;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the running checks know of a publication. Postgres itself decides which writes are refused. */
@Tag("slow")
class PublicationWatchIT extends PostgresTestBase {
    private static SourceStatus refreshed(Replicator replicator) {
        replicator.refreshCoverage().orTimeout(1, TimeUnit.MINUTES).join();
        return replicator.status();
    }

    @Test
    void shouldNotEndALookWithOldColumnsWhileATableWithARowFilterIsLocked() throws SQLException {
        source.needs(15, "row filters");
        source.sql("create table t(id int primary key)", "create table busy(id int primary key)");
        Replicator replicator = source.publish("for table t, busy where (id > 0)");
        assertThat(refreshed(replicator).coverage().columns().get("x.t")).containsExactly("id");
        CompletableFuture<Void> look;
        try (Connection migration = source.connect();
                Statement sql = migration.createStatement()) {
            sql.execute("begin; lock table busy");
            source.sql("alter table t add note text");

            look = replicator.refreshCoverage();

            assertThat(look).failsWithin(Duration.ofSeconds(1)).withThrowableOfType(TimeoutException.class);
        }

        assertThat(look).succeedsWithin(Duration.ofMinutes(1));
        assertThat(replicator.status().coverage().columns().get("x.t")).containsExactly("id", "note");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "14 | create table u(a int, b int) | u | x.u | has no replica identity",
                "14 | create table u(a int primary key deferrable, b int) | u | x.u | has no replica identity",
                "14 | create table u(a int primary key, b int); alter table u replica identity nothing | u | x.u | DEFAULT",
                "14 | create table u(a int, b int) partition by list (a); create table \"u 1\" partition of u default | u | x.u 1 | has no",
                "15 | create table u(a int primary key, b int) | u (b) where (a > 0) | x.u | leaves out a",
                "15 | create table u(a int primary key, b int) | u where (b > 0) | x.u | row filter on b",
                "15 | create table u(a int primary key, b int); alter table u replica identity full | u (a, b) | x.u | does not allow",
                "18 | create table u(a int, b int, g int generated always as (a) stored) | u | x.u | has no replica identity",
                "18 | create table u(a int, b int, g int generated always as (a) stored primary key) | u | x.u | generated columns",
                "18 | create table u(a int primary key, b int, g int generated always as (a) stored); alter table u replica identity full | u | x.u | generated columns"
            })
    void shouldNameATableWhoseWritesAreRefusedWithTheStatementThatHelps(
            int version, String migration, String published, String table, String cause) throws SQLException {
        // given
        source.needs(version, "this publication");
        source.sql("create table t(id int primary key)");
        Replicator replicator = source.publish("for table t with (publish_via_partition_root = true)");
        assertThat(refreshed(replicator).detail().whole()).isEmpty();

        // when
        source.sql(migration, "insert into u(a, b) values (1, 1)", "alter publication penstock add table " + published);

        // then
        assertThatThrownBy(() -> source.sql("delete from u")).hasMessageContaining("cannot delete from table");
        String detail = refreshed(replicator).detail().whole();
        assertThat(detail)
                .startsWith("Postgres refuses the application's UPDATEs and DELETEs of " + table + ",")
                .contains(cause);

        // and: its statement helps
        source.sql(detail.substring(detail.lastIndexOf(": ") + 2), "update u set b = 2", "delete from u");
        assertThat(refreshed(replicator).detail().whole()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "create table u(a int primary key, b int) | u (a, b) where (b > 0) | remove the row filter",
                "create table u(a int, b int); alter table u replica identity full | u (a) | give it a primary key"
            })
    void shouldPrintNoStatementThatRemovesAColumnList(String migration, String published, String advice)
            throws SQLException {
        source.needs(15, "column lists");
        source.sql(migration);

        Replicator replicator = source.publish("for table " + published);

        assertThat(refreshed(replicator).detail().whole())
                .startsWith("Postgres refuses the application's UPDATEs and DELETEs of x.u,")
                .contains(advice)
                .doesNotContain("ALTER");
    }

    @Test
    void shouldNameOnlyTheWritesThatArePublished() throws SQLException {
        source.sql("create table u(a int)");
        Replicator replicator = source.publish("for table u with (publish = 'insert')");
        assertThat(refreshed(replicator).detail().whole()).doesNotContain("refuses");

        source.sql("alter publication penstock set (publish = 'insert, delete')");

        assertThat(refreshed(replicator).detail().whole())
                .startsWith("Postgres refuses the application's DELETEs of x.u");
    }

    @Test
    void shouldKnowWhyARelationHasNoEvents() throws SQLException {
        source.sql(
                "create table t(id int primary key)",
                "create table plain(id int primary key)",
                "create table keyless(id int)",
                "create unlogged table scratch(id int primary key)",
                "create view v as select 1",
                "create table r(id int primary key) partition by list (id)",
                "create table r1 partition of r default");
        Replicator replicator = source.stream("x.t", "x.r");

        assertThat(refreshed(replicator).coverage().publication().unpublished())
                .isEqualTo(Map.of(
                        "x.plain", new Unpublished(Kind.TABLE, ""),
                        "x.keyless", new Unpublished(Kind.TABLE, ""),
                        "x.scratch", new Unpublished(Kind.UNLOGGED, ""),
                        "x.v", new Unpublished(Kind.NO_TABLE, ""),
                        "x.r", new Unpublished(Kind.BY_PARTITIONS, "")));

        source.sql("alter publication penstock set (publish_via_partition_root = true)");
        assertThat(refreshed(replicator).coverage().publication().unpublished())
                .containsEntry("x.r1", new Unpublished(Kind.BY_ROOT, "x.r"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "14 | for table r | x.r2",
                "14 | for table r with (publish_via_partition_root = true) | x.r2",
                "14 | for all tables | x.r2, x.scratch",
                "15 | for tables in schema x | x.r2, x.scratch"
            })
    void shouldKnowTheUnloggedTablesThatAppearLater(int version, String publication, String unlogged)
            throws SQLException {
        source.needs(version, "this publication");
        source.sql(
                "create table r(id int primary key) partition by list (id)",
                "create table r1 partition of r for values in (1)");
        Replicator replicator = source.publish(publication);
        assertThat(refreshed(replicator).coverage().publication().unlogged()).isEmpty();

        source.sql(
                "create unlogged table r2 partition of r default",
                "create table scratch(id int primary key)",
                "alter table scratch set unlogged");

        assertThat(refreshed(replicator).coverage().publication().unlogged())
                .extracting(one -> one.table().text())
                .containsExactly(unlogged.split(", ", -1));
    }

    @Test
    void shouldKnowColumnsKeysAndOldValues() throws SQLException {
        source.sql(
                "create table t(id int, note text, g int generated always as (id) stored, primary key (id) include (note))",
                "create table s(id int primary key, code varchar(8))",
                "create table r(id int primary key, note text) partition by list (id)",
                "create table r1 partition of r default",
                "alter table r1 replica identity full");

        Coverage coverage = refreshed(source.publish("for table t, s, r with (publish_via_partition_root = true)"))
                .coverage();

        assertThat(coverage.columns()).containsEntry("x.t", List.of("id", "note"));
        assertThat(coverage.oldValues()).isEqualTo(Map.of("x.t", List.of("id"), "x.s", List.of("id")));
        assertThat(coverage.publication().tables())
                .hasEntrySatisfying(
                        "x.s", small -> assertThat(small.toastable()).isEmpty())
                .hasEntrySatisfying(
                        "x.t",
                        table -> assertThat(table)
                                .usingRecursiveComparison()
                                .ignoringFields("types")
                                .isEqualTo(new PublicationFacts.Table(
                                        List.of("id"),
                                        List.of(),
                                        List.of("g"),
                                        false,
                                        "",
                                        false,
                                        List.of("note"),
                                        Map.of())));
        assertThat(coverage.refusedWrites()).isEmpty();
    }
}
