package dev.penstock.storage.command;

import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookTransport;
import java.util.List;
import java.util.SortedMap;

/**
 * Command in the Raft log. A released command never changes its meaning; a changed rule is a new command with a new tag
 * ({@link CommandCodec}). Durations are milliseconds of log time.
 *
 * <p>A proposal has one of three outcomes. Applied: a quorum has the entry, and the machine replied, perhaps with a
 * refusal. Refused: the command never reached Raft. Unknown: after a time-out or a change of leader the entry may still
 * be committed. Raft repeats no entry, so the caller may have to propose the command again. "Repeated" describes the
 * effect if the first one was applied.
 */
public sealed interface Command {

    /** Tag in the log; every switch over it must handle a new command. */
    default CommandType type() {
        return CommandType.of(this);
    }

    /**
     * Command that is compared with the stored position of its source, and keeps its place among the source's appends.
     */
    sealed interface InStreamOrder extends Command {
        int streamId();
    }

    // ---- sources ----

    /**
     * Creates the stream of a new source, before its publication and slot are created.
     * Repeated: returns the same stream.
     */
    record SourceIntent(String source, String database, String slot, String publication) implements Command {}

    /**
     * Records that publication and slot exist. Nothing is created for this source again: their absence is a gap.
     * Repeated: changes nothing.
     */
    record SourceReady(int streamId, String systemId, int timeline, Lsn consistentPoint) implements Command {}

    /**
     * Compare-and-append. Accepted only if the batch's previous position equals the source's last one. A batch wholly
     * at or below it is a {@link Reply.Duplicate}; any other batch is a {@link Reply.Mismatch}, and nothing is stored.
     * Repeated: a duplicate, without effect. After an unknown outcome the replicator reads the last position and
     * continues from there.
     */
    record Append(int streamId, byte[] batch) implements InStreamOrder {}

    /**
     * Raises the LSN that may be reported to Postgres as flushed, with nothing pending at {@code previous}.
     * Repeated: changes nothing, because the bound only rises.
     */
    record SourceBound(int streamId, SourcePosition previous, Lsn bound) implements InStreamOrder {}

    /**
     * Appends the batch with the gap event, if any, and stops the source, atomically. Compares like Append.
     * Repeated: refused, because the source is stopped.
     *
     * @param gapBatch encoded batch with the gap event
     */
    record StopSource(int streamId, SourcePosition previous, String reason, byte[] gapBatch) implements InStreamOrder {}

    /**
     * Accepts a gap for an operator: begins a new epoch at the given evidence, and resumes the source.
     * Repeated: changes nothing; other evidence is refused.
     */
    record ResumeSource(
            int streamId,
            SourcePosition previous,
            int epoch,
            String slot,
            String systemId,
            int timeline,
            Lsn consistentPoint)
            implements InStreamOrder {}

    /**
     * Records that a promoted server had everything up to {@code previous} and streams from a later timeline. Committed
     * before anything of that timeline is appended: only later promotions are then compared with what is stored.
     * Repeated: changes nothing.
     */
    record SourceTimeline(int streamId, SourcePosition previous, int timeline) implements InStreamOrder {}

    /**
     * Records the tables that the source's publication has or had: the next leader notices a table that has left it.
     * Repeated: sets the same tables.
     *
     * @param tables {@code schema.table} each; replaces the recorded ones
     */
    record SourceTables(int streamId, List<String> tables) implements Command {
        public SourceTables {
            tables = List.copyOf(tables);
        }
    }

    /**
     * Starts a backfill of a table. Returns the table's unfinished backfill if it has the same condition.
     * Repeated: returns the first backfill until it is over; then starts another one.
     *
     * @param where SQL condition on the rows; empty = all rows
     * @param rowsPerSecond rate limit; 0 = none
     */
    record StartBackfill(int streamId, String schema, String table, String where, int rowsPerSecond)
            implements Command {}

