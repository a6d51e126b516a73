package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.catalog.TableRights;
import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the publication and its tables for the doctor. One thread. */
public final class TableFinder {

    /** The placeholder is for {@link #LISTED_SCHEMAS}. */
    private static final String PUBLICATION = """
            select puballtables, pubinsert, pubupdate, pubdelete, pubtruncate, pubviaroot,
              coalesce(to_jsonb(p) ->> 'pubgencols', ''), {schemas}, listed.schemas, listed.tables, listed.restricted
            from pg_publication p cross join lateral (
              select array_agg(cast(n.nspname as text)) as schemas, array_agg(cast(c.relname as text)) as tables,
                bool_or(coalesce(to_jsonb(r) ->> 'prattrs', to_jsonb(r) ->> 'prqual') is not null) as restricted
              from pg_publication_rel r join pg_class c on c.oid = r.prrelid join pg_namespace n on n.oid = c.relnamespace
              where r.prpubid = p.oid) listed
            where pubname = ?
            """;

    private static final String LISTED_SCHEMAS = """
            array(select cast(n.nspname as text) from pg_publication_namespace s join pg_namespace n on n.oid = s.pnnspid
              where s.pnpubid = p.oid)""";

    private TableFinder() {}

    public static Optional<Publication> publication(Connection connection, String name) throws SQLException {
        boolean hasSchemas = connection.getMetaData().getDatabaseMajorVersion() >= TableShapeSql.PUBLISHES_SCHEMAS;
        try (PreparedStatement statement =
                connection.prepareStatement(PUBLICATION.replace("{schemas}", hasSchemas ? LISTED_SCHEMAS : "null"))) {
            statement.setString(1, name);
            try (ResultSet row = statement.executeQuery()) {
                if (!row.next()) {
                    return Optional.empty();
                }
                List<String> schemas = Queries.texts(row, 9);
                List<String> tables = Queries.texts(row, 10);
                return Optional.of(new Publication(
                        row.getBoolean(1),
                        row.getBoolean(2),
                        row.getBoolean(3),
                        row.getBoolean(4),
                        row.getBoolean(5),
                        row.getBoolean(6),
                        row.getString(7),
                        Queries.texts(row, 8),
                        IntStream.range(0, tables.size())
                                .mapToObj(i -> new TableName(schemas.get(i), tables.get(i)))
                                .collect(Collectors.toUnmodifiableSet()),
                        row.getBoolean(11)));
            }
        }
    }

    /** Returns the published and the wanted tables, the partitions of both that store rows, and the children that are published with a wanted table. */
    public static List<Table> tables(Connection connection, String publication, List<String> wanted)
            throws SQLException {
        PgTableShapes shapes = new PgTableShapes(connection, publication);
        Set<Integer> named = shapes.oids(wanted.stream().map(TableName::parse).toList());
        CatalogView listed = shapes.withPartitions(shapes.published(named));
        Set<Integer> children = TableIdentities.withChildren(
                connection,
                named.stream()
                        .flatMap(oid -> listed.table(oid).stream())
                        .filter(table -> table.hasChildren() && !listed.sends(table))
                        .map(TableShape::oid)
                        .toList());
        Set<Integer> all = new HashSet<>(listed.tables().keySet());
        CatalogView view = all.addAll(children) ? shapes.describe(all, List.of()) : listed;
        Map<Integer, TableRights> rights =
                TableRights.read(connection, view.tables().keySet());
        TableIdentities identities =
                new TableIdentities(connection, publication, view.tables().values());
        return view.tables().values().stream()
                .filter(table -> table.published() || named.contains(table.oid()) || children.contains(table.oid()))
                .flatMap(table -> Stream.concat(Stream.of(table), view.leaves(table).stream()))
                .distinct()
                .sorted(TableShape.BY_NAME)
                .map(table -> table(table, view, rights.getOrDefault(table.oid(), TableRights.NONE), identities))
                .toList();
    }

    /** Tables whose UPDATEs and DELETEs Postgres refuses as soon as they are published. */
    static List<String> broken(Connection connection, String publication, List<String> wanted) throws SQLException {
        return tables(connection, publication, wanted).stream()
                .filter(table -> !table.mayBePublished())
                .map(Table::name)
                .toList();
    }

    private static Table table(TableShape table, CatalogView view, TableRights rights, TableIdentities identities) {
        boolean isFull = table.identity() == Relation.Identity.FULL;

        List<String> sent = table.publishedColumns();
        return new Table(
                table.name().text(),
                table.kind(),
                table.unlogged(),
                Character.toLowerCase(table.identity().name().charAt(0)),
                !table.identityColumns().containsAll(table.columns(TableShape.Attribute::toastable)),
                table.columns(TableShape.Attribute::generated),
                identities.rejectionOncePublished(table),
                table.hasChildren(),
                rights.hidesRows(),
                rights.mayUseSchema(),
                Collections.disjoint(sent, rights.unreadable()),
                rights.owned(),
                view.sends(table),
                isFull ? identities.toFull(view.leaves(table)) : IdentityAdvice.NONE);
    }
}
