package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.CatalogTable.Column;
import dev.penstock.replicator.feed.CatalogTable.Kind;
import dev.penstock.replicator.feed.CatalogTable.Presence;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.publication.Locales;
import dev.penstock.storage.model.Collation;
import dev.penstock.storage.model.ColumnType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Reads the tables of one name, with the types of their columns, from the catalog. Stateless. */
public final class CatalogTableFinder {

    /** A database with a schema for each tenant may have thousands; a few are enough to see that a name is ambiguous. */
    private static final int MOST_TABLES = 8;

    private static final String TABLES = """
            select cast(c.oid as bigint) from pg_class c join pg_namespace n on n.oid = c.relnamespace
            where c.relname = ? and ? in ('', cast(n.nspname as text)) and c.relkind in ('r', 'p', 'v', 'm', 'f')
              and c.relpersistence <> 't' and n.nspname not in ('pg_catalog', 'information_schema')
            """;

    private static final String COLUMNS = "select a.attnum, " + Locales.COLLATION + """
            , pg_catalog.scale(cast(cast(0 as money) as numeric))
            from pg_catalog.pg_class c
            join pg_catalog.pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped
            """ + Locales.JOINS
            + "where c.oid = cast(? as oid) and a.attnum <= ? order by a.attnum";

    private CatalogTableFinder() {}

    /**
     * Returns at most eight tables: first the one in the schema public, then the published ones. Blocks.
     *
     * @param schema empty = any
     */
    public static List<CatalogTable> find(PgSettings settings, String schema, String table) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings)) {
            PgTableShapes shapes = new PgTableShapes(admin, settings);
            CatalogView named = shapes.describe(
                    Set.copyOf(Queries.list(admin, TABLES, row -> (int) row.getLong(1), table, schema)), List.of());
            CatalogView view = shapes.withPartitions(named);
            List<TableShape> first = named.tables().values().stream()
                    .sorted(Comparator.comparing(
                                    (TableShape one) -> !one.name().schema().equals("public"))
                            .thenComparing(one -> !one.published())
                            .thenComparing(TableShape.BY_NAME))
                    .limit(MOST_TABLES)
                    .toList();
            List<CatalogTable> tables = new ArrayList<>();
            for (TableShape one : first) {
                tables.add(new CatalogTable(
                        one.name(),
                        Kind.of(one),
                        one.published(),
                        Queries.list(
                                admin,
                                COLUMNS,
                                row -> column(view, one, row),
                                Integer.toUnsignedLong(one.oid()),
                                one.attributes().size())));
            }
            return tables;
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the columns of a table");
        }
    }

    private static Column column(CatalogView view, TableShape table, ResultSet row) throws SQLException {
        TableShape.Attribute attribute = table.attributes().get(row.getInt(1) - 1);
        ColumnType type = view.typeOrText(attribute);
        return new Column(
                attribute.name(),
                type.name(),
                type.array(),
                type.labels(),
                presence(view.leaves(table), attribute),
                Collation.valueOf(row.getString(2)),
                row.getInt(3));
    }

    /** Deletes of a partitioned table have what the replica identity of the partition has. */
    private static Presence presence(List<TableShape> leaves, TableShape.Attribute attribute) {
        return switch (attribute.presence()) {
            case PUBLISHED ->
                leaves.stream().allMatch(leaf -> leaf.identityColumns().contains(attribute.name()))
                        ? Presence.ALL_EVENTS
                        : Presence.NOT_IN_DELETES;
            case GENERATED -> Presence.GENERATED;
            case NOT_LISTED, EXCLUDED, DROPPED -> Presence.NOT_LISTED;
        };
    }
}
