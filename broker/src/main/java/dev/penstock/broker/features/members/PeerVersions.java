package dev.penstock.broker.features.members;

import dev.penstock.raft.disk.StartRefused;
import dev.penstock.storage.model.Feature;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Whether this node can work beside the versions that the other members run. As a leader it would raise the cluster to
 * {@link Feature#LOWEST_SERVED_LEVEL}, at which an older node halts.
 *
 * @param appliedLevel the feature level of this node's state, which is asked for only if an old member has answered
 * @param answers of the other members that run
 */
record PeerVersions(String nodeId, IntSupplier appliedLevel, List<Introduction> answers) {

    /** The release that has {@link Feature#LOWEST_SERVED_LEVEL}. */
    private static final String OLDEST_PEER = "0.8.0";

    Optional<StartRefused> refusal() {
        List<String> old = answers.stream()
                .filter(other -> other.level() < Feature.LOWEST_SERVED_LEVEL)
                .map(other -> other.report().nodeId())
                .sorted()
                .toList();
        if (old.isEmpty() || isRaised()) {
            return Optional.empty();
        }
        return Optional.of(new StartRefused(
                StartRefused.Reason.OLD_PEER,
                ("Node %1$s cannot run beside %2$s, because the version there is older than %3$s. To keep the cluster running,"
                                + " install %3$s on this node, upgrade the others to %3$s one by one, and then upgrade all to this version."
                                + " Or stop all nodes, install this version on each, and start them again (docs/production/upgrade.md).")
                        .formatted(nodeId, String.join(" and ", old), OLDEST_PEER)));
    }

    /** An old node then halts by itself, and must not take the others with it. */
    private boolean isRaised() {
        return appliedLevel.getAsInt() >= Feature.LOWEST_SERVED_LEVEL
                || answers.stream().anyMatch(other -> other.appliedLevel() >= Feature.LOWEST_SERVED_LEVEL);
    }

    /** A silent member may be an old one. So a majority must have answered, which then goes on whatever the others run. */
    boolean allowRaise(int members) {
        return refusal().isEmpty() && answers.size() + 1 > members / 2;
    }
}
