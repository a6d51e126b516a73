package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.catalog.TableRights;
import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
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

    /** From this version on, a whole row as the replica identity includes the generated columns. */
    private static final int CHECKS_GENERATED = 18;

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

    /** Returns the published and the wanted tables, and the partitions of both that store rows. */
    public static List<Table> tables(Connection connection, String publication, List<String> wanted)
            throws SQLException {
        PgTableShapes shapes = new PgTableShapes(connection, publication);
        Set<Integer> named = shapes.oids(wanted.stream().map(TableName::parse).toList());
        CatalogView view = shapes.withPartitions(shapes.published(named));
        Map<Integer, TableRights> rights =
                TableRights.read(connection, view.tables().keySet());
        boolean checksGenerated = connection.getMetaData().getDatabaseMajorVersion() >= CHECKS_GENERATED;
        return view.tables().values().stream()
                .filter(table -> table.published() || named.contains(table.oid()))
                .flatMap(table -> Stream.concat(Stream.of(table), view.leaves(table).stream()))
                .distinct()
                .sorted(TableShape.BY_NAME)
                .map(table -> table(table, view, rights.getOrDefault(table.oid(), TableRights.NONE), checksGenerated))
                .toList();
    }

    /** Tables whose UPDATEs and DELETEs Postgres refuses as soon as they are published. */
    static List<String> broken(Connection connection, String publication, List<String> wanted) throws SQLException {
        return tables(connection, publication, wanted).stream()
                .filter(table -> !table.mayBePublished())
                .map(Table::name)
                .toList();
    }

    private static Table table(TableShape table, CatalogView view, TableRights rights, boolean checksGenerated) {
        boolean isFull = table.identity() == Relation.Identity.FULL;
        List<String> identity =
                isFull ? table.columns(one -> checksGenerated || !one.generated()) : table.identityIndex();
        List<String> sent = table.publishedColumns();
        return new Table(
                table.name().text(),
                table.kind(),
                table.unlogged(),
                Character.toLowerCase(table.identity().name().charAt(0)),
                identity,
                !identity.containsAll(table.columns(TableShape.Attribute::toastable)),
                table.columns(TableShape.Attribute::generated),
                without(identity, sent),
                without(table.membership().filtered(), identity),
                table.hasChildren(),
                rights.hidesRows(),
                rights.mayUseSchema(),
                Collections.disjoint(sent, rights.unreadable()),
                rights.owned(),
                view.sends(table),
                view.leaves(table).stream()
                        .filter(leaf -> isFull && leaf.identity() != Relation.Identity.FULL)
                        .map(leaf -> SqlText.table(leaf.name()))
                        .sorted()
                        .toList());
    }

    private static List<String> without(List<String> columns, List<String> others) {
        return columns.stream().filter(column -> !others.contains(column)).toList();
    }
}
