package dev.penstock.client;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * State of the cluster.
 *
 * @param leader id of the leader; null while there is none
 * @param featureLevel feature level of the cluster; lower than that of a node until an upgrade is finished
 * @param skippedEntries entries of the Raft log that operators skipped, because no node could apply them
 * @param node id of the node that has answered
 * @param mayFail number of further members that can fail while the cluster still serves
 * @param history null until the cluster has one
 */
public record ClusterInfo(
        String clusterId,
        @Nullable String leader,
        long term,
        List<Node> nodes,
        List<Source> sources,
        int featureLevel,
        List<SkippedEntry> skippedEntries,
        String node,
        Integer mayFail,
        @Nullable History history) {

    public ClusterInfo {
        skippedEntries = List.copyOf(Objects.requireNonNullElse(skippedEntries, List.of()));
        nodes = List.copyOf(nodes);
        sources = List.copyOf(sources);
    }

    /**
     * The identity of the cluster's data. A restored cluster has a new one.
     *
     * @param origin {@code founded}, {@code upgraded} or {@code restored}
     * @param ancestors the histories from which it was restored, its parent first
     */
    public record History(
            String id, String origin, @Nullable String begunAt, List<Ancestor> ancestors) {
        public History {
            ancestors = List.copyOf(ancestors);
        }
    }

    /**
     * @param id null if the backup had no identity
     * @param logIndex Raft index of the backup
     */
    public record Ancestor(@Nullable String id, String clusterId, long logIndex) {}

    /** Skipped entry: none of its commands took effect. */
    public record SkippedEntry(long term, long index) {}

    /**
     * @param http URL for clients
     * @param role leader, follower, candidate or down
     * @param logEndOffset offset after the last event
     * @param digest null while unknown
     * @param featureLevel feature level of its version; null while it does not respond
     * @param version of its program; null while it does not respond
     * @param commit that its program was built from; null if the version is
     * @param inStep whether it follows the leader closely enough to count for the majority
     * @param lagEntries committed entries of the Raft log that it has not applied; null while it does not respond
     * @param disk null while it does not respond
     */
    public record Node(
            String id,
            String http,
            String role,
            long term,
            long appliedIndex,
            long commitIndex,
            String logEndOffset,
            @Nullable Digest digest,
            @Nullable Integer featureLevel,
            @Nullable String version,
            @Nullable String commit,
            Boolean inStep,
            @Nullable Long lagEntries,
            @Nullable Disk disk) {}

    /**
     * The disk of a node's data directory.
     *
     * @param totalBytes 0 if it is unknown
     * @param minFreeBytes {@code storage.min_free}
     * @param full whether it has no room for new events
     * @param stalled whether it has finished no write for some seconds
     */
    public record Disk(long freeBytes, long totalBytes, long minFreeBytes, boolean full, boolean stalled) {}

    /** Chained digest of the log up to an offset: equal on all nodes. */
    public record Digest(String offset, String value) {}

    /**
     * @param code {@code ok}, or the code of the problem; stable, for programs
     * @param lagBytes WAL that no quorum has stored yet
     * @param detail problem, or reason why Postgres retains WAL, with the remedy; else null
     * @param uncovered existing tables that have left the publication
     */
    public record Source(
            String name,
            String state,
            String code,
            String confirmedLsn,
            String durableLsn,
            long lagBytes,
            @Nullable String detail,
            List<String> uncovered) {

        public Source {
            // Absent if there are none.
            uncovered = List.copyOf(Objects.requireNonNullElse(uncovered, List.of()));
        }
    }
}
