package dev.penstock.replicator.log;

import dev.penstock.replicator.envelope.QueueMessage;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The part of a {@link ReplicatedLog} for the stream itself. It appends events, raises the bound, and stops and resumes the source.
 *
 * <p>Every future completes normally with the outcome, or exceptionally if that is <em>unknown</em> (lost
 * leadership, time-out): the command may still be applied, now or later. After an unknown outcome the replicator drops
 * its connection and pending appends, and continues from {@link #state()}; compare-and-append makes a repetition
 * harmless.
 */
public interface SourceLog {
    /** Source as applied on this node, the leader; empty if the log does not know it. */
    Optional<SourceState> state();

    /** Commits an entry without effect. That proves that no later leader existed at the time of the call. */
    CompletableFuture<Outcome> confirmLeadership();

    /** Records that publication and slot are about to be created. */
    CompletableFuture<Outcome> recordIntent(String database, String slot, String publication);

    /** Returns whether the cluster's feature level has this feature, as applied on this node. Cheap once it has. */
    boolean mayStore(Feature feature);

    /** Empty until the cluster has its identity. */
    Optional<ClusterHistory> history();

    /** Whether the source may read its slot, as applied on this node. */
    SlotClaim slotClaim();

    CompletableFuture<Outcome> recordClaim(SlotClaim claim);

    /** Records that both exist, and where the slot begins. */
    CompletableFuture<Outcome> recordReady(String systemId, int timeline, Lsn consistentPoint);

    /** Appends in the order of calls. Several appends may be pending. */
    CompletableFuture<AppendOutcome> append(EventBatch batch);

    /**
     * Raises the confirmed bound, with nothing pending after {@code previous}. Refused for another last position: only
     * an accepted bound is reported to Postgres.
     */
    CompletableFuture<Outcome> raiseBound(SourcePosition previous, Lsn bound);

    /**
     * Records that the server streams from a later timeline and had everything up to {@code previous}. Refused for
     * another last position, which then has to be compared.
     */
    CompletableFuture<Outcome> recordTimeline(SourcePosition previous, int timeline);

    /**
     * Accepts a gap for an operator: the next epoch begins at the given evidence. Refused unless the source is stopped
     * with {@code previous} as its last position.
     */
    CompletableFuture<Outcome> resume(
            SourcePosition previous, int epoch, String systemId, int timeline, Lsn consistentPoint);

    /** Records a gap and stops the source, atomically. */
    CompletableFuture<AppendOutcome> stop(String reason, EventBatch gap);

    /** As applied on this node. */
    LargeValues largeValues();

    /** Notes the columns whose values an event lacks, with their sizes. Nobody waits for the outcome. From any thread. */
    void recordOmissions(String table, Map<String, Long> sizes);

    /** The first and the last offset of some events, as clients write them. */
    record OffsetRange(String first, String last) {}

    /** Returns the offsets that the log has of its last transaction, unless retention has deleted all of them. */
    Optional<OffsetRange> lastTransaction();

    /** @param isLoneMessage true for a message outside of transactions, which has the time at which it was read */
    record StoredCommit(long micros, boolean isLoneMessage) {}

    /** Returns the commit of the event at this position, unless retention has deleted the event. */
    Optional<StoredCommit> commitAt(SourcePosition position);

    /** True while a restored log may be storing again what a lost cluster had at the same offsets. */
    boolean retraces();

    /** The lost cluster has stored those events at this feature level, or at a higher one. */
    int restoredAtLevel();

    /** Ends that, so that later events get offsets that were never used; in the order of calls with {@link #append}. */
    CompletableFuture<Outcome> diverge();

    /** True while consumers wait unusually long for the log: the source should leave them more of the machine. Cheap. */
    boolean delaysConsumers();

    /** True while groups that have got the latest events are about to ask for the next ones. Cheap. */
    boolean expectsGroups();

    /** Present if Postgres is to keep the changes that no backup has. Cheap. */
    Optional<BackupHold> backupHold(SourceState source);

    /**
     * @param backedUp the newest backup has the source's changes up to here; 0/0 if that is unknown
     * @param maxBytes when more WAL than this is unconfirmed, all that a quorum has is confirmed
     */
    record BackupHold(Lsn backedUp, long maxBytes) {

        /**
         * True if a slot has used more than half of {@code max_slot_wal_keep_size}, and must not be held. It needs the other half,
         * because Postgres frees the WAL only some confirmations later.
         *
         * @param safeBytes -1 without a limit
         */
        public static boolean endangers(long retainedBytes, long safeBytes) {
            return safeBytes >= 0 && safeBytes < retainedBytes;
        }
    }

    /**
     * Present while a source that has no slot yet must not take one.
     *
     * @param exists whether it would adopt the slot rather than create it
     */
    Optional<RetryLater> slotRefusal(boolean exists);

    /** Present while the log refuses all events, such as on a full disk. Cheap. */
    Optional<RetryLater> refusal();

    /** Certain refusal: nothing was applied and nothing will be. A later attempt may succeed. */
    final class RetryLater extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final String code;

        /** @param code stable, for programs */
        public RetryLater(String code, String message) {
            super(message, null, false, false);
            this.code = code;
        }

        public String code() {
            return code;
        }
    }

    /** Outcome of anything but an append. A refusal names what the log expected, and is final. */
    sealed interface Outcome {
        record Accepted() implements Outcome {}

        record Refused(String detail) implements Outcome {}
    }

    sealed interface AppendOutcome {
        /** A quorum has it on disk, and this node has applied it. */
        record Stored(long baseOffset, long endOffset) implements AppendOutcome {}

        /** Stored before; the source's last position is {@code last}. */
        record Duplicate(SourcePosition last) implements AppendOutcome {}

        /** Nothing stored; the next batch must follow {@code last}. */
        record Mismatch(SourcePosition last) implements AppendOutcome {}

        record Refused(String detail) implements AppendOutcome {}
    }

    /** Returns the marks to store with a logical message, which depend on its queue. */
    Map<String, String> messageMarks(String prefix, QueueMessage message);
}
