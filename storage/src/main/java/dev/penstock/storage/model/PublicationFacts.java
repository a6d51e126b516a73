package dev.penstock.storage.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the catalog of Postgres says about a publication, as far as it explains why a table, a column or an action is not
 * in the events. The replicator reads it for the broker; it is not stored.
 *
 * @param name empty while nothing is known
 * @param leftOut actions that are not published
 * @param tables published tables by {@linkplain TableName#text() name}
 * @param unpublished other relations by name; not all of them in a database with thousands
 * @param listed the names and patterns that create a publication of the same tables
 * @param laterColumns by table, the columns that its list leaves out and that are newer than the list
 * @param unlogged the tables that the publication or the source's patterns would cover if they were logged
 * @param identities what the guard says about the tables
 */
public record PublicationFacts(
        String name,
        boolean allTables,
        List<String> leftOut,
        Map<String, Table> tables,
        Map<String, Unpublished> unpublished,
        List<String> listed,
        Map<String, List<String>> laterColumns,
        List<Unlogged> unlogged,
        DatabaseLocale locale,
        ReplicaIdentities identities,
        CaptureFacts capture) {
    public static final PublicationFacts UNKNOWN = new PublicationFacts("", false, List.of(), Map.of(), Map.of());

    public PublicationFacts {
        leftOut = List.copyOf(leftOut);
        tables = Map.copyOf(tables);
        unpublished = Map.copyOf(unpublished);
        listed = List.copyOf(listed);
        laterColumns = Map.copyOf(laterColumns);
        unlogged = List.copyOf(unlogged);
    }

    public PublicationFacts(
            String name,
            boolean allTables,
            List<String> leftOut,
            Map<String, Table> tables,
            Map<String, Unpublished> unpublished) {
        this(
                name,
                allTables,
                leftOut,
                tables,
                unpublished,
                List.of(),
                Map.of(),
                List.of(),
                DatabaseLocale.PLAIN,
                ReplicaIdentities.UNKNOWN,
                CaptureFacts.NONE);
    }

    public PublicationFacts withUnlogged(List<Unlogged> found) {
        return new PublicationFacts(
                name,
                allTables,
                leftOut,
                tables,
                unpublished,
                listed,
                laterColumns,
                found,
                locale,
                identities,
                capture);
    }

    public PublicationFacts withIdentities(ReplicaIdentities found) {
        return new PublicationFacts(
                name, allTables, leftOut, tables, unpublished, listed, laterColumns, unlogged, locale, found, capture);
    }

    /** True if a column list or a row filter keeps values out. */
    public boolean isRestricted() {
        return tables.values().stream()
                .anyMatch(table -> table.hasColumnList() || !table.rowFilter().isEmpty());
    }

    /**
     * A published table.
     *
     * @param key columns that {@code metadata.key} may have
     * @param unlisted columns that the source excludes, or that the publication's column list leaves out
     * @param generated generated columns that are not published
     * @param rowFilter the publication's condition in SQL; empty if there is none
     * @param toastable published columns whose large values Postgres stores out of line
     * @param types of the published columns
     */
    public record Table(
            List<String> key,
            List<String> unlisted,
            List<String> generated,
            boolean hasColumnList,
            String rowFilter,
            boolean partitioned,
            List<String> toastable,
            Map<String, ColumnType> types) {
        public Table {
            key = List.copyOf(key);
            unlisted = List.copyOf(unlisted);
            generated = List.copyOf(generated);
            toastable = List.copyOf(toastable);
            types = Map.copyOf(types);
        }
    }

    /**
     * @param ancestors the partitioned tables above a partition, from its parent on
     * @param rejection present if Postgres would reject its writes once it is logged, and thus published
     */
    public record Unlogged(TableName table, List<TableName> ancestors, Optional<RejectedWrites> rejection) {
        public Unlogged {
            ancestors = List.copyOf(ancestors);
        }

        /** Returns whether the test holds for the table or for one above it. */
        public boolean isPartOf(Predicate<TableName> test) {
            return test.test(table) || ancestors.stream().anyMatch(test);
        }

        /** Returns the statements that make it logged; none if no statement keeps it writable. */
        public List<String> cure() {
            List<String> first = rejection.map(RejectedWrites::cure).orElse(List.of());
            return rejection.isPresent() && first.isEmpty()
                    ? List.of()
                    : Stream.concat(first.stream(), Stream.of("ALTER TABLE " + table.sql() + " SET LOGGED"))
                            .toList();
        }

        /** Returns why there is no {@link #cure}, or an empty text if there is one. */
        public String obstacle() {
            return rejection
                    .filter(one -> one.cure().isEmpty())
                    .map(one -> "Once it is logged, " + one.obstacle())
                    .orElse("");
        }

        /** Returns the cure or the obstacle, as the end of a sentence such as "If you need its changes, ". */
        public String advice() {
            return cure().isEmpty()
                    ? "make " + table.text() + " logged later. " + obstacle()
                    : "run `" + String.join("; ", cure()) + "`";
        }
    }

    /** @param root name of the topmost partitioned table of a partition; else empty */
    public record Unpublished(Kind kind, String root) {}

    /** Why a relation has no events under its name, and what publishing it would take. */
    public enum Kind {
        TABLE,

        UNLOGGED,
        /** A view or a foreign table. */
        NO_TABLE,
        /** Its changes have the names of its partitions. */
        BY_PARTITIONS,
        /** Its changes have the name of a partitioned table above it. */
        BY_ROOT
    }

    /** The beginning of a statement that changes the publication. */
    public String alter() {
        return "ALTER PUBLICATION " + TableName.quoted(name);
    }

    /** Returns the statement that publishes all actions; none if Postgres would then reject the writes of a table. */
    public List<String> publishAll() {
        return identities.rejectedWithAllActions().isPresent()
                ? List.of()
                : List.of(alter() + " SET (publish = 'insert, update, delete, truncate')");
    }

    /** Returns why there is no statement to {@link #publishAll}, or an empty text if there is one. */
    public String obstacleToAllActions() {
        return identities
                .rejectedWithAllActions()
                .map(one -> "With all actions, " + one.obstacle())
                .orElse("");
    }

    /**
     * Statements that replace a table's column list, and keep its row filter. They are one transaction, so that no change
     * is lost between them.
     *
     * @param columns empty for all columns
     */
    public String setColumnList(String table, List<String> columns) {
        return "BEGIN; " + String.join("; ", columnListStatements(table, columns)) + "; COMMIT";
    }

    /** The statements of {@link #setColumnList}, which must run in one transaction. */
    public List<String> columnListStatements(String table, List<String> columns) {
        Table known = tables.get(table);
        return columnListStatements(name, TableName.parse(table), columns, known == null ? "" : known.rowFilter());
    }

    /** Returns the same for any publication. */
    public static List<String> columnListStatements(
            String publication, TableName table, List<String> columns, String rowFilter) {
        String alter = "ALTER PUBLICATION " + TableName.quoted(publication);
        String list = columns.stream().map(TableName::quoted).collect(Collectors.joining(", "));
        return List.of(
                alter + " DROP TABLE ONLY " + table.sql(),
                alter + " ADD TABLE ONLY " + table.sql()
                        + (columns.isEmpty() ? "" : " (" + list + ")")
                        + (rowFilter.isEmpty() ? "" : " WHERE (" + rowFilter + ")"));
    }
}