    /**
     * Starts backfills of whole tables, so that each row comes after this command. Cancels and restarts an unfinished
     * backfill that has passed some rows.
     * Repeated: returns backfills started since {@code sinceWallMillis}; without a time only those that have copied
     * nothing yet.
     *
     * @param tables {@code schema.table} each
     * @param sinceWallMillis a backfill of all rows started since then is returned; {@link Long#MAX_VALUE} = none
     */
    record BackfillTables(int streamId, List<String> tables, long sinceWallMillis) implements Command {
        public BackfillTables {
            tables = List.copyOf(tables);
        }
    }

    /**
     * Starts backfills whose rows only this group gets. They are independent of all other backfills of their tables.
     * Repeated: returns the group's unfinished backfills of these tables, at the new rate.
     *
     * @param tables {@code schema.table} each
     * @param once true to return the group's unfinished or done backfill of a table as it is, whatever its condition
     */
    record BackfillForGroup(int groupId, List<String> tables, String where, int rowsPerSecond, boolean once)
            implements Command {
        public BackfillForGroup {
            tables = List.copyOf(tables);
        }
    }

    /**
     * Pauses, resumes, cancels or fails an unfinished backfill.
     * Repeated: changes nothing.
     *
     * @param reason cause of a failure, else empty
     */
    record ChangeBackfill(int streamId, long id, BackfillState.Phase to, String reason) implements Command {}

    /**
     * Appends a chunk of rows and moves the backfill's cursor, atomically. Compares like Append, and the number of
     * chunks; refused unless the backfill runs.
     * Repeated: refused, because the number of chunks has risen.
     *
     * @param chunk number of the chunk, from 0
     * @param cursor start of the next chunk
     * @param rows number of the table's rows in the chunk, those included that the stream has in a later state
     * @param estimate estimated number of all rows
     * @param last true if no row follows
     * @param batch encoded batch; empty if none of the rows is stored
     */
    record BackfillChunk(
            int streamId, long id, long chunk, byte[] cursor, long rows, long estimate, boolean last, byte[] batch)
            implements InStreamOrder {}

    /**
     * Adds a source beside the one in the nodes' configuration, or replaces the settings of an added one. Refused if a
     * source of this name was connected with another database, slot or publication.
     * Repeated: sets the same values.
     */
    record PutSource(String source, SourceSetup setup) implements Command {}

    /**
     * Pauses or resumes a source. Nobody reads a paused source; its slot retains the WAL.
     * Repeated: changes nothing.
     */
    record PauseSource(String source, boolean paused) implements Command {}

    /**
     * Removes an added source. Its stream and its position stay.
     * Repeated: refused as an unknown source, which means done.
     */
    record RemoveSource(String source) implements Command {}

    /**
     * Deletes a stream without a source and without groups, with all state of its source. A long stream takes several
     * commands, oldest batches first, until {@link Reply.Trimmed#more()} is false. Ids are never used again.
     * Repeated: removes the next part, and finally is refused as an unknown stream, which means done.
     */
    record DeleteStream(int streamId) implements Command {}

    // ---- groups ----

    /**
     * Creates a group. Returns an existing group with the same configuration and start; refused if they differ.
     * Repeated: returns the existing group.
     */
    record CreateGroup(String name, int streamId, StartPosition start, GroupConfig config) implements Command {}

    /** Creates a group with attributes of a queue. Repeated: returns the existing group. */
    record CreateQueue(CreateGroup create, SortedMap<String, String> attributes) implements Command {}

    /**
     * Creates a group with an endpoint to which its messages are sent. An existing group stays as it is.
     * Repeated: returns the existing group.
     */
    record CreateWebhook(CreateGroup create, Webhook webhook) implements Command {}

    /**
     * Creates a group with tags. An existing group stays as it is, and does not get them.
     * Repeated: returns the existing group.
     */
    record CreateTaggedGroup(CreateGroup create, SortedMap<String, String> tags) implements Command {}

    /** Deletes a group with its dead letters. Repeated: refused as an unknown group, which means done. */
    record DeleteGroup(int groupId, long generation) implements Command {}

