package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.ColumnInclusion;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the column lists of a publication, and finds what it takes to add columns to one. Stateless. */
public final class ColumnList {

    /**
     * What a source stores, as a resource file says it.
     *
     * @param tables names and patterns
     * @param excluded the columns that the source or its publication leaves out, by table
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
            CaptureFilter filter = settings.capture().get();
            PgTableShapes shapes = new PgTableShapes(admin, settings);
            // A table that is not published keeps its exclusions for the time when it is.
            List<ExcludedColumn> entries = filter.definition().excluded();
            Set<Integer> others = new HashSet<>(
                    shapes.oids(entries.stream().map(ExcludedColumn::table).toList()));
            entries.forEach(entry -> others.add(entry.oid()));
            CatalogView view = shapes.published(others);
            Map<String, List<String>> excluded = new TreeMap<>(unlisted(admin, name, NOT_LISTED));
            for (TableShape table : view.tables().values()) {
                if (filter.hasOwnExclusions(table)) {
                    List<String> listed = excluded.getOrDefault(table.name().text(), List.of());
                    excluded.put(
                            table.name().text(),
                            table.columns(one ->
                                    one.presence() == TableShape.Presence.EXCLUDED || listed.contains(one.name())));
                }
            }
            excluded.values().removeIf(List::isEmpty);
            boolean dropsTables = view.tables().values().stream()
                    .anyMatch(table -> table.membership().isUnnamed());
            boolean filtersRows = !dropsTables
                    && !Queries.list(admin, ROW_FILTERS, row -> true, name).isEmpty();
            return TableFinder.publication(admin, name)
                    .map(found -> new Listing(
                            dropsTables
                                    ? filter.topmost(view).stream()
                                            .map(table -> table.name().exactText())
                                            .sorted()
                                            .toList()
                                    : found.listed(),
                            excluded,
                            filtersRows));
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

    /** Returns what it takes to publish columns that the table's list leaves out. */
    static TableAlteration with(Connection admin, String publication, TableShape stored, List<String> columns)
            throws SQLException {
        PgTableShapes shapes = new PgTableShapes(admin, publication);
        CatalogView view = shapes.published(Set.of(stored.oid()));
        TableShape table = view.table(stored.oid()).orElse(stored);
        ColumnInclusion inclusion = new ColumnInclusion(admin.getMetaData().getDatabaseMajorVersion(), table, columns);
        if (!inclusion.obstacles().isEmpty() || table.publishedColumns().containsAll(columns)) {
            return new TableAlteration(List.of(), inclusion.obstacles());
        }
        PublicationFacts facts = new PublicationFacts(
                publication, false, List.of(), new PublishedTables(shapes, view).facts(), Map.of());
        return new TableAlteration(facts.columnListStatements(table.name().text(), inclusion.list()), List.of());
    }
}
