package dev.penstock.replicator.identity;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.stream.Stream;

/**
 * All that decides whether Postgres accepts the updates and deletes of one table or partition.
 *
 * @param isChecked false for a partitioned table, which has no rows, and for an unlogged one, which no publication sends
 * @param owned whether the source's role may alter it
 * @param index the columns of the index that is its replica identity; none if it has no usable one
 * @param primaryKey none if it has no primary key
 * @param isKeyedByIndex whether the key of its events is the identity index, although it has a primary key
 * @param entries one for each publication of the database that covers it
 */
public record TableIdentity(
        TableName name,
        boolean isChecked,
        boolean owned,
        Relation.Identity identity,
        List<String> index,
        List<String> primaryKey,
        boolean isKeyDeferrable,
        boolean isKeyedByIndex,
        Generated generated,
        List<Entry> entries) {

    /** The generated columns. There are none before Postgres 18, which is the first version that checks them. */
    public record Generated(List<String> stored, List<String> virtual) {}

    /**
     * How a publication has a table.
     *
     * @param sendsGenerated whether it has {@code publish_generated_columns = stored}
     * @param listedAs the table whose column list and row filter apply, which is an ancestor if partitions are published as their root
     * @param columns none if there is no column list
     * @param filtered the columns that the row filter reads
     * @param rowFilter in SQL, and known only if there is a column list too
     */
    public record Entry(
            String publication,
            boolean updates,
            boolean deletes,
            boolean sendsGenerated,
            TableName listedAs,
            List<String> columns,
            List<String> filtered,
            String rowFilter) {

        Entry withGenerated() {
            return new Entry(publication, updates, deletes, true, listedAs, columns, filtered, rowFilter);
        }

        Entry withColumns(List<String> list) {
            return new Entry(publication, updates, deletes, sendsGenerated, listedAs, list, filtered, rowFilter);
        }

        Entry withAllActions() {
            return new Entry(publication, true, true, sendsGenerated, listedAs, columns, filtered, rowFilter);
        }
    }

    /** Returns the table as it is once it is logged, and this publication sends all its changes. */
    public TableIdentity publishedBy(String publication, boolean sendsGenerated, boolean storesRows) {
        Entry own = entries.stream()
                .filter(entry -> entry.publication.equals(publication))
                .findFirst()
                .map(Entry::withAllActions)
                .orElseGet(() -> new Entry(publication, true, true, sendsGenerated, name, List.of(), List.of(), ""));
        List<Entry> all = Stream.concat(
                        Stream.of(own), entries.stream().filter(entry -> !entry.publication.equals(publication)))
                .toList();
        return new TableIdentity(
                name, storesRows, owned, identity, index, primaryKey, isKeyDeferrable, isKeyedByIndex, generated, all);
    }

    boolean isFull() {
        return identity == Relation.Identity.FULL;
    }

    TableIdentity withFull() {
        return with(Relation.Identity.FULL, List.of());
    }

    TableIdentity withDefault() {
        return with(Relation.Identity.DEFAULT, isKeyDeferrable ? List.of() : primaryKey);
    }

    TableIdentity with(Relation.Identity other, List<String> columns) {
        return new TableIdentity(
                name,
                isChecked,
                owned,
                other,
                columns,
                primaryKey,
                isKeyDeferrable,
                isKeyedByIndex,
                generated,
                entries);
    }

    TableIdentity withEntries(List<Entry> others) {
        return new TableIdentity(
                name,
                isChecked,
                owned,
                identity,
                index,
                primaryKey,
                isKeyDeferrable,
                isKeyedByIndex,
                generated,
                others);
    }
}
