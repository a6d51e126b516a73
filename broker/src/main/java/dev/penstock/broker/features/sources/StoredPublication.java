package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes a publication by the stored versions of its tables, for the times when Postgres cannot be asked. Pure. */
final class StoredPublication {

    /** A version does not tell how Postgres stores a column, so these types count as large unless their length is limited. */
    private static final Set<String> LARGE_TYPES = Set.of("text", "varchar", "json", "jsonb", "bytea", "xml");

    private StoredPublication() {}

    static Published of(StreamTables stored, List<DocumentDefinition> documents, boolean wholeRows) {
        Map<String, List<String>> columns = new HashMap<>();
        Map<String, List<String>> oldValues = new HashMap<>();
        Map<String, PublicationFacts.Table> tables = new HashMap<>();
        for (TableVersion table : newest(stored)) {
            if (table.isPublished() && !table.isDerived()) {
                String name = table.name().text();
                columns.put(
                        name, table.columns().stream().map(TableColumn::name).toList());
                tables.put(name, facts(table));
                if (table.replicaIdentity() != TableVersion.ReplicaIdentity.FULL) {
                    oldValues.put(name, table.identityColumns());
                }
            }
        }
        return columns.isEmpty()
                ? Published.UNKNOWN
                : new Published(
                        true,
                        columns,
                        oldValues,
                        Map.of(),
                        new PublicationFacts("", false, List.of(), tables, Map.of()),
                        documents,
                        wholeRows);
    }

    /** Returns the newest version of each table. That can be a preview, as for a table that was published a moment ago. */
    static List<TableVersion> newest(StreamTables stored) {
        Map<Integer, TableVersion> byTable = new TreeMap<>();
        stored.all().forEach(one -> byTable.put(one.version().tableId(), one.version()));
        return List.copyOf(byTable.values());
    }

    private static PublicationFacts.Table facts(TableVersion table) {
        return new PublicationFacts.Table(
                Stream.concat(
                                table.key().stream(),
                                table.orderColumns().stream().map(TableColumn::name))
                        .distinct()
                        .toList(),
                List.of(),
                List.of(),
                false,
                "",
                !table.origin().partitions().oids().isEmpty(),
                table.columns().stream()
                        .filter(column -> column.type().array()
                                || (LARGE_TYPES.contains(column.type().name())
                                        && column.type().modifier() < 0))
                        .map(TableColumn::name)
                        .toList(),
                table.columns().stream().collect(Collectors.toMap(TableColumn::name, TableColumn::type)));
    }
}
