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
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the tables and schemas that the patterns of a source select. Stateless. */
public final class PatternFinder {

    private static final String SCHEMAS = """
            select current_setting('is_superuser') = 'on', array(
              select cast(nspname as text) from pg_namespace where nspname !~ '^pg_' and nspname <> 'information_schema' order by 1)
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
        try (Statement statement = admin.createStatement();
                ResultSet row = statement.executeQuery(SCHEMAS)) {
            row.next();
            boolean isSuperuser = row.getBoolean(1);
            boolean allTables = publication
                    .map(Publication::allTables)
                    .orElseGet(() -> isSuperuser
                            && patterns.stream().anyMatch(pattern -> pattern.hasAnySchema() && pattern.hasAnyTable()));
            List<String> existing = Queries.texts(row, 2);
            List<String> listed =
                    allTables ? existing : publication.map(Publication::schemas).orElse(List.of());
            // Beside a schema Postgres refuses column lists, and it ignores the row filters of the schema's tables.
            boolean mayList = isSuperuser
                    && admin.getMetaData().getDatabaseMajorVersion() >= TableShapeSql.PUBLISHES_SCHEMAS
                    && publication.filter(Publication::isRestricted).isEmpty();
            List<String> whole = new ArrayList<>(mayList ? existing : listed);
            whole.removeIf(schema -> patterns.stream().noneMatch(pattern -> selectsWhole(pattern, schema)));
            List<String> unmatched = patterns.stream()
                    .filter(pattern -> whole.stream().noneMatch(schema -> selectsWhole(pattern, schema))
                            && matching.keySet().stream().map(TableName::parse).noneMatch(pattern::matches))
                    .map(TablePattern::text)
                    .toList();
            whole.removeAll(listed);
            return new WantedTables(names, unmatched, whole, allTables);
        }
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