    /**
     * Seeks the group, which begins a new generation: old receipts and old rows are void.
     * Repeated: refused, because the generation has changed. Only the client repeats it, after a look at the group.
     */
    record SeekGroup(int groupId, long generation, StartPosition to) implements Command {}

    /**
     * Changes a group's configuration, pause or tags, each independently of the others. A change that plans depend on
     * changes the plan version, and applies from the read position on. Refused for another generation or plan version.
     * Repeated: sets the same values, or is refused for a changed version and proposed with the new one.
     */
    record UpdateGroup(int groupId, long generation, long planVersion, GroupChange change) implements Command {}

    /**
     * Updates a group and the named attributes of its queue; an empty value removes an attribute.
     * Repeated: sets the same values, or is refused for a changed version and proposed with the new one.
     */
    record UpdateQueue(UpdateGroup update, SortedMap<String, String> attributes) implements Command {}

    /**
     * Updates a group and replaces its endpoint. Refused for another revision, or for a group without an endpoint.
     * Repeated: refused, because the revision has changed.
     */
    record UpdateWebhook(UpdateGroup update, long revision, Webhook webhook) implements Command {}

    /** Creates a webhook with its transport. Repeated: returns the existing group. */
    record CreateWebhookWithTransport(CreateWebhook create, WebhookTransport transport) implements Command {}

    /** Updates a webhook and replaces its transport. Repeated: refused, because the revision has changed. */
    record UpdateWebhookWithTransport(UpdateWebhook update, WebhookTransport transport) implements Command {}

    /**
     * Leases messages, as the leader planned. Refused as a whole for another generation, plan version, planning term or
     * read position, for a fresh offset outside [previousReadPosition, newReadPosition), and for a retried message that
     * is not ready.
     * Repeated: refused, because the read position has moved or the messages are leased. Never proposed again after an
     * unknown outcome: leases that nobody received are released or expire.
     *
     * @param fresh rising offsets in [previousReadPosition, newReadPosition); the other offsets of that range do not
     *     match the filter, are delayed, or wait behind their keys
     * @param retries rising offsets of ready messages below previousReadPosition
     * @param keys key order and blocked keys of ordered groups
     * @param visibilityMillis visibility timeout from this entry's stamp on; 0 = delivered and ready again at once
     * @param delays offsets in [previousReadPosition, newReadPosition) whose delay is not over
     */
    record Grant(
            int groupId,
            long generation,
            long planVersion,
            long previousReadPosition,
            long newReadPosition,
            long[] fresh,
            long[] retries,
            KeyPlan keys,
            long visibilityMillis,
            DelayPlan delays)
            implements Command {

        public Grant(
                int groupId,
                long generation,
                long planVersion,
                long previousReadPosition,
                long newReadPosition,
                long[] fresh,
                long[] retries,
                KeyPlan keys,
                long visibilityMillis) {
            this(
                    groupId,
                    generation,
                    planVersion,
                    previousReadPosition,
                    newReadPosition,
                    fresh,
                    retries,
                    keys,
                    visibilityMillis,
                    DelayPlan.NONE);
        }
    }

    /**
     * Grant for a receive that its client may repeat: {@link RepeatAttempt} then returns the same leases.
     * Repeated: refused like {@link Grant}.
     */
    record GrantAttempt(ReceiveAttempt attempt, Grant grant) implements Command {}

    /**
     * Returns the messages of an attempt of the last five minutes with the same leases, and extends these. Refused as
     * not available if one of the messages was acknowledged, released, extended or expired since.
     * Repeated: returns the same messages with a later deadline.
     *
     * @param visibilityMillis visibility timeout from this entry's stamp on; at least 1
     */
    record RepeatAttempt(int groupId, long generation, ReceiveAttempt attempt, long visibilityMillis)
            implements Command {}

