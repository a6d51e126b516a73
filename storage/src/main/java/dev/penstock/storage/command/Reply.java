package dev.penstock.storage.command;

import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.SourcePosition;
import java.util.List;

/** Reply to a {@link Command}. A refusal is a reply; an exception means a broken invariant and stops the node. */
public sealed interface Reply {

    record Done() implements Reply {}

    record SourceOpened(int streamId) implements Reply {}

    /**
     * The set of sources to read has changed, or was the same before.
     *
     * @param existed false if the source was not added before
     */
    record SourcesChanged(boolean existed) implements Reply {}

    /** Stored at [baseOffset, endOffset). */
    record Appended(long baseOffset, long endOffset) implements Reply {}

    /** The whole batch is at or below the source's last position, and so stored already. */
    record Duplicate(SourcePosition last) implements Reply {}

    /** Nothing is stored; the replicator drops its pending appends and continues after {@code last}. */
    record Mismatch(SourcePosition last) implements Reply {}

    /** @param existed true if the same backfill existed */
    record BackfillStarted(long id, boolean existed) implements Reply {}

    /** Ids of the backfills, in the order of the command's tables. */
    record BackfillsStarted(List<Long> ids) implements Reply {
        public BackfillsStarted {
            ids = List.copyOf(ids);
        }
    }

    /** @param existed true if the same group existed */
    record GroupCreated(int groupId, long generation, long startOffset, boolean existed) implements Reply {}

    record SeekDone(long generation, long from, long to) implements Reply {}

    /**
     * Message {@code i} of the grant (fresh and retried ones merged, by rising offset) has the lease (leaseIndex, i +
     * firstOrdinal).
     *
     * @param deliveries 0 for a message that a repeated attempt has lost since its grant
     */
    record Granted(
            long leaseIndex,
            int firstOrdinal,
            long deadlineMillis,
            long[] offsets,
            int[] deliveries,
            long[] firstDeliveredWallMillis)
            implements Reply {}

    /**
     * Results in the order of the command's leases.
     *
     * @param gone true where the message was gone: acknowledged before, or a dead letter
     */
    record LeasesChanged(ItemResult[] results, boolean[] gone) implements Reply {}

    /** @param more true if the command's limit left due leases or delays */
    record Expired(int count, boolean more) implements Reply {}

    /**
     * Number of messages that became dead letters, or of dead letters that were redriven or dropped; without those that
     * the command skipped.
     */
    record DeadLettersChanged(int count) implements Reply {}

    record MoveChanged(MoveTask task) implements Reply {}

    record ReplayChanged(Replay replay) implements Reply {}

    record Swept(int count, boolean more) implements Reply {}

    /**
     * @param earliest first offset still stored
     * @param batches number of removed batches
     * @param overtaken groups that lost messages
     * @param more true if the command's limit left batches above the retention
     */
    record Trimmed(long earliest, int batches, List<Overtaken> overtaken, boolean more) implements Reply {
        public Trimmed {
            overtaken = List.copyOf(overtaken);
        }
    }

    /** @param atMost upper bound of lost messages: those above the read position were never filtered */
    record Overtaken(int groupId, long atMost) {}

    record Marked(long stateDigest) implements Reply {}

    /**
     * The key was created, rotated or revoked, or was so before.
     *
     * @param previousUntilMillis log time from which the previous secret is void; 0 if there is none
     */
    record KeyChanged(String id, long revision, long previousUntilMillis) implements Reply {}

    record Rejected(Rejection reason, String detail) implements Reply {}

    enum ItemResult {
        OK,
        /** Not the newest lease, or one that is too late for the order of its group, or of another generation. */
        LEASE_LOST,
        /** Nack or extend of an acknowledged message. */
        SETTLED
    }

    enum Rejection {
        UNKNOWN_SOURCE,
        SOURCE_STOPPED,
        /** The source exists with other settings, or is in another phase than the command needs. */
        SOURCE_CONFLICT,
        UNKNOWN_STREAM,
        UNKNOWN_GROUP,
        UNKNOWN_BACKFILL,
        /** The table has another unfinished backfill, or the stream has too many. */
        BACKFILL_EXISTS,
        /** The backfill is over, paused, or at another chunk. */
        BACKFILL_CHANGED,
        GROUP_EXISTS,
        STALE_GENERATION,
        STALE_PLAN,
        STALE_TERM,
        STALE_READ_POSITION,
        NOT_AVAILABLE,
        IN_FLIGHT_LIMIT,
        OFFSET_OUT_OF_RANGE,
        MALFORMED,
        UNKNOWN_KEY,
        KEY_EXISTS,
        KEY_REVOKED,
        /** The key has another revision than the command names. */
        KEY_CHANGED,
        KEY_LIMIT
    }
}
