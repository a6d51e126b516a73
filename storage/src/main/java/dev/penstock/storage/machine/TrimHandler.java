package dev.penstock.storage.machine;

import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Overtaken;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.DiskShareTable;
import dev.penstock.storage.table.DocumentTable;
import dev.penstock.storage.table.ExhaustedTable;
import dev.penstock.storage.table.TrimmedTablesTable;
import dev.penstock.storage.table.TrimmedTimeTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Trims streams and queues by their retention. The command only triggers it: log time and the sizes in the state select
 * the batches, so that every node removes the same. Ignores groups without a retention pin, and counts their unsettled
 * messages as lost. A message leased at that time may still be acknowledged; released, it is lost ({@link
 * UnsettledMessages}).
 *
 * <p>Removes ready messages first, at most {@link #MAX_ROWS} per command, and moves the log's start once none is left
 * below it. Then touches at most {@link #MAX_BATCHES} rows, and one per group. The batches themselves stay until no
 * checkpoint needs them: {@link Machine#checkpoint}.
 */
final class TrimHandler {

    /** Limit of one command, whatever it requests: some 250 MiB of full batches. */
    static final int MAX_BATCHES = 1_000;

    static final int MAX_ROWS = 10_000;

    /** Longer than any useful retention, and short enough that no sum of times can overflow. */
    private static final long MAX_AGE_MILLIS = 100L * GrantHandler.MAX_DELAY_MILLIS;

    private final MachineState state;
    private final UnsettledMessages messages;
    private final ReplayHandler replays;

    TrimHandler(MachineState state, UnsettledMessages messages, ReplayHandler replays) {
        this.replays = replays;
        this.state = state;
        this.messages = messages;
    }

    Reply setRetention(ApplyContext entry, RetentionCommand.SetRetention c) {
        StreamState stream = state.stream(c.streamId());
        if (stream == null || stream.isInternal()) {
            return Refusal.unknownStream(c.streamId());
        }
        Retention retention = c.retention();
        if (retention.ageMillis() < 0 || retention.ageMillis() > MAX_AGE_MILLIS) {
            return Refusal.malformed("expected a retention of 0 to " + MAX_AGE_MILLIS + " ms");
        }
        if (retention.bytes() < 0 || retention.holdBytes() < 0) {
            return Refusal.malformed("expected a retention of at least 0 bytes");
        }
        if (!retention.equals(stream.retention())) {
            state.put(stream.kept(retention));
        }
        DiskShareTable.set(entry.tx, stream.id(), DiskShare.NONE);
        return new Reply.Done();
    }

    Reply trim(ApplyContext entry, RetentionCommand.Trim c) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        if (c.max() < 0) {
            return Refusal.malformed("expected a bound of at least 0");
        }
        StreamState stream = state.stream(c.streamId());
        if (stream == null || stream.isInternal()) {
            return Refusal.unknownStream(c.streamId());
        }
        int max = Math.min(c.max(), MAX_BATCHES);
        List<Group> groups = state.groupsOf(stream.id());
        List<BatchMetadata> due = TrimRule.due(entry.tx, stream, kept(entry, stream, groups), entry.clockMillis, max);
        if (due.isEmpty()) {
            return new Reply.Trimmed(stream.earliest(), 0, List.of(), false);
        }
        long to = due.get(due.size() - 1).endOffset();
        List<Overtaken> overtaken = new ArrayList<>();
        int rows = 0;
        for (Group group : groups) {
            int lost = messages.loseReady(entry, group, to, MAX_ROWS - rows);
            rows += lost;
            note(overtaken, group, lost);
        }
        if (rows == MAX_ROWS) {
            return new Reply.Trimmed(stream.earliest(), 0, overtaken, true);
        }
        remove(entry, stream, due);
        for (Group group : groups) {
            note(overtaken, group, pass(entry, group, stream.earliest(), to));
        }
        return new Reply.Trimmed(to, due.size(), overtaken, due.size() == max);
    }

    /** Removes the oldest batches of the stream, and returns its new earliest offset. */
    long remove(ApplyContext entry, StreamState stream, List<BatchMetadata> oldest) {
        long bytes = 0;
        for (BatchMetadata batch : oldest) {
            BatchMetadata.delete(entry.tx, stream.id(), batch.baseOffset());
            bytes += batch.batchBytes();
        }
        BatchMetadata last = oldest.get(oldest.size() - 1);
        if (state.counters().supports(Feature.TRIMMED_TIMES)) {
            TrimmedTimeTable.raise(entry.tx, stream.id(), last.maxCommitMicros());
        }
        if (state.counters().supports(Feature.TRIMMED_TABLES)) {
            TrimmedTablesTable.add(entry.tx, stream.id(), oldest);
        }
        replays.lose(entry, stream, last.endOffset());
        state.put(stream.trimmed(last.endOffset(), bytes));
        return last.endOffset();
    }

    /** Trims one queue, as if the log began there for this group alone. */
    Reply trimQueue(ApplyContext entry, RetentionCommand.TrimQueue c) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        if (group.readPosition != c.previousReadPosition()) {
            return Refusal.staleReadPosition(group, c.previousReadPosition());
        }
        if (c.lost() < 0 || !isOver(entry, group, c.to())) {
            return Refusal.malformed("expected messages that are over the retention of a queue below " + c.to());
        }
        if (messages.retireReady(entry, group, c.to(), MAX_ROWS) < MAX_ROWS) {
            group.startOffset = c.to();
            group.readPosition = Math.max(group.readPosition, c.to());
            group.losses = group.losses.plus(c.lost(), entry.wallMillis);
            group.touchLowWatermark(group.lowWatermark);
        }
        entry.freedGroups.add(group.id);
        return new Reply.Done();
    }

    private static boolean isOver(ApplyContext entry, Group group, long to) {
        if (group.config.queue().isEmpty() || to <= group.startOffset) {
            return false;
        }
        long keptMillis = group.config.queue().get().keptMillis();
        return BatchMetadata.floor(entry.tx, group.streamId, to - 1)
                .filter(last -> last.endOffset() >= to && entry.clockMillis - last.stampMillis() >= keptMillis)
                .isPresent();
    }

    private static TrimRule.Kept kept(ApplyContext entry, StreamState stream, List<Group> groups) {
        long held = DocumentTable.lowestHeld(entry.tx, stream.id());
        long exhausted = Long.MAX_VALUE;
        for (Group group : groups) {
            held = Math.min(held, group.heldForReplay());
            if (group.config.hold()) {
                MachineState.updateLowWatermark(entry.tx, group);
                held = group.config.holds(group.lowWatermark) ? Math.min(held, group.lowWatermark) : held;
            }
            if (group.exhausted > 0) {
                exhausted = Math.min(
                        exhausted,
                        ExhaustedTable.lowest(entry.tx, group.id, group.generation)
                                .orElse(Long.MAX_VALUE));
            }
        }
        return new TrimRule.Kept(held, exhausted);
    }

    /** Moves the group's start over events that it had not read, and over waiting events behind blocked keys. */
    private static long pass(ApplyContext entry, Group group, long from, long to) {
        long lost = 0;
        long wanted = Math.min(to, group.config.endOffset());
        long waiting = Math.max(Math.max(from, group.startOffset), group.blocked.lowestOffset());
        if (waiting < Math.min(wanted, group.readPosition)) {
            lost += Math.min(wanted, group.readPosition) - waiting;
        }
        lost += Math.max(0, wanted - group.readPosition);
        skipTo(entry, group, to);
        group.losses = group.losses.plus(lost, entry.wallMillis);
        if (lost > 0) {
            group.touch();
        }
        return lost;
    }

    /** Moves a read position that lies before the new start of the stream. */
    static void skipTo(ApplyContext entry, Group group, long to) {
        if (group.readPosition < to) {
            group.readPosition = to;
            group.touchLowWatermark(group.lowWatermark);
            entry.freedGroups.add(group.id);
        }
    }

    private static void note(List<Overtaken> overtaken, Group group, long lost) {
        if (lost > 0) {
            overtaken.add(new Overtaken(group.id, lost));
        }
    }
}
