package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the unlogged tables and partitions that a source seems to cover, although Postgres sends none of their changes. Stateless. */
public final class UnloggedTables {

    /** A partitioned table has no rows, so it does not matter whether it is unlogged itself. The query locks no table. */
    private static final String ALL = """
            select n.nspname, c.relname, above.schemas, above.tables
            from pg_class c join pg_namespace n on n.oid = c.relnamespace
            cross join lateral (
              select array_agg(cast(pn.nspname as text) order by a.place) as schemas,
                array_agg(cast(p.relname as text) order by a.place) as tables
              from pg_partition_ancestors(c.oid) with ordinality a(relid, place)
              join pg_class p on p.oid = a.relid join pg_namespace pn on pn.oid = p.relnamespace
              where p.oid <> c.oid) above
            where c.relkind = 'r' and c.relpersistence = 'u' and c.oid >= 16384
            order by 1, 2
            """;

    private UnloggedTables() {}

    /**
     * @param name that of the source's publication
     * @param tables the names and patterns of the source
     */
    public static List<Unlogged> read(
            Connection admin, String name, Optional<Publication> publication, List<String> tables) throws SQLException {
        TableFilter asked = new TableFilter(tables);
        Predicate<TableName> isCovered = table -> asked.named().contains(table)
                || asked.patterns().stream().anyMatch(pattern -> pattern.matches(table))
                || publication.filter(found -> found.lists(table.text())).isPresent();
        List<Unlogged> covered = Queries.list(admin, ALL, UnloggedTables::unlogged).stream()
                .filter(one -> one.isPartOf(isCovered))
                .toList();
        if (covered.isEmpty()) {
            return covered;
        }
        PgTableShapes shapes = new PgTableShapes(admin, name);
        CatalogView view = shapes.describe(
                shapes.oids(covered.stream().map(Unlogged::table).toList()), List.of());
        TableIdentities identities =
                new TableIdentities(admin, name, view.tables().values());
        return covered.stream()
                .map(one -> new Unlogged(
                        one.table(),
                        one.ancestors(),
                        view.table(one.table()).flatMap(identities::rejectionOncePublished)))
                .toList();
    }

    private static Unlogged unlogged(ResultSet row) throws SQLException {
        List<String> schemas = Queries.texts(row, 3);
        List<String> tables = Queries.texts(row, 4);
        return new Unlogged(
                new TableName(row.getString(1), row.getString(2)),
                IntStream.range(0, tables.size())
                        .mapToObj(i -> new TableName(schemas.get(i), tables.get(i)))
                        .toList(),
                Optional.empty());
    }
}
