package dev.penstock.replicator.feed;

import dev.penstock.replicator.identity.TableIdentity;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/**
 * A table with what decides whether it can be joined to others, as the catalog describes it.
 *
 * @param key the primary key, or else the index of the replica identity; empty if it has neither
 * @param foreignKeys its own and those that refer to it, including those that only partitions have
 * @param leaves the table itself, or its partitions
 * @param hidesRows whether row security applies to the source's role
 * @param rejections the writes that Postgres rejects once the table is published, with its partitions and children
 * @param sourceNamesTables true if it is not enough to add a table to the publication
 */
public record RelatedTable(
        TableName name,
        CatalogTable.Kind kind,
        List<Column> columns,
        List<String> key,
        List<Index> indexes,
        List<ForeignKey> foreignKeys,
        List<Leaf> leaves,
        boolean hasSchemaPrivilege,
        boolean hidesRows,
        List<RejectedWrites> rejections,
        boolean sourceNamesTables) {

    /**
     * @param readable whether the source's role may select it
     * @param nondeterministic whether it has such a collation
     * @param hasSpellings whether it ignores case, or has {@link KeySpelling#SEVERAL} spellings of a value for another reason
     * @param hasZone whether it is a timestamptz
     */
    public record Column(
            String name,
            boolean nullable,
            boolean readable,
            boolean nondeterministic,
            boolean hasSpellings,
            boolean hasZone) {}

    /** A valid index without a condition. An expression among its columns has an empty name. */
    public record Index(List<String> columns, boolean unique) {}

    public record ForeignKey(
            TableName child, List<String> childColumns, TableName parent, List<String> parentColumns) {}

    /**
     * A table that stores rows.
     *
     * @param ancestors the tables of which it is a partition
     * @param identity the columns that a delete has
     * @param published the facts for the guard, as they are once the table is published; empty if it is no table
     */
    public record Leaf(
            TableName name,
            List<TableName> ancestors,
            List<String> identity,
            List<Index> indexes,
            Optional<TableIdentity> published) {}

    public List<String> columnNames() {
        return columns.stream().map(Column::name).toList();
    }
}
