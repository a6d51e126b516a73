package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.CatalogTable.Presence;
import dev.penstock.replicator.postgres.inspection.ColumnFinder;
import dev.penstock.replicator.setup.CatalogTables;
import dev.penstock.replicator.setup.PublishedColumns;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What Prisma Pulse and the generated types are told about the columns of a table. */
class CatalogColumnsIT extends PostgresTestBase {

    @BeforeEach
    void prepare() throws SQLException {
        source.sql(
                "create table t(id int, gone int, note text, made int generated always as (id + 1) stored, primary key (id) include (note))",
                "alter table t drop gone",
                "create publication " + source.config().publication() + " for table t");
    }

    @Test
    void shouldNotCountAnIncludedColumnAsPartOfTheKey() {
        assertThat(CatalogTables.named(source.config(), "x", "t").get(0).columns())
                .extracting(CatalogTable.Column::presence)
                .containsExactly(Presence.ALL_EVENTS, Presence.NOT_IN_DELETES, Presence.GENERATED);
    }

    @Test
    void shouldFindAColumnInDeletesOnlyIfEveryPartitionSendsIt() throws SQLException {
        source.sql(
                "create table p(id int primary key, note text) partition by hash (id)",
                "create table p0 partition of p for values with (modulus 2, remainder 0)",
                "create table p1 partition of p for values with (modulus 2, remainder 1)",
                "alter table p replica identity full",
                "alter table p0 replica identity full",
                "alter publication " + source.config().publication() + " set (publish_via_partition_root = true)",
                "alter publication " + source.config().publication() + " add table p");
        assertThat(CatalogTables.named(source.config(), "x", "p").getFirst().columns())
                .extracting(CatalogTable.Column::presence)
                .containsExactly(Presence.ALL_EVENTS, Presence.NOT_IN_DELETES);

        source.sql("alter table p1 replica identity full");

        assertThat(CatalogTables.named(source.config(), "x", "p").getFirst().columns())
                .extracting(CatalogTable.Column::presence)
                .containsOnly(Presence.ALL_EVENTS);
    }

    @Test
    void shouldListThePublishedColumnsWhileTheTableIsLocked() throws SQLException {
        try (Connection migration = source.connect();
                Statement statement = migration.createStatement()) {
            migration.setAutoCommit(false);
            statement.execute("lock table t");

            assertThat(PublishedColumns.of(source.config()).get("x.t"))
                    .extracting(
                            ColumnFinder.Column::name, ColumnFinder.Column::isKey, ColumnFinder.Column::mayBeUnchanged)
                    .containsExactly(tuple("id", true, false), tuple("note", false, true));
        }
    }
}
