package dev.penstock.replicator.feed;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableColumn;
import java.util.List;

/**
 * One table of a document, as the catalog has it.
 *
 * @param index its place in {@link DocumentPlan#tables()}
 * @param parent index of the table above it; -1 for the root
 * @param columns all that are read, in the table's order. Their ids are their attribute numbers.
 * @param shown those of them that documents have, and then the due time of a timer
 * @param key empty if it has none that is published
 * @param rowFilter of the publication, as SQL; empty if there is none
 * @param membership changes when the table leaves the publication and returns, and with the publication's options
 */
public record JoinedTable(
        int index,
        int parent,
        DocumentTree tree,
        int oid,
        List<TableColumn> columns,
        List<TableColumn> shown,
        List<String> key,
        OldRows oldRows,
        String rowFilter,
        long membership,
        boolean partitioned,
        List<Partition> partitions) {

    /** How the builder learns what a row was before an update or a delete. */
    public enum OldRows {
        /** Events have the whole old row. */
        WHOLE,
        /** Events have the old values of the join columns. */
        JOIN_COLUMNS,
        /** Events have the old key, under which the builder stores the values of the join columns. */
        LINKS,
        /** Any document may have had the row. */
        UNKNOWN
    }

    /** @param files changes when it is truncated, for which Postgres may send no event */
    public record Partition(long oid, long files, boolean mayHaveBroughtRows) {}

    public boolean isRoot() {
        return parent < 0;
    }

    /** Returns the columns that lead from a row to its documents. Those of the root are its key. */
    public List<String> joinColumns() {
        return isRoot()
                ? key
                : tree.on().stream().map(DocumentTree.Join::column).toList();
    }

    public TableColumn column(String name) {
        return columns.stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the type as which values of a key or a join are given to Postgres. It stays when a migration only changes a width. */
    public static String widestType(ColumnType type) {
        if (type.kind() != ColumnType.Kind.BUILT_IN) {
            return type.sql();
        }
        return switch (type.name()) {
            case "int2", "int4", "int8" -> "bigint";
            case "varchar" -> "text";
            default -> type.sql();
        };
    }
}
