package dev.penstock.storage.machine;

import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.BatchExtent;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TrimmedTables;
import dev.penstock.storage.model.UnclaimedMessages;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.DiskShareTable;
import dev.penstock.storage.table.DocumentTable;
import dev.penstock.storage.table.ExhaustedTable;
import dev.penstock.storage.table.GroupTable;
import dev.penstock.storage.table.ReplayTable;
import dev.penstock.storage.table.StreamTable;
import dev.penstock.storage.table.TrimmedTablesTable;
import dev.penstock.storage.table.TrimmedTimeTable;
import dev.penstock.storage.table.UnclaimedTable;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The part of a {@link MachineView} that says what retention may delete. It is valid as long as that view is open. */
public final class TrimView {

    private final KeyReader view;

    TrimView(KeyReader view) {
        this.view = view;
    }

    /**
     * Lowest offset of the stream with an exhausted message that is not stored as a dead letter yet: its event must
     * stay. One read per group.
     */
    public OptionalLong lowestExhausted(int streamId) {
        return GroupTable.all(view).stream()
                .map(GroupTable.Row::state)
                .filter(group -> group.streamId() == streamId && group.exhausted() > 0)
                .flatMapToLong(group -> ExhaustedTable.lowest(view, group.id(), group.generation()).stream())
                .min();
    }

    /** Returns the oldest messages that wait for their queue to be created. A disk share keeps them. */
    public Optional<UnclaimedMessages> oldestUnclaimed(StreamState stream) {
        return UnclaimedTable.oldestKept(
                view, stream, name -> GroupTable.idOf(view, name).isPresent());
    }

    /** True if batches of the stream exceed its retention at that log time, and no retention pin keeps them. */
    public boolean trimNeeded(int streamId, long clockMillis) {
        StreamState stream = StreamTable.get(view, streamId).orElse(null);
        if (stream == null || stream.retention().isUnlimited()) {
            return false;
        }
        long held = Math.min(GroupTable.lowestHeld(view, streamId), DocumentTable.lowestHeld(view, streamId));
        TrimRule.Kept kept = new TrimRule.Kept(
                Math.min(held, heldForReplays(streamId)),
                lowestExhausted(streamId).orElse(Long.MAX_VALUE));
        return !TrimRule.due(view, stream, kept, clockMillis, 1).isEmpty();
    }

    /** Returns the lowest offset of the stream that a replay needs; {@link Long#MAX_VALUE} if none does. */
    public long heldForReplays(int streamId) {
        return ReplayTable.active(view).stream()
                .filter(replay -> GroupTable.get(view, replay.groupId())
                                .orElseThrow()
                                .state()
                                .streamId()
                        == streamId)
                .mapToLong(Replay::heldFrom)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** The first batches of the stream; at most {@code limit}. */
    public List<BatchExtent> oldestBatches(StreamState stream, int limit) {
        return TrimRule.below(view, stream, Long.MAX_VALUE, limit).stream()
                .map(one -> new BatchExtent(one.baseOffset(), one.endOffset(), one.batchBytes(), one.stampMillis()))
                .toList();
    }

    /** Log time from which on the oldest batch is over the stream's age, if nothing is applied until then. */
    public long nextTrimMillis(int streamId) {
        return StreamTable.get(view, streamId)
                .filter(stream -> stream.retention().ageMillis() > 0)
                .flatMap(stream -> BatchMetadata.floor(view, streamId, stream.earliest())
                        .map(oldest -> oldest.stampMillis() + stream.retention().ageMillis()))
                .orElse(Long.MAX_VALUE);
    }

    /** The latest commit time among the deleted events. Empty if none was deleted since the feature level has had this record. */
    public OptionalLong trimmedMicros(int streamId) {
        return TrimmedTimeTable.get(view, streamId);
    }

    /** The tables of the deleted events. Empty if none was deleted since the feature level has had this record. */
    public Optional<TrimmedTables> trimmedTables(int streamId) {
        return TrimmedTablesTable.get(view, streamId);
    }

    /** The stream's share of the disk in percent. */
    public int diskShare(int streamId) {
        return DiskShareTable.get(view, streamId);
    }

    /** The disk share that new streams get; empty if none was ever recorded. */
    public OptionalInt defaultDiskShare() {
        return DiskShareTable.ofNewStreams(view);
    }

    /** True if the stream has neither a limit nor a disk share. */
    public boolean keepsEverything(StreamState stream) {
        return stream.retention().isUnlimited() && diskShare(stream.id()) == DiskShare.NONE;
    }
}
