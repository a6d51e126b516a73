package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableTrait;
import dev.penstock.storage.model.TableVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A table as the catalog has it, which can be several migrations ahead of the slot.
 *
 * @param kind {@code relkind}. Only {@code r} and {@code p} are tables.
 * @param keyedAncestors how many of the partitioned tables above it have a primary key
 * @param identityIndex the columns of the index that is the replica identity, in its order; empty if none is usable
 * @param key as Postgres has it. Events have {@link #eventKey}.
 * @param keepsPrimaryKey whether events show the primary key even if their deletes lack it, as they do below feature level 12
 * @param estimatedRows -1 if neither the table nor a partition was ever analyzed
 * @param files digest of the files of the table or its partitions; 0 while they have their first ones
 * @param partitions those of all levels, by rising oid
 * @param attributes all that the table ever had, by rising number
 * @param traits as far as the table itself shows them
 */
public record TableShape(
        int oid,
        TableName name,
        char kind,
        boolean unlogged,
        boolean isPartition,
        boolean hasChildren,
        int keyedAncestors,
        Membership membership,
        List<TableVersion.Ancestor> ancestors,
        Relation.Identity identity,
        List<String> identityIndex,
        SourceSession.KeyFacts key,
        boolean keepsPrimaryKey,
        PartitionIdentity partitionIdentity,
        long estimatedRows,
        long files,
        List<Partition> partitions,
        List<Attribute> attributes,
        Set<TableTrait> traits) {

    public static final Comparator<TableShape> BY_NAME =
            Comparator.comparing((TableShape table) -> table.name.schema()).thenComparing(table -> table.name.table());

    /**
     * @param attachedBy the transaction that has attached it; 0 if that has also created it
     * @param mayHaveBroughtRows false if it was created as a partition, or if its first transaction has attached it and it was found empty
     * @param isLeaf false if it has partitions instead of a file
     * @param newFileBy 0 while it has its first file; then the transaction that gave it the present one, or that altered it later
     */
    public record Partition(int oid, int attachedBy, boolean mayHaveBroughtRows, boolean isLeaf, int newFileBy) {}

    /**
     * How the publication has a table.
     *
     * @param terms a positive digest of the entries by which its changes are sent, under any name; 0 if they are not sent. An entry that
     *     is dropped and added again is another one.
     * @param published whether changes are sent under the table's own name
     * @param filtered the columns that the row filter reads
     * @param isUnnamed true if Postgres sends the changes, and the source drops them because its definition does not name the table
     */
    public record Membership(
            long terms,
            boolean published,
            boolean hasColumnList,
            boolean hasRowFilter,
            List<String> filtered,
            boolean isUnnamed) {

        Membership asUnnamed() {
            return new Membership(0, false, hasColumnList, hasRowFilter, filtered, true);
        }
    }

    public enum Presence {
        PUBLISHED,
        /** The publication's list of columns leaves it out. */
        NOT_LISTED,
        /** Postgres sends it, and the source's definition leaves it out. */
        EXCLUDED,
        /** It is generated, and the publication does not send it. */
        GENERATED,
        DROPPED
    }

    /**
     * @param toastable whether Postgres stores a large value of it out of line
     * @param nondeterministic whether it has such a collation
     * @param alteredBy the transaction that added it, or last altered or dropped it
     * @param missing what rows have in it that were written before it was added, unless the table was rewritten since
     */
    public record Attribute(
            int number,
            Relation.Column column,
            Presence presence,
            boolean generated,
            boolean toastable,
            boolean notNull,
            boolean nondeterministic,
            int alteredBy,
            TableColumn.OldRows missing) {

        public String name() {
            return column.name();
        }

        public boolean isDropped() {
            return presence == Presence.DROPPED;
        }

        Attribute asExcluded() {
            return new Attribute(
                    number,
                    column,
                    Presence.EXCLUDED,
                    generated,
                    toastable,
                    notNull,
                    nondeterministic,
                    alteredBy,
                    missing);
        }
    }

    public TableShape {
        ancestors = List.copyOf(ancestors);
        partitions = List.copyOf(partitions);
        attributes = List.copyOf(attributes);
        traits = Set.copyOf(traits);
    }

    TableShape with(Membership other, List<Attribute> others, boolean keepsKey) {
        return new TableShape(
                oid,
                name,
                kind,
                unlogged,
                isPartition,
                hasChildren,
                keyedAncestors,
                other,
                ancestors,
                identity,
                identityIndex,
                key,
                keepsKey,
                partitionIdentity,
                estimatedRows,
                files,
                partitions,
                others,
                traits);
    }

    public boolean isTable() {
        return kind == 'r' || kind == 'p';
    }

    /** Returns whether it has a file of its own, whose updates and deletes Postgres checks against its replica identity. */
    public boolean storesRows() {
        return kind == 'r';
    }

    public boolean published() {
        return membership.published;
    }

    public boolean hasColumnList() {
        return membership.hasColumnList;
    }

    public boolean hasIdentity() {
        return identity == Relation.Identity.FULL || !identityIndex.isEmpty();
    }

    /** Returns the names of the attributes that pass a test and are not dropped. */
    public List<String> columns(Predicate<Attribute> test) {
        return attributes.stream()
                .filter(one -> !one.isDropped() && test.test(one))
                .map(Attribute::name)
                .toList();
    }

    /** Returns the entries of a source's definition for the attributes that pass a test and are not dropped. */
    public List<ExcludedColumn> asExcluded(Predicate<Attribute> test) {
        return attributes.stream()
                .filter(one -> !one.isDropped() && test.test(one))
                .map(one -> new ExcludedColumn(name, one.name(), oid, one.number))
                .toList();
    }

    public List<String> publishedColumns() {
        return columns(one -> one.presence == Presence.PUBLISHED);
    }

    /** Returns the columns of the replica identity, whether they are published or not. */
    public List<String> identityColumns() {
        return identity == Relation.Identity.FULL ? columns(one -> true) : identityIndex;
    }

    public List<Attribute> publishedAttributes() {
        return attributes.stream()
                .filter(attribute -> attribute.presence == Presence.PUBLISHED)
                .toList();
    }

    /** Returns the primary key as far as events show it. */
    public SourceSession.KeyFacts eventKey() {
        return identity == Relation.Identity.INDEX ? IdentityRules.key(this, key, relation()) : key;
    }

    /** Returns the columns of the events' key: the primary key, or else the index that is the replica identity. */
    public List<String> keyColumns() {
        List<String> primaryKey = eventKey().primaryKey();
        return primaryKey.isEmpty() ? identityIndex : primaryKey;
    }

    public boolean isKey(Attribute attribute) {
        return keyColumns().contains(attribute.name());
    }

    /** Returns what the stream announces before the next row that is written. */
    public Relation relation() {
        return new Relation(
                oid,
                name.schema(),
                name.table(),
                identity,
                publishedAttributes().stream().map(Attribute::column).toList());
    }

    /** Returns a digest that changes when one of the attributes up to this number is altered. */
    public long alterations(int lastAttribute) {
        return attributes.stream()
                .limit(lastAttribute)
                .mapToLong(Attribute::alteredBy)
                .reduce(1, (digest, xid) -> digest * 1_000_003 + xid);
    }
}