    /**
     * Acknowledges messages. Unordered groups accept any authentic lease of the generation, also one that has ended.
     * Repeated: success, also for a message that became a dead letter: {@link DropDeadLetters} then follows before the
     * client gets a response.
     */
    record Ack(int groupId, long generation, List<LeaseRef> leases) implements Command {}

    /**
     * Releases messages, at once (0) or after a delay. Needs the newest lease.
     * Repeated: refused, because the lease has ended.
     */
    record Nack(int groupId, long generation, List<LeaseRef> leases, long delayMillis) implements Command {}

    /**
     * Like {@link Nack}, and stores the text as the last error of each message that it releases.
     * Repeated: as a repeated {@link Nack}.
     */
    record NackWithError(Nack nack, String error) implements Command {}

    /**
     * Settles one message in any state, without a receipt. Refused for another generation.
     * Repeated: refused, because the message is gone.
     */
    record Discard(int groupId, long generation, long offset) implements Command {}

    /**
     * Changes the visibility timeout, from this entry's stamp on. Needs the newest lease. With {@code lenient}, as a
     * standard SQS queue does, any authentic lease of the generation hides the unsettled message, and 0 makes it
     * visible.
     * Repeated: can only lengthen the lease. Only the client repeats it.
     */
    record Extend(int groupId, long generation, List<LeaseRef> leases, long visibilityMillis, boolean lenient)
            implements Command {}

    /**
     * Releases leases whose response did not reach the client. The delivery does not count.
     * Repeated: changes nothing, because the lease has ended.
     */
    record Release(int groupId, long generation, List<LeaseRef> leases) implements Command {}

    /**
     * Releases only leases that still end at that log time: a client that repeated the receive in the meantime keeps
     * its messages.
     * Repeated: changes nothing. Nobody repeats it: if it is lost, the leases expire, and the delivery counts.
     */
    record ReleaseGrant(Release release, long deadlineMillis) implements Command {}

    /**
     * Ends at most {@code max} leases and delays that are due by log time, earliest first.
     * Repeated: ends only what is due by then.
     */
    record Expire(int max) implements Command {}

    /**
     * Like {@link Expire}, but releases the leases of groups with a webhook uncounted. The leader reports each failed
     * request with a {@link Nack}, so a lease that runs out does not show that the endpoint got the message.
     * Repeated: ends only what is due by then.
     */
    record ExpireOrRelease(int max) implements Command {}

    /**
     * Ends the delays of these messages if they wait after a failed delivery. Skips all others, such as leased ones and
     * those that wait for their first delivery. Refused for another generation.
     * Repeated: skips the messages unless they have failed again.
     */
    record RetryNow(int groupId, long generation, long[] offsets) implements Command {}

    /**
     * Moves exhausted messages of a group to its dead letters: each is settled and stored atomically. Messages that are
     * not exhausted any more are skipped.
     * Repeated: changes nothing.
     */
    record DeadLetter(int groupId, long generation, List<Dead> messages) implements Command {
        public DeadLetter {
            messages = List.copyOf(messages);
        }
    }

    /** @param batch encoded batch of this one event, as in the log */
    record Dead(long offset, String reason, byte[] batch) {}

    /**
     * Redrives dead letters to a group of the same stream and ordering: they are ready, and not delivered before. Takes
     * those that the group keeps, and unleased ones that it has from another group; skips all others.
     * Repeated: skips those that are not kept any more.
     *
     * @param destination id of a group, or {@link #TO_ORIGIN}
     */
    record Redrive(int groupId, int destination, long[] deadLetters) implements Command {
        /** Destination: the group in which each message's deliveries were exhausted. */
        public static final int TO_ORIGIN = 0;
    }

    /**
     * Drops dead letters and their payloads for good. Skips those that are not kept any more.
     * Repeated: changes nothing.
     */
    record DropDeadLetters(int groupId, long[] deadLetters) implements Command {}

    /**
     * Starts a move task for a group's dead letters. Refused while another such task of the group runs.
     * Repeated: refused while the first task runs. Only the client repeats it, after a look at the tasks.
     *
     * @param destination name of a group of the same stream and ordering; empty = the group in which each message's
     *     deliveries were exhausted
     * @param perSecond rate limit; 0 = none
     */
    record StartMove(int groupId, String destination, int perSecond) implements Command {}

