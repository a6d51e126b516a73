package dev.penstock.replicator.postgres.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.flow.SharedPostgres;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.TestPostgres;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Result for one table, compared with the server's own view of all tables. */
@ExtendWith(SharedPostgres.class)
class PublishedTablesIT {

    private static final String VIEW =
            "select coalesce(cast(attnames as text), '{}'), coalesce(rowfilter, '') from pg_publication_tables"
                    + " where pubname = ? and schemaname = ? and tablename = ?";

    private static final List<String> PUBLICATIONS = List.of(
            "for all tables",
            "for all tables with (publish_via_partition_root)",
            "for all tables with (publish_generated_columns = stored)",
            "for tables in schema pa",
            "for tables in schema pa with (publish_via_partition_root)",
            "for tables in schema pb with (publish_via_partition_root)",
            "for tables in schema pb, table pa.plain where (id > 5)",
            "for tables in schema pa, table pa.plain where (id > 5)",
            "for table pa.plain (id, made), pa.root",
            "for table pa.plain where (id > 5 and note <> 'x'), pa.root with (publish_via_partition_root)",
            "for table pa.root where (id > 5), pb.leaf where (id < 3) with (publish_via_partition_root)",
            "for table pb.leaf (id)",
            "for table pb.branch",
            "for table pb.branch with (publish_via_partition_root)",
            "for table pa.parent, pa.empty",
            "for table only pa.parent");

    private static final List<String> PUBLICATIONS_19 = List.of(
            "for all tables except (table pa.plain, pa.root)",
            "for all tables except (table pa.plain, pa.root) with (publish_via_partition_root)");

    private static final String[] TABLES = {
        "create schema pa",
        "create schema pb",
        "create table pa.plain(id int primary key, gone int, note text, made int generated always as (id + 1) stored,"
                + " seen int generated always as (id + 2) virtual)",
        "alter table pa.plain drop column gone",
        "create table pa.empty()",
        "create unlogged table pa.unlogged(id int)",
        "create view pa.view as select 1",
        "create table pa.parent(id int)",
        "create table pa.child() inherits (pa.parent)",
        "create table pa.root(id int primary key, v text) partition by range (id)",
        "create table pb.leaf partition of pa.root for values from (0) to (10)",
        "create table pb.branch partition of pa.root for values from (10) to (20) partition by range (id)",
        "create table pa.twig partition of pb.branch for values from (10) to (15)"
    };

    @Test
    void shouldSayOfEachTableWhatTheServerSays(TestPostgres postgres) throws SQLException {
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("set jit = off; set plan_cache_mode = force_generic_plan");
            for (String sql : TABLES) {
                statement.execute(sql);
            }
            List<String> publications = new ArrayList<>(PUBLICATIONS);
            if (connection.getMetaData().getDatabaseMajorVersion() >= 19) {
                publications.addAll(PUBLICATIONS_19);
            }
            for (int i = 0; i < publications.size(); i++) {
                statement.execute("create publication \"p" + i + "\" " + publications.get(i));
            }
            TreeSet<String> tables = new TreeSet<>(List.of("pg_catalog.pg_class", "information_schema.sql_parts"));
            try (ResultSet row = statement.executeQuery("select schemaname || '.' || tablename from pg_tables"
                    + " where schemaname in ('pa', 'pb') union select 'pa.view'")) {
                while (row.next()) {
                    tables.add(row.getString(1));
                }
            }
            assertThat(tables).hasSize(12);

            int published = 0;
            for (int i = 0; i < publications.size(); i++) {
                for (String table : tables) {
                    String expected = respond(connection, VIEW, "p" + i, table);
                    assertThat(described(new PgTableShapes(connection, "p" + i), TableName.parse(table)))
                            .as(table + " " + publications.get(i))
                            .isEqualTo(expected);
                    published += expected.isEmpty() ? 0 : 1;
                }
            }
            assertThat(published).isGreaterThan(40);
            connection.rollback();
        }
    }

    /** The doctor must find the tables whose updates Postgres refuses once they are published. */
    @Test
    void shouldFindWhatMakesTheServerRefuseUpdates(TestPostgres postgres) throws SQLException {
        try (Connection connection = postgres.connect();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("create schema pc");
            statement.execute("set local search_path to pc");
            for (String sql : List.of(
                    "create table good(id int primary key, v int)",
                    "create table whole(v int)",
                    "create table keyless(v int)",
                    "create table late(v int primary key deferrable)",
                    "create table made(id int primary key, v int, m int generated always as (v + 1) stored)",
                    "create table seen(id int primary key, v int, m int generated always as (v + 1) virtual)",
                    "create table listed(id int primary key, v int)",
                    "create table wholly(id int primary key, v int)",
                    "create table filtered(id int primary key, v int)",
                    "alter table whole replica identity full",
                    "alter table made replica identity full",
                    "alter table seen replica identity full",
                    "alter table wholly replica identity full")) {
                statement.execute(sql);
            }
            List<String> wanted = List.of("pc.good", "pc.whole", "pc.keyless", "pc.late", "pc.made", "pc.seen");
            // The publication that Penstock creates sends stored generated columns.
            assertThat(refused(connection, wanted)).containsExactly("pc.keyless", "pc.late", "pc.seen");

            statement.execute("create publication pc for table good, whole, keyless, late, made, seen, listed (v),"
                    + " wholly (id), filtered where (v > 5)");
            List<String> refused = new ArrayList<>();
            for (Table table : TableFinder.tables(connection, "pc", wanted)) {
                Savepoint before = connection.setSavepoint();
                try {
                    statement.execute("update " + table.name() + " set v = 1");
                } catch (SQLException e) {
                    refused.add(table.name());
                }
                connection.rollback(before);
            }
            assertThat(refused).hasSize(7);
            assertThat(refused(connection, wanted)).isEqualTo(refused);
            connection.rollback();
        }
    }

    private static List<String> refused(Connection connection, List<String> wanted) throws SQLException {
        return TableFinder.tables(connection, "pc", wanted).stream()
                .filter(table -> !table.mayBePublished())
                .map(Table::name)
                .toList();
    }

    private static String described(PgTableShapes shapes, TableName name) throws SQLException {
        TableShape table = shapes.named(name).table(name).orElseThrow();
        assertThat(shapes.published(Set.of())
                        .table(name)
                        .filter(TableShape::published)
                        .isPresent())
                .isEqualTo(table.published());
        return table.published()
                ? "{" + String.join(",", table.publishedColumns()) + "} " + shapes.rowFilter(table)
                : "";
    }

    private static String respond(Connection connection, String sql, String publication, String table)
            throws SQLException {
        int dot = table.indexOf('.');
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, publication);
            statement.setString(2, table.substring(0, dot));
            statement.setString(3, table.substring(dot + 1));
            StringBuilder response = new StringBuilder();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    response.append(row.getString(1)).append(' ').append(row.getString(2));
                }
            }
            return response.toString();
        }
    }
}
