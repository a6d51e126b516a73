package dev.penstock.storage.command;

import dev.penstock.storage.model.Retention;
import java.util.List;

/** Commands that set the retention of streams, and that remove what exceeds it. */
public sealed interface RetentionCommand extends Command {

    /** Sets the retention of a stream, which then has no disk share. Repeated: sets the same values. */
    record SetRetention(int streamId, Retention retention) implements RetentionCommand {}

    /** Sets the retention of a stream together with its disk share. Repeated: sets the same values. */
    record SetRetentionWithShare(SetRetention set, int percent) implements RetentionCommand {}

    /**
     * Sets the disk share that streams get when they are created. Repeated: sets the same value.
     *
     * @param newCluster if no such share was set before, the streams without a retention get it too
     */
    record SetDefaultDiskShare(int percent, boolean newCluster) implements RetentionCommand {}

    /**
     * Removes the oldest batches up to an offset from a stream with a disk share, but none with an event that a group has
     * not settled. Repeated: removes what the first one had to leave.
     */
    record TrimAcknowledged(int streamId, long to, List<Unmatched> unmatched) implements RetentionCommand {}

    /** A group whose filter, at this plan version, matches no event from this read position to the end of a trim. */
    record Unmatched(int groupId, long generation, long planVersion, long readPosition) {}

    /**
     * Removes at most {@code max} batches above the stream's retention, oldest first.
     * Repeated: removes only what exceeds the retention by then.
     */
    record Trim(int streamId, int max) implements RetentionCommand {}

    /**
     * Removes messages below an offset from a queue: they exceed the queue's own retention. They count as lost, and
     * stay in the log. From feature level 11 on, those that have failed are exhausted instead.
     * Refused for another generation or read position, and if one of them is younger.
     * Repeated: refused, because the queue begins there already.
     *
     * @param lost number of messages below the offset that were never delivered, as the leader counted them
     */
    record TrimQueue(int groupId, long generation, long previousReadPosition, long to, long lost)
            implements RetentionCommand {}
}
