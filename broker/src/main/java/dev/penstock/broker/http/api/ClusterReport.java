package dev.penstock.broker.http.api;

import dev.penstock.broker.Build;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** The cluster as this node knows it, also without a leader. {@code broker.boot} implements it; never blocks. */
public interface ClusterReport {

    CompletableFuture<Cluster> report();

    /**
     * @param leader node id; empty while there is none
     * @param featureLevel what all members know, as this node has applied it
     */
    record Cluster(
            String clusterId,
            Optional<String> leader,
            long term,
            int featureLevel,
            List<Node> nodes,
            List<Source> sources,
            List<SkippedEntry> skippedEntries) {
        public Cluster {
            nodes = List.copyOf(nodes);
            sources = List.copyOf(sources);
            skippedEntries = List.copyOf(skippedEntries);
        }
    }

    /** An entry of the Raft log that no node could apply, and that operators had the cluster skip. */
    record SkippedEntry(long term, long index) {}

    enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE,
        DOWN
    }

    /**
     * @param http scheme, host and port of its HTTP address
     * @param logEndOffset offset after the last event
     * @param digest empty while unknown
     * @param featureLevel of its program; empty while it is not reachable
     * @param build empty while it is not reachable, and for version 0.1.0, which does not report it
     */
    record Node(
            String id,
            String http,
            Role role,
            long term,
            long appliedIndex,
            long commitIndex,
            long logEndOffset,
            Optional<Digest> digest,
            OptionalInt featureLevel,
            Optional<Build> build) {}

    /** The chained digest of the log up to {@code offset}. */
    record Digest(long offset, String value) {}

    /**
     * @param state such as {@code streaming}, {@code stopped}
     * @param code {@code ok}, or a stable error code for programs
     * @param confirmedLsn reported to Postgres as flushed
     * @param durableLsn stored by a quorum
     * @param lagBytes WAL that no quorum has stored yet
     * @param detail one sentence with the error and its remedy; empty without one
     * @param uncovered existing tables that were in the publication before, and are not now
     */
    record Source(
            String name,
            String state,
            String code,
            String confirmedLsn,
            String durableLsn,
            long lagBytes,
            String detail,
            List<String> uncovered) {
        public Source {
            uncovered = List.copyOf(uncovered);
        }
    }
}
