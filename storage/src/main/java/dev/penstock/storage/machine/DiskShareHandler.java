package dev.penstock.storage.machine;

import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnclaimedMessages;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.DiskShareTable;
import dev.penstock.storage.table.DocumentTable;
import dev.penstock.storage.table.StreamTable;
import dev.penstock.storage.table.UnclaimedTable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records disk shares, and trims what every group has settled. The leader says how far, because only it knows the disks.
 * However wrong or late its plan is, no unsettled message is removed. The leader is trusted, as for a grant, only that an
 * event does not match a filter. Touches at most {@link TrimHandler#MAX_BATCHES} rows, and one per group or stream.
 */
final class DiskShareHandler {

    private final MachineState state;
    private final TrimHandler trims;

    DiskShareHandler(MachineState state, TrimHandler trims) {
        this.state = state;
        this.trims = trims;
    }

    Reply set(ApplyContext entry, RetentionCommand.SetRetentionWithShare c) {
        if (!DiskShare.isValid(c.percent())) {
            return invalidShare();
        }
        Reply reply = trims.setRetention(entry, c.set());
        if (reply instanceof Reply.Done) {
            DiskShareTable.set(entry.tx, c.set().streamId(), c.percent());
        }
        return reply;
    }

    /** A new cluster may create its first streams before it has reached the feature level of this command. */
    Reply setDefault(ApplyContext entry, RetentionCommand.SetDefaultDiskShare c) {
        if (!DiskShare.isValid(c.percent())) {
            return invalidShare();
        }
        if (c.newCluster() && DiskShareTable.ofNewStreams(entry.tx).isEmpty()) {
            state.writeTo(entry.tx);
            for (StreamState stream : StreamTable.all(entry.tx)) {
                if (!stream.isInternal()
                        && stream.retention().isUnlimited()
                        && DiskShareTable.get(entry.tx, stream.id()) == DiskShare.NONE) {
                    DiskShareTable.set(entry.tx, stream.id(), c.percent());
                }
            }
        }
        DiskShareTable.setForNewStreams(entry.tx, c.percent());
        return new Reply.Done();
    }

    private static Reply invalidShare() {
        return Refusal.malformed("expected a disk share of 0 to " + DiskShare.MAX_PERCENT + " percent");
    }

    Reply trim(ApplyContext entry, RetentionCommand.TrimAcknowledged c) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        StreamState stream = state.stream(c.streamId());
        if (stream == null || stream.isInternal()) {
            return Refusal.unknownStream(c.streamId());
        }
        List<Group> groups = state.groupsOf(stream.id());
        // An operator may have taken the share away since the plan.
        long allowed = DiskShareTable.get(entry.tx, stream.id()) == DiskShare.NONE ? 0 : settledTo(entry, groups, c);
        long unclaimed = UnclaimedTable.oldestKept(entry.tx, stream, name -> state.group(name) != null)
                .map(UnclaimedMessages::firstOffset)
                .orElse(Long.MAX_VALUE);
        List<BatchMetadata> batches =
                TrimRule.below(entry.tx, stream, Math.min(allowed, unclaimed), TrimHandler.MAX_BATCHES);
        if (batches.isEmpty()) {
            return new Reply.Trimmed(stream.earliest(), 0, List.of(), false);
        }
        long to = trims.remove(entry, stream, batches);
        groups.forEach(group -> TrimHandler.skipTo(entry, group, to));
        return new Reply.Trimmed(to, batches.size(), List.of(), batches.size() == TrimHandler.MAX_BATCHES);
    }

    /** The offset, at most that of the command, below which no group needs an event. */
    private static long settledTo(ApplyContext entry, List<Group> groups, RetentionCommand.TrimAcknowledged c) {
        Map<Integer, RetentionCommand.Unmatched> unmatched = new TreeMap<>();
        c.unmatched().forEach(claim -> unmatched.put(claim.groupId(), claim));
        long to = Math.min(c.to(), DocumentTable.lowestHeld(entry.tx, c.streamId()));
        for (Group group : groups) {
            MachineState.updateLowWatermark(entry.tx, group);
            to = Math.min(to, group.heldForReplay());
            RetentionCommand.Unmatched claim = unmatched.get(group.id);
            boolean needsNothing = claim != null
                    && claim.generation() == group.generation
                    && claim.planVersion() == group.planVersion
                    && claim.readPosition() <= group.readPosition
                    && group.lowWatermark == group.readPosition;
            if (!needsNothing) {
                to = Math.min(to, group.lowWatermark);
            }
        }
        return to;
    }
}
