package dev.penstock.broker.features.sources;

import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/** A change of the stored definition of a source. Pure. */
record DefinitionChange(SourceDefinition removed, SourceDefinition added) {

    static final DefinitionChange NONE = new DefinitionChange(SourceDefinition.EMPTY, SourceDefinition.EMPTY);

    /** Among the added tables, it keeps a source that had no list of tables storing its whole publication. */
    static final List<String> ALL_TABLES = List.of("*.*");

    /** Makes a source store only the tables that it names. */
    static final DefinitionChange TO_NAMED_TABLES = new DefinitionChange(
            SourceDefinition.OF_OLD_SOURCE.plus(SourceDefinition.ofTables(ALL_TABLES)), SourceDefinition.EMPTY);

    /** Returns whether a source with this definition stores its whole publication, whatever its list of tables says. */
    static boolean takesAll(SourceDefinition definition) {
        return !TO_NAMED_TABLES.applyTo(definition).equals(definition);
    }

    static DefinitionChange adding(SourceDefinition added) {
        return new DefinitionChange(SourceDefinition.EMPTY, added);
    }

    /**
     * Returns what has to go with a new list of tables, so that the source stops storing exactly those that were taken from its list.
     *
     * @param before the list of the source, if it exists. One that was removed and is added again keeps its definition.
     * @param known the tables that the source has stored
     */
    static DefinitionChange ofTables(
            SourceDefinition stored, Optional<List<String>> before, List<String> after, List<String> known) {
        if (after.isEmpty() || before.isEmpty()) {
            return NONE;
        }
        if (before.get().isEmpty()) {
            return stored.takesUnnamedTables() ? NONE : adding(SourceDefinition.ofTables(ALL_TABLES));
        }
        List<String> taken =
                before.get().stream().filter(table -> !after.contains(table)).toList();
        TableFilter named = new TableFilter(before.get());
        TableFilter kept = new TableFilter(after);
        List<TableName> tables = known.stream().map(TableName::parse).toList();
        if (!takesAll(stored) || tables.stream().noneMatch(table -> named.wants(table) && !kept.wants(table))) {
            return new DefinitionChange(SourceDefinition.ofTables(taken), SourceDefinition.EMPTY);
        }
        return new DefinitionChange(
                TO_NAMED_TABLES.removed.plus(SourceDefinition.ofTables(taken)),
                SourceDefinition.ofTables(tables.stream()
                        .filter(table -> !named.wants(table))
                        .map(TableName::exactText)
                        .toList()));
    }

    SourceDefinition applyTo(SourceDefinition definition) {
        return definition.minus(removed).plus(added);
    }
}
