package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;

/**
 * A table as the catalog has it, which can be several migrations ahead of the slot.
 *
 * @param files digest of the files of the table or its partitions; 0 while they have their first ones
 * @param partitions those of all levels, by rising oid
 * @param attributes all that the table ever had, by rising number
 */
public record TableShape(
        int oid,
        TableName name,
        boolean published,
        boolean hasColumnList,
        List<TableVersion.Ancestor> ancestors,
        Relation.Identity identity,
        SourceSession.KeyFacts key,
        long files,
        List<Partition> partitions,
        List<Attribute> attributes) {

    /**
     * @param mayHaveBroughtRows true if a later transaction than its first has attached it, or if its statistics count rows
     * @param isLeaf false if it has partitions instead of a file
     * @param newFileBy 0 while it has its first file; then the transaction that gave it the present one, or that altered it later
     */
    public record Partition(int oid, boolean mayHaveBroughtRows, boolean isLeaf, int newFileBy) {}

    public enum Presence {
        PUBLISHED,
        /** The publication's list of columns leaves it out. */
        NOT_LISTED,
        /** It is generated, and the publication does not send it. */
        GENERATED,
        DROPPED
    }

    /**
     * @param alteredBy the transaction that added it, or last altered or dropped it
     * @param missing what rows have in it that were written before it was added, unless the table was rewritten since
     */
    public record Attribute(
            int number,
            Relation.Column column,
            Presence presence,
            boolean notNull,
            int alteredBy,
            TableColumn.OldRows missing) {

        public boolean isDropped() {
            return presence == Presence.DROPPED;
        }
    }

    public TableShape {
        ancestors = List.copyOf(ancestors);
        partitions = List.copyOf(partitions);
        attributes = List.copyOf(attributes);
    }

    public List<Attribute> publishedAttributes() {
        return attributes.stream()
                .filter(attribute -> attribute.presence == Presence.PUBLISHED)
                .toList();
    }

    /** Returns whether it is in the primary key, or without one in the index that is the replica identity. */
    public boolean isKey(Attribute attribute) {
        return key.primaryKey().isEmpty()
                ? identity != Relation.Identity.FULL && attribute.column.identity()
                : key.primaryKey().contains(attribute.column.name());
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
