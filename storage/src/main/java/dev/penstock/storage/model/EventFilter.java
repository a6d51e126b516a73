package dev.penstock.storage.model;

import java.util.List;

/**
 * Filter of a group as its author wrote it. Stored and compared here; the broker evaluates it.
 *
 * @param tables names and {@linkplain TablePattern patterns}; empty = all
 * @param actions names of {@link Action}; empty = all
 * @param where filter expression; empty = none
 */
public record EventFilter(List<String> tables, List<String> actions, String where) {

    public static final EventFilter ALL = new EventFilter(List.of(), List.of(), "");

    public EventFilter {
        tables = List.copyOf(tables);
        actions = List.copyOf(actions);
    }

    /** Returns whether its only entry for tables is the pattern for all of them. */
    public boolean namesAllTables() {
        return !tables.isEmpty() && tables.stream().allMatch(TablePattern.ALL::equals);
    }

    public EventFilter withTables(List<String> others) {
        return new EventFilter(others, actions, where);
    }
}
