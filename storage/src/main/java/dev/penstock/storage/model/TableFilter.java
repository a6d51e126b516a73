package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Selects tables by names and {@linkplain TablePattern patterns}. Immutable. */
public final class TableFilter {
    private static final Pattern OF_REPACK = Pattern.compile("(log|table)_\\d+");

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

    /** Returns whether pg_repack keeps the rows of another table in this one. Only an entry that names its schema selects it. */
    public static boolean isWorkTable(String schema, String table) {
        return schema.equals("repack") && OF_REPACK.matcher(table).matches();
    }

    public boolean isEmpty() {
        return patterns.isEmpty() && tables.isEmpty();
    }

    /** Finds a schema with a dot also without its double quotes: an extra table is better than a missing one. */
    public boolean wants(String schema, String table) {
        boolean isWork = isWorkTable(schema, table);
        if ((isEmpty() && !isWork)
                || tables.contains(TableName.text(schema, table))
                || tables.contains(schema + "." + table)) {
            return true;
        }
        for (TablePattern pattern : patterns) {
            if (pattern.matches(schema, table) && (!isWork || pattern.schema().isPresent())) {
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
