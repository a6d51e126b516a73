package dev.penstock.raft.skip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a node may skip an entry that apply fails on. All nodes must skip it, or none: so it is skipped once
 * operators asked a majority of the cluster to, and by every node from then on. A node that has applied the entry
 * proves that it can be applied, which must not be ignored. Pure.
 */
final class SkipAgreement {

    sealed interface Decision {
        /** From now on this cannot be taken back: others may have seen it. */
        record Skip() implements Decision {}

        /** No operator asked to skip it: this version may be able to apply it. */
        record Apply() implements Decision {}

        record Wait(String why) implements Decision {}

        record Refuse(String message) implements Decision {}
    }

    private final String nodeId;
    private final Set<String> configured;

    /** @param configured node ids of the whole cluster, this one included */
    SkipAgreement(String nodeId, Set<String> configured) {
        this.nodeId = nodeId;
        this.configured = Set.copyOf(configured);
    }

    /**
     * @param wanted whether an operator asked this node to skip the entry
     * @param reports of the other nodes that responded
     */
    Decision decide(EntryId entry, boolean wanted, Map<String, SkipReport> reports) {
        Set<String> reported = new TreeSet<>(wanted ? Set.of(nodeId) : Set.of());
        List<String> missing = new ArrayList<>();
        List<String> applied = new ArrayList<>();
        for (String peer : new TreeSet<>(configured)) {
            SkipReport report = reports.getOrDefault(peer, SkipReport.NONE);
            if (report.skipped().contains(entry)) {
                return new Decision.Skip();
            } else if (report.wanted().contains(entry)) {
                reported.add(peer);
            } else if (!peer.equals(nodeId)) {
                missing.add(peer);
            }
            if (report.appliedIndex() >= entry.index()) {
                applied.add(peer);
            }
        }
        if (reported.isEmpty()) {
            return new Decision.Apply();
        }
        if (!applied.isEmpty()) {
            return new Decision.Refuse("The Raft entry of " + entry + " must not be skipped: node "
                    + String.join(", ", applied)
                    + " has applied it. Run the version of that node here and take the skip"
                    + " back (penstock cluster skip-entry --withdraw); if it is the same, replace this node (empty data"
                    + " directory, --join).");
        }
        if (reported.size() <= configured.size() / 2) {
            return new Decision.Wait("node " + String.join(", ", reported)
                    + " was told to skip it, and a majority has to be:" + " give the same command on one of "
                    + String.join(", ", missing) + " and start that node");
        }
        return new Decision.Skip();
    }
}
