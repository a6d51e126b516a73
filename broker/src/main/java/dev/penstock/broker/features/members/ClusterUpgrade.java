package dev.penstock.broker.features.members;

import java.util.concurrent.CompletableFuture;

/** The end of a rolling upgrade. */
public interface ClusterUpgrade {

    /**
     * Raises the cluster's feature level and returns it. No member can go back to a version that does not know it.
     * Fails with a refusal that names the members that prevent it.
     */
    CompletableFuture<Integer> finish();
}
