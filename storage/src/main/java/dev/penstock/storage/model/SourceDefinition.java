package dev.penstock.storage.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a source stores, beside the tables of its setup or of the nodes' configuration.
 *
 * @param takesUnnamedTables true for a source from before {@link Feature#SOURCE_DEFINITIONS}, which stores its whole publication
 * @param addedTables the names and patterns that were added to the source later
 * @param oldValues the names and patterns of the tables that are to have REPLICA IDENTITY FULL
 */
public record SourceDefinition(
        boolean takesUnnamedTables, List<String> addedTables, List<ExcludedColumn> excluded, List<String> oldValues) {

    /** The limit of the entries in all lists together. */
    public static final int MAX_ENTRIES = 5_000;

    public static final SourceDefinition EMPTY = new SourceDefinition(false, List.of(), List.of(), List.of());
    public static final SourceDefinition OF_OLD_SOURCE = new SourceDefinition(true, List.of(), List.of(), List.of());

    public SourceDefinition {
        addedTables = List.copyOf(addedTables);
        excluded = List.copyOf(excluded);
        oldValues = List.copyOf(oldValues);
    }

    public static SourceDefinition ofTables(List<String> tables) {
        return new SourceDefinition(false, tables, List.of(), List.of());
    }

    public static SourceDefinition ofExcluded(List<ExcludedColumn> columns) {
        return new SourceDefinition(false, List.of(), columns, List.of());
    }

    public static SourceDefinition ofOldValues(List<String> tables) {
        return new SourceDefinition(false, List.of(), List.of(), tables);
    }

    public SourceDefinition plus(SourceDefinition other) {
        return new SourceDefinition(
                takesUnnamedTables || other.takesUnnamedTables,
                union(addedTables, other.addedTables),
                union(excluded, other.excluded),
                union(oldValues, other.oldValues));
    }

    public SourceDefinition minus(SourceDefinition other) {
        return new SourceDefinition(
                takesUnnamedTables && !other.takesUnnamedTables,
                difference(addedTables, other.addedTables),
                difference(excluded, other.excluded),
                difference(oldValues, other.oldValues));
    }

    public int entries() {
        return addedTables.size() + excluded.size() + oldValues.size();
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    private static <T> List<T> difference(List<T> one, List<T> other) {
        Set<T> removed = Set.copyOf(other);
        return one.stream().filter(entry -> !removed.contains(entry)).toList();
    }
}
