package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of the tables and columns that Postgres sends a source stores. A name in the source's definition follows its table through
 * renames, and also means the table's partitions and children. Immutable.
 */
public final class CaptureFilter {

    public static final CaptureFilter ALL = new CaptureFilter(List.of(), SourceDefinition.EMPTY, StreamTables.EMPTY);

    private final SourceDefinition definition;
    private final List<String> names;
    private final TableFilter tables;
    private final TableFilter oldValues;
    private final Map<TableName, List<ExcludedColumn>> excluded;

    /** By oid, each name that a table or one of its ancestors has had in the stream. */
    private final Map<Integer, Set<TableName>> formerNames = new HashMap<>();

    /** The ancestors of each partition that the stream has had, with the names of its columns. */
    private final Set<Map.Entry<List<TableVersion.Ancestor>, Set<String>>> families = new HashSet<>();

    /** @param named the tables of the source's setup. A source without any stores its whole publication. */
    public CaptureFilter(List<String> named, SourceDefinition definition, StreamTables versions) {
        this.definition = definition;
        this.names = named.isEmpty() || definition.takesUnnamedTables()
                ? List.of()
                : Stream.concat(named.stream(), definition.addedTables().stream())
                        .distinct()
                        .toList();
        this.tables = new TableFilter(names);
        this.oldValues = new TableFilter(definition.oldValues());
        this.excluded = definition.excluded().stream().collect(Collectors.groupingBy(ExcludedColumn::table));
        Map<Integer, Set<TableName>> byId = new HashMap<>();
        for (StreamTables.Stored stored : versions.all()) {
            TableVersion version = stored.version();
            if (!version.isDerived()) {
                Set<TableName> ofTable = byId.computeIfAbsent(version.tableId(), _ -> new HashSet<>());
                ofTable.add(version.name());
                version.ancestors().forEach(ancestor -> ofTable.add(ancestor.name()));
                formerNames.put(version.origin().oid(), ofTable);
                if (!version.ancestors().isEmpty()) {
                    families.add(Map.entry(
                            version.ancestors(),
                            version.columns().stream().map(TableColumn::name).collect(Collectors.toSet())));
                }
                version.ancestors()
                        .forEach(ancestor -> formerNames
                                .computeIfAbsent(ancestor.oid(), _ -> new HashSet<>())
                                .add(ancestor.name()));
            }
        }
    }

    public SourceDefinition definition() {
        return definition;
    }

    /** Returns the names and patterns of the tables that the source stores. There are none if it stores its whole publication. */
    public List<String> tables() {
        return names;
    }

    /** Returns whether the source stores all that Postgres sends. */
    public boolean takesAll() {
        return names.isEmpty() && excluded.isEmpty();
    }

    /** Returns the names by which the definition can mean a table. */
    public Set<TableName> namesOf(int oid, TableName name, List<TableVersion.Ancestor> ancestors) {
        return Stream.concat(Stream.of(new TableVersion.Ancestor(oid, name)), ancestors.stream())
                .flatMap(one ->
                        Stream.concat(Stream.of(one.name()), formerNames.getOrDefault(one.oid(), Set.of()).stream()))
                .collect(Collectors.toSet());
    }

    public Set<TableName> namesOf(TableShape table) {
        return namesOf(table.oid(), table.name(), table.ancestors());
    }

    /** @param now the table in the catalog, which can be several migrations ahead of the announcement */
    public Set<TableName> namesOf(Relation announced, Optional<TableShape> now) {
        Set<TableName> all =
                new HashSet<>(namesOf(announced.oid(), new TableName(announced.schema(), announced.name()), List.of()));
        now.ifPresent(table -> all.addAll(namesOf(table)));
        boolean isPublished = now.filter(table ->
                        table.membership().terms() != 0 || table.membership().isUnnamed())
                .isPresent();
        if (!isPublished && !formerNames.containsKey(announced.oid())) {
            all.addAll(rootsWithColumnsOf(announced));
        }
        return all;
    }

    /** Only its columns tell the root of a partition that was dropped or detached before the source has seen it. */
    private Set<TableName> rootsWithColumnsOf(Relation relation) {
        Set<TableName> roots = new HashSet<>();
        for (Map.Entry<List<TableVersion.Ancestor>, Set<String>> family : families) {
            TableVersion.Ancestor parent = family.getKey().getFirst();
            Set<TableName> above = namesOf(parent.oid(), parent.name(), family.getKey());
            Set<String> columns = relation.columns().stream()
                    .map(Relation.Column::name)
                    .collect(Collectors.toCollection(HashSet::new));
            excludedFrom(above).stream()
                    .map(ExcludedColumn::column)
                    .filter(name -> !family.getValue().contains(name))
                    .forEach(columns::remove);
            if (columns.equals(family.getValue())) {
                roots.addAll(above);
            }
        }
        return roots;
    }

    public boolean takes(Set<TableName> namesOfTable) {
        return names.isEmpty() || namesOfTable.stream().anyMatch(tables::wants);
    }

    public List<ExcludedColumn> excludedFrom(Set<TableName> namesOfTable) {
        return namesOfTable.stream()
                .flatMap(name -> excluded.getOrDefault(name, List.of()).stream())
                .toList();
    }

    /** Returns whether the definition excludes columns from this table itself, and not only from an ancestor. */
    public boolean hasOwnExclusions(TableShape table) {
        return !excluded.isEmpty()
                && !excludedFrom(namesOf(table.oid(), table.name(), List.of())).isEmpty();
    }

    /** Returns whether the definition says that the table is to have REPLICA IDENTITY FULL. */
    public boolean wantsOldValues(TableShape table) {
        return !oldValues.isEmpty() && namesOf(table).stream().anyMatch(oldValues::wants);
    }

    /**
     * Returns a table as the source has it. To all readers of the catalog, a table that is not named looks unpublished, and an excluded
     * column like one that a column list leaves out.
     *
     * @param renamed the present names of the excluded columns that were seen in this table or an ancestor
     */
    public TableShape applyTo(TableShape table, List<String> renamed) {
        if (takesAll()) {
            return table;
        }
        Set<TableName> all = namesOf(table);
        Set<String> columns =
                excludedFrom(all).stream().map(ExcludedColumn::column).collect(Collectors.toSet());
        // The stream does not say from which partition a row has come that has the name of its root.
        boolean isUnderRoot = table.storesRows() && table.isPartition() && !table.published();
        TableVersion.Ancestor parent = isUnderRoot ? table.ancestors().getFirst() : null;
        boolean isTaken = takes(parent == null ? all : namesOf(parent.oid(), parent.name(), table.ancestors()));
        return table.with(
                isTaken || table.membership().terms() == 0
                        ? table.membership()
                        : table.membership().asUnnamed(),
                table.attributes().stream()
                        .map(one -> one.presence() == TableShape.Presence.PUBLISHED
                                        && !columns.isEmpty()
                                        && (columns.contains(one.name()) || renamed.contains(one.name()))
                                ? one.asExcluded()
                                : one)
                        .toList());
    }
}
