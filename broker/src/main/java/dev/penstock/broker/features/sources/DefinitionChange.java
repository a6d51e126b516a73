package dev.penstock.broker.features.sources;

import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/** A change of the stored definition of a source. Pure. */
record DefinitionChange(SourceDefinition removed, SourceDefinition added) {

    static final DefinitionChange NONE = new DefinitionChange(SourceDefinition.EMPTY, SourceDefinition.EMPTY);

    private static final List<String> ALL_TABLES = List.of("*.*");

    static DefinitionChange adding(SourceDefinition added) {
        return new DefinitionChange(SourceDefinition.EMPTY, added);
    }

    /**
     * Returns what has to go with a new list of tables, so that the source stops storing exactly those that were taken from its list.
     *
     * @param before the list of the source, if it exists
     * @param known the tables that the source has stored
     */
    static DefinitionChange ofTables(
            SourceDefinition stored, Optional<List<String>> before, List<String> after, List<String> known) {
        if (after.isEmpty()) {
            return NONE;
        }
        if (before.isEmpty()) {
            return new DefinitionChange(
                    new SourceDefinition(stored.takesUnnamedTables(), stored.addedTables(), List.of(), List.of()),
                    SourceDefinition.EMPTY);
        }
        if (before.get().isEmpty()) {
            return stored.takesUnnamedTables() ? NONE : adding(SourceDefinition.ofTables(ALL_TABLES));
        }
        List<String> taken =
                before.get().stream().filter(table -> !after.contains(table)).toList();
        if (taken.isEmpty()) {
            return NONE;
        }
        boolean takesAll = stored.takesUnnamedTables() || stored.addedTables().containsAll(ALL_TABLES);
        TableFilter named = new TableFilter(before.get());
        List<String> gained = known.stream()
                .map(TableName::parse)
                .filter(table -> takesAll && !named.wants(table))
                .map(TableName::exactText)
                .toList();
        return new DefinitionChange(
                SourceDefinition.OF_OLD_SOURCE
                        .plus(SourceDefinition.ofTables(taken))
                        .plus(SourceDefinition.ofTables(ALL_TABLES)),
                SourceDefinition.ofTables(gained));
    }

    SourceDefinition applyTo(SourceDefinition definition) {
        return definition.minus(removed).plus(added);
    }
}
