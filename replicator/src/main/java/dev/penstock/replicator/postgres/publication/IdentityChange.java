package dev.penstock.replicator.postgres.publication;

import dev.penstock.storage.model.IdentityAdvice;
import java.util.List;
import java.util.Map;

/**
 * What it takes to change the replica identity of some tables.
 *
 * @param tables by each table that was asked for, with its partitions and children
 * @param kept why some tables keep the identity that they have, which does not prevent the change of the others
 * @param estimates for the tables that get REPLICA IDENTITY FULL
 */
public record IdentityChange(Map<String, IdentityAdvice> tables, List<String> kept, List<WalEstimate> estimates) {

    public static final IdentityChange NONE = new IdentityChange(Map.of(), List.of(), List.of());

    public IdentityAdvice all() {
        return IdentityAdvice.ofAll(tables.values());
    }

    /** Returns the change of those tables that have no obstacle, and that the source's role may alter. */
    public IdentityAdvice runnable() {
        return IdentityAdvice.ofAll(
                tables.values().stream().filter(IdentityAdvice::isRunnable).toList());
    }
}
