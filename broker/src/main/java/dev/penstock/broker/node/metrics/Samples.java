package dev.penstock.broker.node.metrics;

import dev.penstock.base.alerts.Alert;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Sources of a node's metrics. Each scrape calls each supplier once, on its own thread; suppliers may read the store.
 *
 * @param groups empty on a node that does not lead
 * @param freeDiskBytes free space on the disk of the data directory
 * @param diskFull true if new events are refused because the disk is full
 */
public record Samples(
        Supplier<Raft> raft,
        Supplier<List<Source>> sources,
        Supplier<List<Stream>> streams,
        Supplier<List<Group>> groups,
        Supplier<Http> http,
        LongSupplier freeDiskBytes,
        BooleanSupplier diskFull,
        Supplier<List<Alert>> alerts) {

    /**
     * @param leads true if this node is the leader, and ready
     * @param leaderKnown true if this node knows the leader
     * @param featureLevel feature level of the cluster, as applied here
     * @param behind on the leader: members with a lower feature level, or that do not respond
     * @param tlsExpirySeconds end of this node's certificate; 0 without one
     */
    public record Raft(
            boolean leads,
            boolean leaderKnown,
            long term,
            long appliedIndex,
            long commitIndex,
            int featureLevel,
            List<String> behind,
            long tlsExpirySeconds) {
        public Raft {
            behind = List.copyOf(behind);
        }
    }

    /**
     * Source that this node reads.
     *
     * @param retainedWalBytes negative if unknown
     * @param stalled true if no changes arrive although Postgres writes WAL
     * @param seenSeconds time since Postgres last reported the state of the slot; negative if it never did
     * @param valuesAsText since this node began to read the source
     * @param largestEventBytes since this node began to read the source
     * @param yieldedSeconds since this node began to read the source
     */
    public record Source(
            String name,
            boolean streaming,
            boolean stopped,
            long lagBytes,

            long retainedWalBytes,
            boolean stalled,
            double seenSeconds,
            int tables,
            int uncoveredTables,
            int runningBackfills,
            long backfillRows,
            long backfillRowsLeft,
            long valuesAsText,
            long largestEventBytes,
            double yieldedSeconds) {}

    /** @param endOffset offset after the last event */
    public record Stream(String name, long events, long bytes, long earliest, long endOffset) {}

    /**
     * @param oldestUnsettledSeconds 0 if every message is acknowledged
     * @param filterFailures since this node's start
     * @param missing number of tables and columns that the group selects and its source does not publish
     */
    public record Group(
            String name,
            long backlog,
            long inFlight,
            long delayed,
            long ready,
            double oldestUnsettledSeconds,
            long filterFailures,
            long lostAtMost,
            long exhausted,
            long deadLetters,
            long missing,
            boolean finished,
            boolean isBacklogKnown) {}

    /**
     * @param refusals since start, by limit
     * @param denials since start, by reason
     */
    public record Http(
            Map<String, Long> refusals,
            Map<String, Long> denials,
            long connections,
            long forwarded,
            long clientsGone,
            long answersGivenBack,
            long bufferedBodyBytes,
            long unsentResponseBytes,
            long tlsReloadFailures,
            long tlsExpirySeconds) {
        public Http {
            refusals = Map.copyOf(refusals);
            denials = Map.copyOf(denials);
        }
    }
}
