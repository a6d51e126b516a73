package dev.penstock.replicator.feed;

import java.util.List;
import java.util.Optional;

/**
 * The replica identities of the partitions of a table. They decide what its deletes have, whatever identity the root has.
 *
 * @param hasFull whether one of them is FULL
 * @param key the columns that all those have which are an index; empty if none is an index
 */
public record PartitionIdentity(boolean hasFull, Optional<List<String>> key) {

    public static final PartitionIdentity NONE = new PartitionIdentity(false, Optional.empty());

    public boolean exists() {
        return hasFull || key.isPresent();
    }
}
