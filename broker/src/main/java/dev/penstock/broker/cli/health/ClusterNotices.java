package dev.penstock.broker.cli.health;

import dev.penstock.client.ClusterInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The lines about upgrades and skipped entries that {@code status} and {@code cluster} both print. */
public final class ClusterNotices {

    private ClusterNotices() {}

    /** Reason why an upgrade is not finished; empty if there is no upgrade. */
    public static Optional<String> upgrade(ClusterInfo cluster) {
        int newest = cluster.nodes().stream()
                .mapToInt(node -> Objects.requireNonNullElse(node.featureLevel(), 0))
                .max()
                .orElse(0);
        if (newest <= cluster.featureLevel()) {
            return Optional.empty();
        }
        List<String> inTheWay = new ArrayList<>();
        for (ClusterInfo.Node node : cluster.nodes()) {
            Integer level = node.featureLevel();
            if (level == null) {
                inTheWay.add(node.id() + " does not answer");
            } else if (level < newest) {
                inTheWay.add(node.id() + " runs an older version");
            }
        }
        return Optional.of("upgrade  not finished, feature level " + cluster.featureLevel() + " of " + newest + ": "
                + (inTheWay.isEmpty()
                        ? "all nodes run the new version; finish it with penstock cluster finalize-upgrade"
                        : String.join(", ", inTheWay)));
    }

    /** One line for each entry that was skipped with {@code penstock cluster skip-entry}. */
    public static List<String> skipped(ClusterInfo cluster) {
        return cluster.skippedEntries().stream()
                .map(entry -> "skipped  the Raft entry of term " + entry.term() + ", index " + entry.index()
                        + ": its commands took no effect")
                .toList();
    }
}
