package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.SourceProbe.Health;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.watch.CoverageWatch;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.PlainTexts;
import java.util.List;
import java.util.Map;

/** Current {@link SourceStatus}. Written by the replicator's thread, read by any. */
final class StatusBoard {

    /** Code before the slot exists: commits are not for the log yet. */
    private static final String CONNECTING = "connecting";

    private static final Failure NOT_YET = Failure.of("the replicator is about to read the slot");

    private volatile SourceStatus status;

    /** Waits by number of the backfill. */
    private volatile Map<Long, BackfillWait> backfillWaits = Map.of();

    private double yieldedSeconds;
    private List<String> unreadValues = List.of();

    StatusBoard(String source) {
        this.status = new SourceStatus(
                source,
                SourceStatus.State.IDLE,
                CONNECTING,
                NOT_YET,
                Lsn.ZERO,
                Lsn.ZERO,
                Lsn.ZERO,
                -1,
                -1,
                0,
                0,
                SourceStatus.Reach.UNKNOWN,
                CoverageWatch.UNKNOWN,
                0,
                0,
                0,
                List.of());
    }

    SourceStatus status() {
        return status;
    }

    Map<Long, BackfillWait> backfillWaits() {
        return backfillWaits;
    }

    void backfillWaits(Map<Long, BackfillWait> now) {
        backfillWaits = now;
    }

    /** Counts from the next status on. */
    void yielded(long nanos) {
        yieldedSeconds += nanos / 1e9;
    }

    /** Counts from the next status on. */
    void unreadValues(List<String> causes) {
        unreadValues = causes;
    }

    void connecting() {
        state(SourceStatus.State.CONNECTING, CONNECTING, NOT_YET);
    }

    /** @param reason as the log has it: the code, a colon and the cause */
    void stoppedByGap(String reason) {
        PlainTexts.Gap gap = PlainTexts.gap(reason);
        state(
                SourceStatus.State.STOPPED,
                gap.code(),
                gap.cause()
                        .then(
                                ". Changes may be missing from here on; the source stays stopped until an operator runs 'penstock sources"
                                        + " resync', which reads all rows again, or 'penstock sources accept-gap', which goes on without them"));
    }

    /** Changes the state, and keeps the positions. */
    void state(SourceStatus.State state, String code, Failure detail) {
        SourceStatus was = status;
        status = new SourceStatus(
                was.source(),
                state,
                code,
                detail,
                was.durable(),
                was.confirmed(),
                was.serverEnd(),
                was.retainedWalBytes(),
                was.safeWalBytes(),
                was.seenMillis(),
                was.lastCommitMicros(),
                was.reach(),
                was.coverage(),
                was.valuesAsText(),
                was.largestEventBytes(),
                yieldedSeconds,
                unreadValues);
    }

    /** Records the state of the slot, whether or not it is read. */
    void seen(Health health, long nowMillis) {
        SourceStatus was = status;
        status = new SourceStatus(
                was.source(),
                was.state(),
                was.code(),
                was.detail(),
                was.durable(),
                was.confirmed(),
                was.serverEnd().max(health.walEnd()),
                health.retainedWalBytes(),
                health.safeWalBytes(),
                nowMillis,
                was.lastCommitMicros(),
                new SourceStatus.Reach(health.walEnd(), was.reach().stored()),
                was.coverage(),
                was.valuesAsText(),
                was.largestEventBytes(),
                yieldedSeconds,
                unreadValues);
    }

    /**
     * @param stall cause of a stalled stream, else empty
     * @param note what operators should know although changes arrive, else empty
     */
    void streaming(
            String stall,
            String note,
            FlushTracker flushed,
            Lsn serverEnd,
            long lastCommitMicros,
            Lsn stored,
            Coverage coverage,
            long valuesAsText,
            long largestEventBytes) {
        SourceStatus was = status;
        status = new SourceStatus(
                was.source(),
                SourceStatus.State.STREAMING,
                stall.isEmpty() ? "ok" : SourceStatus.STALLED,
                Failure.of(stall.isEmpty() ? note : stall),
                flushed.durable(),
                flushed.confirmed(),
                serverEnd.max(was.serverEnd()),
                was.retainedWalBytes(),
                was.safeWalBytes(),
                was.seenMillis(),
                Math.max(was.lastCommitMicros(), lastCommitMicros),
                new SourceStatus.Reach(was.reach().walEnd(), stored),
                coverage,
                valuesAsText,
                largestEventBytes,
                yieldedSeconds,
                unreadValues);
    }
}
