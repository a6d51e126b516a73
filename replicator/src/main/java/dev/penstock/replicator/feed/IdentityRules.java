package dev.penstock.replicator.feed;

import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.RowIdentity;
import java.util.List;

/** Decides what identifies the rows of a table: the key that its events show, and the columns by which they stay in order. Pure. */
public final class IdentityRules {

    private IdentityRules() {}

    /**
     * Returns the primary key if events can show it. A delete has only the columns of an identity index, so that index takes the place of
     * a primary key that it does not contain.
     *
     * @param key with the names that the relation has
     */
    public static KeyFacts key(TableShape table, KeyFacts key, Relation relation) {
        // The index of a partition may be unique only within it, and a root's index says nothing about the deletes of
        // its partitions.
        boolean isReplaceable = !table.keepsPrimaryKey() && !key.partitioned() && table.keyedAncestors() == 0;
        List<String> index = flagged(relation);
        return isReplaceable
                        && relation.identity() == Relation.Identity.INDEX
                        && !index.isEmpty()
                        && !index.containsAll(key.primaryKey())
                ? new KeyFacts(List.of(), key.deferrable(), key.partitioned())
                : key;
    }

    /**
     * Returns the columns that all events of a row have: the key if each delete has it, and else all that each delete has. The basis is
     * never {@code HASH}, because this does not know what a source hashes.
     *
     * @param key the columns of the events' key
     * @param partitions with the names that the relation has
     */
    public static RowIdentity identity(Relation relation, List<String> key, PartitionIdentity partitions) {
        boolean isWhole =
                partitions.exists() ? partitions.key().isEmpty() : relation.identity() == Relation.Identity.FULL;
        List<String> all =
                relation.columns().stream().map(Relation.Column::name).toList();
        List<String> inDeletes = isWhole ? all : partitions.key().orElseGet(() -> flagged(relation));
        boolean hasOnlyInserts = !isWhole && !partitions.exists() && inDeletes.isEmpty();

        if (!key.isEmpty() && (hasOnlyInserts || inDeletes.containsAll(key))) {
            return new RowIdentity(
                    RowIdentity.Basis.VALUES, all.stream().filter(key::contains).toList());
        }
        return hasOnlyInserts
                ? RowIdentity.NONE
                : new RowIdentity(
                        isWhole ? RowIdentity.Basis.WHOLE_ROW : RowIdentity.Basis.VALUES,
                        all.stream().filter(inDeletes::contains).toList());
    }

    private static List<String> flagged(Relation relation) {
        return relation.columns().stream()
                .filter(Relation.Column::identity)
                .map(Relation.Column::name)
                .toList();
    }
}
