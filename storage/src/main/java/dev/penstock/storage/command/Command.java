package dev.penstock.storage.command;

import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.KnownBackup;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TaggedFields;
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
 *
 * <p>This file has the commands on the path of an event, from its source to its acknowledgement, and those of the
 * cluster. The other commands have a file for each subject, such as {@link GroupCommand}.
 */
public sealed interface Command
        permits BackfillCommand,
                DeadLetterCommand,
                DocumentCommand,
                FillCommand,
                GroupCommand,
                HistoryCommand,
                KeyCommand,
                ReplayCommand,
                RetentionCommand,
                VersionCommand,
                Command.InStreamOrder,
                Command.SourceIntent,
                Command.SourceReady,
                Command.SourceTables,
                Command.RecordOmission,
                Command.MarkNewSource,
                Command.ChangeDefinition,
                Command.PutSource,
                Command.PutSourceWithSettings,
                Command.PauseSource,
                Command.RemoveSource,
                Command.DeleteStream,
                Command.Grant,
                Command.GrantAttempt,
                Command.RepeatAttempt,
                Command.Ack,
                Command.AckAfterLease,
                Command.Nack,
                Command.NackWithError,
                Command.Discard,
                Command.Extend,
                Command.Release,
                Command.ReleaseGrant,
                Command.Expire,
                Command.ExpireOrRelease,
                Command.RetryNow,
                Command.RetryLater,
                Command.Sweep,
                Command.RecordBackup,
                Command.RecordClocks,
                Command.Mark,
                Command.RaiseFeatureLevel {

    /** Tag in the log; every switch over it must handle a new command. */
    default CommandType type() {
        return CommandType.of(this);
    }

    /** Returns whether it can add events to a stream. A leader whose disk is nearly full refuses to append such a command. */
    default boolean addsEvents() {
        return false;
    }

    /**
     * Command that is compared with the stored position of its source, and keeps its place among the source's appends.
     */
    sealed interface InStreamOrder extends Command
            permits HistoryCommand.Diverge,
                    VersionCommand.AppendVersions,
                    DocumentCommand.AppendDocuments,
                    FillCommand.AppendFilled,
                    Append,
                    SourceBound,
                    StopSource,
                    ResumeSource,
                    SourceTimeline,
                    BackfillCommand.BackfillChunk {
        int streamId();

        @Override
        default boolean addsEvents() {
            return true;
        }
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
    record SourceBound(int streamId, SourcePosition previous, Lsn bound) implements InStreamOrder {
        @Override
        public boolean addsEvents() {
            return false;
        }
    }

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
            implements InStreamOrder {
        @Override
        public boolean addsEvents() {
            return false;
        }
    }

    /**
     * Records that a promoted server had everything up to {@code previous} and streams from a later timeline. Committed
     * before anything of that timeline is appended: only later promotions are then compared with what is stored.
     * Repeated: changes nothing.
     */
    record SourceTimeline(int streamId, SourcePosition previous, int timeline) implements InStreamOrder {
        @Override
        public boolean addsEvents() {
            return false;
        }
    }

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

    /** Notes that an event lacks a value of this size. The table is empty for a logical message. Repeated: renews the time. */
    record RecordOmission(int streamId, String table, String column, long bytes) implements Command {}

    /** Gives the new defaults to a source that a new cluster has opened before it had their feature level. Repeated: no effect. */
    record MarkNewSource(int streamId) implements Command {}

    /**
     * Removes entries from the definition of a source, and then adds others. The source need not exist yet, so that a new one never reads
     * without its definition. Repeated: no effect.
     */
    record ChangeDefinition(String source, SourceDefinition removed, SourceDefinition added) implements Command {}

    /**
     * Adds a source beside the one in the nodes' configuration, or replaces the settings of an added one. Refused if a
     * source of this name was connected with another database, slot or publication.
     * Repeated: sets the same values.
     */
    record PutSource(String source, SourceSetup setup) implements Command {}

    /**
     * Like {@link PutSource}, and changes the named further settings of the source. An empty value removes one.
     * Repeated: sets the same values.
     */
    record PutSourceWithSettings(PutSource put, TaggedFields settings) implements Command {}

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

    // ---- leases ----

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
     * Grant for a receive that its client may repeat: {@link RepeatAttempt} then returns the same leases. From feature level 11 on, it is refused
     * as not available while the attempt can be repeated.
     * Repeated: refused like {@link Grant}.
     */
    record GrantAttempt(ReceiveAttempt attempt, Grant grant) implements Command {}

    /**
     * Returns the messages that an attempt of the last five minutes still leases, with the same leases, and extends these. Refused as
     * not available if there is none, or if one of its receipts was used to acknowledge, nack or extend. An attempt from below feature level 11 is
     * also refused if any of its leases has ended.
     * Repeated: returns the same messages with a later deadline.
     *
     * @param visibilityMillis visibility timeout from this entry's stamp on; at least 1
     */
    record RepeatAttempt(int groupId, long generation, ReceiveAttempt attempt, long visibilityMillis)
            implements Command {}

    /**
     * Acknowledges messages. Unordered groups accept any authentic lease of the generation, also one that has ended.
     * Ordered groups need the newest one.
     * Repeated: success, also for a message that became a dead letter: {@link DeadLetterCommand.DropDeadLetters} then follows before the
     * client gets a response.
     */
    record Ack(int groupId, long generation, List<LeaseRef> leases) implements Command {}

    /**
     * Acknowledges messages by any authentic lease of the generation, as a standard SQS queue does, and keeps the order. A message with a
     * running lease is settled when that lease ends in any way. One that still has to follow an earlier message stays as it is.
     * Repeated: success.
     */
    record AckAfterLease(int groupId, long generation, List<LeaseRef> leases) implements Command {}

    /**
     * Releases messages, at once (0) or after a delay. Needs the newest lease.
     * Repeated: starts the delay again.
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
     * Releases messages that no consumer has handled. The delivery does not count.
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
     * Like {@link Expire}, but releases the leases of webhooks and sinks uncounted. The leader reports each failed
     * request with a {@link Nack}, so a lease that runs out does not show that the endpoint got the message.
     * Repeated: ends only what is due by then.
     */
    record ExpireOrRelease(int max) implements Command {}

    /**
     * Ends the delays of these messages if they wait after a delivery. Skips all others, such as leased ones and
     * those that wait for their first delivery. Refused for another generation.
     * Repeated: skips the messages unless they have failed again.
     */
    record RetryNow(int groupId, long generation, long[] offsets) implements Command {}

    /**
     * Like {@link Release}, but the messages wait for the delay, whatever the group's backoff is, and get the text as their last error.
     * Repeated: changes nothing, because the lease has ended.
     */
    record RetryLater(Release release, long delayMillis, String error) implements Command {}

    // ---- the cluster ----

    /** Removes at most {@code max} rows of ended generations. Repeated: removes the next rows. */
    record Sweep(int max) implements Command {}

    /** Replaces the backup that the cluster expects in its target. Repeated: changes nothing. */
    record RecordBackup(KnownBackup backup) implements Command {}

    /**
     * Replaces the stored clocks of the members, and brings the end of every delay that has begun nearer by the outage. Repeated: counts
     * the outage twice, so a leader proposes one only once, before it serves.
     *
     * @param outageMillis time for which log time has stood still
     * @param clocks by node id, how far the wall clock is ahead of log time
     */
    record RecordClocks(long outageMillis, SortedMap<String, Long> clocks) implements Command {}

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
