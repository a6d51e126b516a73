package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.postgres.catalog.TableShapeSql;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.PublicationFacts.Unpublished;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the tables and schemas that the patterns of a source select. Stateless. */
public final class PatternFinder {

    private static final String SCHEMAS = """
            select cast(nspname as text) from pg_namespace where nspname !~ '^pg_' and nspname <> 'information_schema' order by 1
            """;

    private PatternFinder() {}

    /** @param tables names and patterns */
    public static WantedTables wanted(Connection admin, List<String> tables, Optional<Publication> publication)
            throws SQLException {
        TableFilter filter = new TableFilter(tables);
        List<TablePattern> patterns = filter.patterns();
        Map<String, Unpublished> matching = UnpublishedTables.matching(admin, List.of(), patterns);
        List<String> names = Stream.concat(filter.named().stream().map(TableName::text), withoutPartitions(matching))
                .distinct()
                .toList();
        if (patterns.isEmpty()) {
            return new WantedTables(names, List.of(), List.of(), false);
        }
        PublishingRights rights = new PublishingRights(admin);
        boolean allTables = publication.isPresent()
                ? publication.get().allTables()
                : patterns.stream().anyMatch(pattern -> pattern.hasAnySchema() && pattern.hasAnyTable())
                        && rights.allowAllTables();
        List<String> selected = Queries.list(admin, SCHEMAS, row -> row.getString(1)).stream()
                .filter(schema -> patterns.stream().anyMatch(pattern -> selectsWhole(pattern, schema)))
                .toList();
        List<String> listed =
                allTables ? selected : publication.map(Publication::schemas).orElse(List.of());
        List<String> lacking =
                selected.stream().filter(schema -> !listed.contains(schema)).toList();
        // Beside a schema Postgres refuses column lists, and it ignores the row filters of the schema's tables.
        boolean mayList = !lacking.isEmpty()
                && admin.getMetaData().getDatabaseMajorVersion() >= TableShapeSql.PUBLISHES_SCHEMAS
                && publication.filter(Publication::isRestricted).isEmpty()
                && rights.allowSchema(lacking.get(0), publication.isPresent());
        List<String> whole = mayList ? selected : listed;
        List<String> unmatched = patterns.stream()
                .filter(pattern -> whole.stream().noneMatch(schema -> selectsWhole(pattern, schema))
                        && matching.keySet().stream().map(TableName::parse).noneMatch(pattern::matches))
                .map(TablePattern::text)
                .toList();
        return new WantedTables(names, unmatched, mayList ? lacking : List.of(), allTables);
    }

    private static boolean selectsWhole(TablePattern pattern, String schema) {
        return pattern.hasAnyTable() && pattern.matchesSchema(schema);
    }

    /**
     * Returns the tables that the patterns select, and whose changes the publication does not send.
     *
     * @param published oids of the published tables
     */
    static List<String> lacking(
            Connection admin, String publication, Collection<Long> published, List<TablePattern> patterns)
            throws SQLException {
        Map<String, Unpublished> matching = new HashMap<>(UnpublishedTables.matching(admin, published, patterns));
        matching.values().removeIf(table -> table.kind() == Kind.BY_ROOT || table.kind() == Kind.BY_PARTITIONS);
        if (!matching.isEmpty()) {
            TableFinder.publication(admin, publication)
                    .ifPresent(found -> matching.entrySet().removeIf(table -> {
                        String root = table.getValue().root();
                        return found.lists(table.getKey()) || (!root.isEmpty() && found.lists(root));
                    }));
        }
        return withoutPartitions(matching).toList();
    }

    /** A partitioned table stands for its partitions, because it is published with the later ones too. */
    private static Stream<String> withoutPartitions(Map<String, Unpublished> tables) {
        return tables.entrySet().stream()
                .filter(table -> !tables.containsKey(table.getValue().root()))
                .map(Map.Entry::getKey)
                .sorted();
    }
}
