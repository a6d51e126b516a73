package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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

    /** By oid in the newest catalog, each name that a table or one of its ancestors has had in the stream. */
    private final Map<Integer, Set<TableName>> namesByOid = new HashMap<>();
    /** The same by each name that a table has had, because a dump and restore or a copy of a table keeps only its name. */
    private final Map<TableName, Set<TableName>> namesByName = new HashMap<>();

    private final Set<Family> families = new HashSet<>();

    /** By id, the tables whose newest version has a key that their deletes lack. Another key would change the meaning of what readers have stored. */
    private final Map<Integer, TableName> withFormerKey = new HashMap<>();

    private final boolean keepsPrimaryKeys;

    /**
     * The ancestors and the columns of a partition that the stream has had.
     *
     * @param parent its oid; 0 if that is from an earlier catalog
     */
    private record Family(int parent, List<TableName> ancestors, Set<String> columns) {}

    /**
     * A table of which another one may have been a partition.
     *
     * @param appended the columns that the parent must have gained since the stream had a partition of it
     */
    public record PossibleParent(int oid, Set<TableName> names, List<String> appended) {}

    /** @param named the tables of the source's setup. A source without any stores its whole publication. */
    public CaptureFilter(List<String> named, SourceDefinition definition, StreamTables versions) {
        this(named, definition, versions, false);
    }

    /** @param keepsPrimaryKeys true at a feature level at which no identity index takes the place of a primary key */
    public CaptureFilter(
            List<String> named, SourceDefinition definition, StreamTables versions, boolean keepsPrimaryKeys) {
        this.keepsPrimaryKeys = keepsPrimaryKeys;
        this.definition = definition;
        this.names = named.isEmpty() || definition.takesUnnamedTables()
                ? List.of()
                : Stream.concat(named.stream(), definition.addedTables().stream())
                        .distinct()
                        .toList();
        this.tables = new TableFilter(names);
        this.oldValues = new TableFilter(definition.oldValues());
        this.excluded = definition.excluded().stream().collect(Collectors.groupingBy(ExcludedColumn::table));
        remember(versions.all().stream()
                .map(StreamTables.Stored::version)
                .filter(version -> !version.isDerived())
                .toList());
    }

    private void remember(List<TableVersion> versions) {
        Map<Integer, Set<TableName>> byId = new HashMap<>();
        Map<Map.Entry<Long, Integer>, Set<TableName>> ofAncestors = new HashMap<>();
        for (TableVersion version : versions) {
            Set<TableName> ofTable = byId.computeIfAbsent(version.tableId(), _ -> new HashSet<>());
            ofTable.add(version.name());
            noteKey(version);
            for (TableVersion.Ancestor ancestor : version.ancestors()) {
                ofTable.add(ancestor.name());
                ofAncestors
                        .computeIfAbsent(Map.entry(version.origin().catalog(), ancestor.oid()), _ -> new HashSet<>())
                        .add(ancestor.name());
            }
        }
        long catalog = versions.isEmpty() ? 0 : versions.getLast().origin().catalog();
        for (TableVersion version : versions) {
            boolean isPresent = version.origin().catalog() == catalog;
            link(
                    isPresent ? version.origin().oid() : 0,
                    version.name(),
                    byId.getOrDefault(version.tableId(), Set.of()));
            if (!version.ancestors().isEmpty()) {
                families.add(new Family(
                        isPresent ? version.ancestors().getFirst().oid() : 0,
                        version.ancestors().stream()
                                .map(TableVersion.Ancestor::name)
                                .toList(),
                        version.columns().stream().map(TableColumn::name).collect(Collectors.toSet())));
            }
        }
        ofAncestors.forEach((place, all) ->
                all.forEach(name -> link(place.getKey() == catalog ? place.getValue() : 0, name, all)));
    }

    private void noteKey(TableVersion version) {
        if (version.isPreview()) {
            return;
        }
        if (!version.isDropped()
                && version.replicaIdentity() == TableVersion.ReplicaIdentity.INDEX
                && !version.identityColumns().isEmpty()
                && !version.identityColumns().containsAll(version.key())) {
            withFormerKey.put(version.tableId(), version.name());
        } else {
            withFormerKey.remove(version.tableId());
        }
    }

    /** @param oid 0 if the table is known only by its name */
    private void link(int oid, TableName name, Set<TableName> all) {
        namesByName.computeIfAbsent(name, _ -> new HashSet<>()).addAll(all);
        if (oid != 0) {
            namesByOid.computeIfAbsent(oid, _ -> new HashSet<>()).addAll(all);
        }
    }

    public boolean keepsPrimaryKeys() {
        return keepsPrimaryKeys;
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
        return withFormerNames(Stream.concat(Stream.of(new TableVersion.Ancestor(oid, name)), ancestors.stream())
                .flatMap(one ->
                        Stream.concat(Stream.of(one.name()), namesByOid.getOrDefault(one.oid(), Set.of()).stream()))
                .toList());
    }

    /** A table can have been replaced more than once, so each name that is found is looked up in turn. */
    private Set<TableName> withFormerNames(List<TableName> present) {
        Set<TableName> all = new HashSet<>();
        Deque<TableName> open = new ArrayDeque<>(present);
        while (!open.isEmpty()) {
            TableName name = open.remove();
            if (all.add(name)) {
                open.addAll(namesByName.getOrDefault(name, Set.of()));
            }
        }
        return all;
    }

    public Set<TableName> namesOf(TableShape table) {
        return namesOf(table.oid(), table.name(), table.ancestors());
    }

    /** @param now the table in the catalog, which can be several migrations ahead of the announcement */
    public Set<TableName> namesOf(Relation announced, Optional<TableShape> now) {
        Set<TableName> all =
                new HashSet<>(namesOf(announced.oid(), new TableName(announced.schema(), announced.name()), List.of()));
        now.ifPresent(table -> all.addAll(namesOf(table)));
        return all;
    }

    /** Only its columns tell the parent of a partition that was dropped or detached before the source has seen it. */
    public List<PossibleParent> possibleParents(Relation announced, Optional<TableShape> now) {
        boolean isPublished = now.filter(table ->
                        table.membership().terms() != 0 || table.membership().isUnnamed())
                .isPresent();
        return isPublished || namesByOid.containsKey(announced.oid())
                ? List.of()
                : families.stream()
                        .flatMap(family -> asParent(family, announced).stream())
                        .toList();
    }

    private Optional<PossibleParent> asParent(Family family, Relation relation) {
        Set<TableName> above = withFormerNames(family.ancestors);
        List<String> columns =
                relation.columns().stream().map(Relation.Column::name).collect(Collectors.toCollection(ArrayList::new));
        excludedFrom(above).stream()
                .map(ExcludedColumn::column)
                .filter(name -> !family.columns.contains(name))
                .forEach(columns::remove);
        // A table that was attached can have the columns in another order than its parent.
        return columns.containsAll(family.columns)
                ? Optional.of(new PossibleParent(
                        family.parent,
                        above,
                        columns.stream()
                                .filter(name -> !family.columns.contains(name))
                                .toList()))
                : Optional.empty();
    }

    /** Returns whether the definition excludes a column with one of these names from any table. */
    public boolean excludesAnyOf(List<Relation.Column> columns) {
        return definition.excluded().stream()
                .anyMatch(entry ->
                        columns.stream().anyMatch(column -> column.name().equals(entry.column())));
    }

    public boolean takes(Set<TableName> namesOfTable) {
        return names.isEmpty() || namesOfTable.stream().anyMatch(tables::wants);
    }

    /** Returns the tables of a view whose changes the source stores, without those for which an ancestor stands. */
    public List<TableShape> topmost(CatalogView view) {
        Predicate<TableShape> isStored = table -> view.sends(table) && takes(namesOf(table));
        return view.tables().values().stream()
                .filter(isStored)
                .filter(table -> table.ancestors().stream()
                        .flatMap(one -> view.table(one.oid()).stream())
                        .noneMatch(isStored))
                .toList();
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
        boolean keepsKey = keepsPrimaryKeys
                || (!withFormerKey.isEmpty()
                        && namesOf(table.oid(), table.name(), List.of()).stream()
                                .anyMatch(withFormerKey::containsValue));
        if (takesAll()) {
            return keepsKey ? table.with(table.membership(), table.attributes(), true) : table;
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
                        .toList(),
                keepsKey);
    }
}
