package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.ColumnExclusion;
import dev.penstock.replicator.doctor.ColumnInclusion;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What it takes to leave columns of a table out of the publication, or to publish them again. Stateless. */
public final class ColumnList {

    /**
     * What a publication lists.
     *
     * @param tables names and patterns
     * @param excluded the columns that it leaves out, by table
     */
    public record Listing(List<String> tables, Map<String, List<String>> excluded, boolean filtersRows) {}

    /** Postgres 14 has no {@code prattrs}. */
    private static final String UNLISTED = """
            select cast(n.nspname as text), cast(c.relname as text), array_agg(cast(a.attname as text) order by a.attnum)
            from pg_publication p
            join pg_publication_rel r on r.prpubid = p.oid
            cross join lateral (
                select array_agg(cast(number as int)) as numbers
                from jsonb_array_elements_text(nullif(to_jsonb(r) -> 'prattrs', 'null')) number) list
            join pg_class c on c.oid = r.prrelid
            join pg_namespace n on n.oid = c.relnamespace
            join pg_attribute a on a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
            where p.pubname = ? and {condition}
            group by 1, 2
            """;

    private static final String NOT_LISTED = "a.attnum <> all (list.numbers)";

    /** The mask keeps the order of ids that are more than 2^31 transactions old. */
    private static final String LATER =
            "a.attnum > all (list.numbers) and (age(a.xmin) & 4294967295) < (age(r.xmin) & 4294967295)";

    private static final String ROW_FILTERS = """
            select true from pg_publication p join pg_publication_rel r on r.prpubid = p.oid
            where p.pubname = ? and to_jsonb(r) ->> 'prqual' is not null limit 1
            """;

    private ColumnList() {}

    /** Returns nothing if the publication does not exist. Blocks, but waits for no lock on a table. */
    public static Optional<Listing> listing(PgSettings settings) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            String name = settings.publication();
            Map<String, List<String>> excluded = unlisted(admin, name, NOT_LISTED);
            boolean filtersRows =
                    !Queries.list(admin, ROW_FILTERS, row -> true, name).isEmpty();
            return TableFinder.publication(admin, name)
                    .map(found -> new Listing(found.listed(), excluded, filtersRows));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the published columns");
        }
    }

    /**
     * Returns by table the columns that were added after its list was written. The catalog has only the last change of a column, so
     * this includes one that stands after all listed ones and was altered since.
     */
    static Map<String, List<String>> later(Connection admin, String publication) throws SQLException {
        return unlisted(admin, publication, LATER);
    }

    private static Map<String, List<String>> unlisted(Connection admin, String publication, String condition)
            throws SQLException {
        return Queries.list(
                        admin,
                        UNLISTED.replace("{condition}", condition),
                        row -> Map.entry(TableName.text(row.getString(1), row.getString(2)), Queries.texts(row, 3)),
                        publication)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Reads the catalog, and changes nothing. Blocks. */
    public static TableAlteration without(PgSettings settings, TableName name, List<String> columns)
            throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            return without(admin, settings.publication(), name, columns);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the published columns");
        }
    }

    private static TableAlteration without(Connection admin, String publication, TableName name, List<String> columns)
            throws SQLException {
        PgTableShapes shapes = new PgTableShapes(admin, publication);
        CatalogView view = shapes.published(Set.of());
        ColumnExclusion exclusion = find(admin, publication, view, name).orElse(null);
        if (exclusion == null) {
            return new TableAlteration(List.of(), List.of("no such table in the publication: " + name.text()));
        }
        List<String> obstacles = exclusion.obstacles(columns);
        // Writing the same list again records that a later column is left out on purpose.
        if (!obstacles.isEmpty()
                || (Collections.disjoint(columns, exclusion.table().publishedColumns())
                        && Collections.disjoint(
                                columns, later(admin, publication).getOrDefault(name.text(), List.of())))) {
            return new TableAlteration(List.of(), obstacles);
        }
        return listing(publication, new PublishedTables(shapes, view), name, exclusion.remaining(columns));
    }

    /** Returns what it takes to publish columns that the table's list leaves out. Reads the catalog, and changes nothing. Blocks. */
    public static TableAlteration with(PgSettings settings, TableName name, List<String> columns) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            PgTableShapes shapes = new PgTableShapes(admin, settings.publication());
            CatalogView view = shapes.published(Set.of());
            TableShape table = view.table(name).filter(TableShape::published).orElse(null);
            if (table == null) {
                return new TableAlteration(List.of(), List.of("no such table in the publication: " + name.text()));
            }
            ColumnInclusion inclusion =
                    new ColumnInclusion(admin.getMetaData().getDatabaseMajorVersion(), table, columns);
            return inclusion.obstacles().isEmpty() && !table.publishedColumns().containsAll(columns)
                    ? listing(settings.publication(), new PublishedTables(shapes, view), name, inclusion.list())
                    : new TableAlteration(List.of(), inclusion.obstacles());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the published columns");
        }
    }

    private static TableAlteration listing(
            String publication, PublishedTables tables, TableName name, List<String> columns) {
        PublicationFacts facts = new PublicationFacts(publication, false, List.of(), tables.facts(), Map.of());
        return new TableAlteration(facts.columnListStatements(name.text(), columns), List.of());
    }

    /**
     * Publishes tables and leaves columns out in one transaction, so that no change has their values. Blocks.
     *
     * @return the obstacles; if there are any, nothing has changed
     */
    public static List<String> leaveOut(
            PgSettings settings, List<String> publishing, Map<String, List<String>> columns, boolean rollsBack)
            throws SourceFault {
        String publication = settings.publication();
        try (Connection admin = PgConnections.admin(settings);
                Statement statement = admin.createStatement()) {
            statement.execute("BEGIN; SET LOCAL lock_timeout = '2s'; " + String.join("; ", publishing));
            CatalogView view = new PgTableShapes(admin, publication).published(Set.of());
            Map<String, List<String>> excluded = unlisted(admin, publication, NOT_LISTED);
            List<Map.Entry<String, List<String>>> childrenFirst = columns.entrySet().stream()
                    .filter(table ->
                            !excluded.getOrDefault(table.getKey(), List.of()).containsAll(table.getValue()))
                    .sorted(Comparator.comparing(table -> view.table(TableName.parse(table.getKey()))
                            .map(shape -> -shape.ancestors().size())
                            .orElse(0)))
                    .toList();
            List<String> obstacles = new ArrayList<>();
            for (Map.Entry<String, List<String>> table : childrenFirst) {
                TableAlteration plan = without(admin, publication, TableName.parse(table.getKey()), table.getValue());
                obstacles.addAll(plan.obstacles());
                statement.execute(String.join("; ", plan.statements()));
            }
            statement.execute(rollsBack || !obstacles.isEmpty() ? "ROLLBACK" : "COMMIT");
            return obstacles;
        } catch (SQLException e) {
            throw SqlFaults.of(
                    e, settings, "leaving columns out, for which the role must own their tables and the publication");
        }
    }

    private static Optional<ColumnExclusion> find(
            Connection admin, String publication, CatalogView view, TableName name) throws SQLException {
        List<TableShape> descendants = view.tables().values().stream()
                .filter(table ->
                        table.ancestors().stream().anyMatch(one -> one.name().equals(name)))
                .toList();
        int version = admin.getMetaData().getDatabaseMajorVersion();
        return TableFinder.publication(admin, publication)
                .flatMap(found ->
                        view.table(name).map(table -> new ColumnExclusion(version, found, table, descendants)));
    }
}
