package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Selects tables by names and {@linkplain TablePattern patterns}. Immutable. */
public final class TableFilter {
    private final List<TablePattern> patterns = new ArrayList<>();
    private final Set<String> tables = new TreeSet<>();
    private final List<TableName> named = new ArrayList<>();

    /**
     * @param texts selected tables; empty = all
     * @throws IllegalArgumentException that names the invalid text
     */
    public TableFilter(List<String> texts) {
        for (String text : texts) {
            TablePattern pattern = TablePattern.parse(text);
            pattern.name().ifPresentOrElse(named::add, () -> patterns.add(pattern));
        }
        named.forEach(name -> tables.add(name.text()));
    }

    public boolean isEmpty() {
        return patterns.isEmpty() && tables.isEmpty();
    }

    /** Finds a schema with a dot also without its double quotes: an extra table is better than a missing one. */
    public boolean wants(String schema, String table) {
        if (isEmpty() || tables.contains(TableName.text(schema, table)) || tables.contains(schema + "." + table)) {
            return true;
        }
        for (TablePattern pattern : patterns) {
            if (pattern.matches(schema, table)) {
                return true;
            }
        }
        return false;
    }

    public boolean wants(TableName name) {
        return wants(name.schema(), name.table());
    }

    /** Only its name selects a derived table, because the rules that hide a reader's columns do not reach into documents. */
    public boolean wants(TableName name, boolean isDerived) {
        return isDerived ? names(name) : wants(name);
    }

    /** Returns whether the table is selected by its name, and not by a pattern. */
    public boolean names(TableName name) {
        return tables.contains(name.text());
    }

    /** Tables selected by name, in the given order. */
    public List<TableName> named() {
        return List.copyOf(named);
    }

    /** The entries with a wildcard, in the given order. */
    public List<TablePattern> patterns() {
        return List.copyOf(patterns);
    }

    /** True if it has a pattern, or selects everything. */
    public boolean isOpen() {
        return isEmpty() || !patterns.isEmpty();
    }
}
