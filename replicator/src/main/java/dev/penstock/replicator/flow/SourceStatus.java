package dev.penstock.replicator.flow;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceProbe.Health;
import dev.penstock.replicator.feed.SourceProbe.WalSender;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.feed.SourceSession.SlotFacts;
import dev.penstock.replicator.gaps.TakeoverCheck;
import dev.penstock.replicator.watch.CoverageWatch;
import dev.penstock.replicator.watch.StallWatch;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Status of one source's replicator, for health, status and metrics. Written by its thread, read by any.
 *
 * @param code stable, for programs: {@code ok}, or the problem, such as {@code slot_missing} or {@code unreachable}
 * @param detail one sentence with the remedy; while ok empty, or what operators should know all the same
 * @param durable end LSN of the last transaction that a quorum has as a whole
 * @param confirmed LSN last reported to Postgres as flushed
 * @param serverEnd last known end of the server's WAL
 * @param retainedWalBytes last known amount of WAL that the slot retains; -1 if unknown
 * @param safeWalBytes last known {@code safe_wal_size} of the slot; -1 without a limit, or if unknown
 * @param seenMillis time of that report, since 1970 UTC; 0 if there was none
 * @param lastCommitMicros commit time of the last stored event, microseconds since 1970 UTC, 0 if none
 * @param reach how far the log has got in the WAL
 * @param coverage published tables, as last seen
 * @param valuesAsText number of values that did not parse as their type, or whose type was unknown, since this node
 *     began to lead
 * @param largestEventBytes size of the largest rendered event since then, to compare with the limit of one event
 * @param yieldedSeconds time since then for which the source has paused, so that consumers get their leases
 * @param unreadValues why events lack large values that the source should read
 */
public record SourceStatus(
        String source,
        State state,
        String code,
        Failure detail,
        Lsn durable,
        Lsn confirmed,
        Lsn serverEnd,
        long retainedWalBytes,
        long safeWalBytes,
        long seenMillis,
        long lastCommitMicros,
        Reach reach,
        Coverage coverage,
        long valuesAsText,
        long largestEventBytes,
        double yieldedSeconds,
        List<String> unreadValues) {

    /** Code of a source that gets no changes although Postgres writes WAL. */
    public static final String STALLED = "stalled";

    /** Code of a source that leaves its slot to another cluster until an operator decides. */
    public static final String SLOT_CONTESTED = TakeoverCheck.SLOT_CONTESTED;

    /** Code of a restored source that waits to see whether another cluster comes back to its slot. */
    public static final String SLOT_WATCHED = TakeoverCheck.SLOT_WATCHED;

    /**
     * Unlike the other positions, these can fall, because the next connection may lead to another server.
     *
     * @param walEnd where the WAL ended when Postgres last reported the slot
     * @param stored the log has all changes that were committed before this position
     */
    public record Reach(Lsn walEnd, Lsn stored) {
        public static final Reach UNKNOWN = new Reach(Lsn.ZERO, Lsn.ZERO);

        public static boolean isBehind(Lsn end, Lsn reached) {
            return StallWatch.isBehind(end, reached);
        }
    }

    public enum State {
        IDLE,
        CONNECTING,
        STREAMING,
        RETRYING,
        /** Waits for an operator. */
        STOPPED,
        /** Paused by an operator: nobody reads the slot. */
        PAUSED
    }

    /** Status of a source that an operator paused, before its slot was examined. */
    static SourceStatus paused(SourceConfig source, Lsn durable) {
        return paused(
                source,
                durable,
                new Health(
                        OptionalLong.empty(), durable, true, Optional.empty(), -1, -1, new WalSender(0, "", List.of())),
                0);
    }

    /**
     * @param durable 0/0 if the slot was never created
     * @param seen state of the slot
     */
    static SourceStatus paused(SourceConfig source, Lsn durable, Health seen, long seenMillis) {
        String code = "paused";
        String detail =
                "paused by an operator: nothing is lost, slot '" + source.slot() + "' keeps the WAL of all that is"
                        + " committed meanwhile; watch the disk of Postgres and max_slot_wal_keep_size, and resume in time";
        String lost = seen.slot().map(SlotFacts::lostBecause).orElse("");
        if (!lost.isEmpty()) {
            code = "slot_invalidated";
            detail = "paused by an operator, and meanwhile Postgres invalidated replication slot '" + source.slot()
                    + "' (" + lost + "): changes are missing. Resume the source, and the gap is recorded";
        } else if (seen.slot().isEmpty() && !seen.standby() && !durable.equals(Lsn.ZERO)) {
            code = "slot_missing";
            detail = "paused by an operator, and meanwhile replication slot '" + source.slot()
                    + "' was dropped: changes are missing. Resume the source, and the gap is recorded";
        }
        return new SourceStatus(
                source.name(),
                State.PAUSED,
                code,
                Failure.of(detail),
                durable,
                durable,
                durable.max(seen.walEnd()),
                seen.retainedWalBytes(),
                seen.safeWalBytes(),
                seenMillis,
                0,
                Reach.UNKNOWN,
                CoverageWatch.UNKNOWN,
                0,
                0,
                0,
                List.of());
    }

    public boolean isStalled() {
        return code.equals(STALLED);
    }

    public long lagBytes() {
        return serverEnd.isAfter(durable) ? serverEnd.minus(durable) : 0;
    }
}
