package dev.penstock.broker.features.streams;

import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * What the leader needs for disk shares, beside the replicated state.
 *
 * @param defaultPercent {@code cluster.disk_share} of this node
 * @param formedAtLevel the feature level of the version that formed the cluster
 * @param smallestDiskBytes of all members; empty while no disk has been measured; does not wait
 */
public record DiskShareInputs(int defaultPercent, int formedAtLevel, Supplier<OptionalLong> smallestDiskBytes) {

    /** New streams keep everything, and no disk is known. */
    public static final DiskShareInputs NONE = new DiskShareInputs(0, 1, OptionalLong::empty);
}
