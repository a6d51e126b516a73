package dev.penstock.raft.skip;

import java.util.Set;

/**
 * A node's report on entries that apply fails on. Travels between nodes.
 *
 * @param wanted an operator asked this node to skip them, and the cluster has not agreed yet
 * @param skipped the node has skipped them, or will
 * @param appliedIndex -1 while the node does not take part
 */
public record SkipReport(Set<EntryId> wanted, Set<EntryId> skipped, long appliedIndex) {

    /** Stands for a node that does not respond. */
    public static final SkipReport NONE = new SkipReport(Set.of(), Set.of(), -1);

    public SkipReport {
        wanted = Set.copyOf(wanted);
        skipped = Set.copyOf(skipped);
    }
}