    /**
     * Applies one step of a move task: {@link Redrive}, and the start of the next step. Refused unless the task runs
     * and has not passed these dead letters.
     * Repeated: refused, because the task has passed them.
     *
     * @param next lowest dead letter that the task has not passed; negative = the task is done
     */
    record MoveDeadLetters(int groupId, long task, long[] deadLetters, long next) implements Command {}

    /**
     * Cancels a running move task. Moved dead letters stay where they are.
     * Repeated: refused, because the task does not run, which means done.
     */
    record CancelMove(int groupId, long task) implements Command {}

    // ---- retention ----

    /** Sets the retention of a stream, which then has no disk share. Repeated: sets the same values. */
    record SetRetention(int streamId, Retention retention) implements Command {}

    /** Sets the retention of a stream together with its disk share. Repeated: sets the same values. */
    record SetRetentionWithShare(SetRetention set, int percent) implements Command {}

    /**
     * Sets the disk share that streams get when they are created. Repeated: sets the same value.
     *
     * @param newCluster if no such share was set before, the streams without a retention get it too
     */
    record SetDefaultDiskShare(int percent, boolean newCluster) implements Command {}

    /**
     * Removes the oldest batches up to an offset from a stream with a disk share, but none with an event that a group has
     * not settled. Repeated: removes what the first one had to leave.
     */
    record TrimAcknowledged(int streamId, long to, List<Unmatched> unmatched) implements Command {}

    /** A group whose filter, at this plan version, matches no event from this read position to the end of a trim. */
    record Unmatched(int groupId, long generation, long planVersion, long readPosition) {}

    /**
     * Removes at most {@code max} batches above the stream's retention, oldest first.
     * Repeated: removes only what exceeds the retention by then.
     */
    record Trim(int streamId, int max) implements Command {}

    /**
     * Removes messages below an offset from a queue: they exceed the queue's own retention. They count as lost, and
     * stay in the log. Refused for another generation or read position, and if one of them is younger.
     * Repeated: refused, because the queue begins there already.
     *
     * @param lost number of messages below the offset that were never delivered, as the leader counted them
     */
    record TrimQueue(int groupId, long generation, long previousReadPosition, long to, long lost) implements Command {}

    // ---- keys of the HTTP API ----

    /**
     * Creates a key (revision {@link #NEW}; refused if the id exists), or gives the key of that revision a new secret
     * and scopes.
     * Repeated: refused, because the id exists or the revision has changed. Nobody then knows the secret: the client
     * revokes or rotates the key.
     *
     * @param secret encrypted by the proposing node
     * @param overlapMillis how long the previous secret stays valid; 0 = void at once
     */
    record PutKey(String id, long revision, byte[] secret, List<String> scopes, long overlapMillis) implements Command {
        public static final long NEW = -1;

        public PutKey {
            scopes = List.copyOf(scopes);
        }

        @Override
        public String toString() {
            return "PutKey[" + id + ", revision " + revision + ", scopes " + scopes + "]";
        }
    }

    /**
     * Revokes a key for ever; its secrets leave the state.
     * Repeated: changes nothing.
     *
     * @param previousOnly revokes only the secret before the last rotation
     */
    record RevokeKey(String id, boolean previousOnly) implements Command {}

    // ---- the cluster ----

    /** Removes at most {@code max} rows of ended generations. Repeated: removes the next rows. */
    record Sweep(int max) implements Command {}

    /**
     * Records the digests at this place of the log, for comparison between nodes; also the no-op for an idle follower.
     * Repeated: records the digests of another place.
     */
    record Mark() implements Command {}

    /**
     * Raises the feature level that all members know: its commands may be used from here on.
     * Repeated: changes nothing, because the level only rises.
     */
    record RaiseFeatureLevel(int level) implements Command {}
}
