package dev.penstock.storage.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One table of a document, with the tables that are joined to it.
 *
 * @param name of its member in the object above; empty for the root
 * @param columns those to show, or empty for all that are published. The root always shows its key.
 * @param many true for an array in the order of the table's key, false for one object or null
 * @param on empty for the root
 */
public record DocumentTree(
        String name,
        TableName table,
        List<String> columns,
        boolean many,
        List<Join> on,
        List<DocumentTree> with,
        Optional<Condition> where) {
    /** Selects the rows of a joined table. */
    public record Condition(String sql, List<String> columns) {
        public static final int FEATURE_LEVEL = 7;
    }

    /** The stored form has at most this many levels below the root. */
    public static final int MAX_DEPTH = 16;

    /** A column of this table that equals a column of the table above it in the tree. */
    public record Join(String column, String parentColumn) {}

    public DocumentTree {
        columns = List.copyOf(columns);
        on = List.copyOf(on);
        with = List.copyOf(with);
    }

    public DocumentTree(
            String name, TableName table, List<String> columns, boolean many, List<Join> on, List<DocumentTree> with) {
        this(name, table, columns, many, on, with, Optional.empty());
    }

    public static DocumentTree root(TableName table, List<String> columns, List<DocumentTree> with) {
        return new DocumentTree("", table, columns, false, List.of(), with);
    }

    /** Returns this table and all below it, each before those that are joined to it. */
    public Stream<DocumentTree> all() {
        return Stream.concat(Stream.of(this), with.stream().flatMap(DocumentTree::all));
    }

    /** Returns the number of levels below this table. */
    public int depth() {
        return with.stream().mapToInt(joined -> 1 + joined.depth()).max().orElse(0);
    }
}
