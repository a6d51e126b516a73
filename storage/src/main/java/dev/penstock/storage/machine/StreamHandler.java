package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.AddedSourceTable;
import dev.penstock.storage.table.BackfillTable;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.DeletedStreamsTable;
import dev.penstock.storage.table.DiskShareTable;
import dev.penstock.storage.table.DocumentTable;
import dev.penstock.storage.table.FillTable;
import dev.penstock.storage.table.LargeValueTable;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.PausedSourceTable;
import dev.penstock.storage.table.PublishedTable;
import dev.penstock.storage.table.SourceDefinitionTable;
import dev.penstock.storage.table.TakeoverTable;
import dev.penstock.storage.table.TrimmedTablesTable;
import dev.penstock.storage.table.TrimmedTimeTable;
import dev.penstock.storage.table.UnclaimedTable;
import java.util.List;

/**
 * Deletes streams. Ids are not used again, so that stale references find nothing. Touches at most two rows a batch,
 * {@link TrimHandler#MAX_BATCHES} of them, and with the last ones those of its backfills and some table versions.
 */
final class StreamHandler {

    private static final Retention NOTHING = new Retention(0, 1, 0);
    private static final TrimRule.Kept FOR_NOBODY = new TrimRule.Kept(Long.MAX_VALUE, Long.MAX_VALUE);

    private final MachineState state;
    private final ReplayHandler replays;

    StreamHandler(MachineState state, ReplayHandler replays) {
        this.state = state;
        this.replays = replays;
    }

    Reply delete(ApplyContext entry, Command.DeleteStream c) {
        StreamState stream = state.stream(c.streamId());
        if (stream == null || stream.isInternal()) {
            return Refusal.unknownStream(c.streamId());
        }
        if (AddedSourceTable.get(entry.tx, stream.name()).isPresent()) {
            return inUse(stream, "the source of that name writes it: remove that first");
        }
        List<Group> groups = state.groupsOf(stream.id());
        if (!groups.isEmpty()) {
            return inUse(
                    stream, groups.size() + " groups are on it, such as " + groups.get(0).name + ": delete them first");
        }
        replays.lose(entry, stream, stream.end());
        FillTable.delete(entry.tx, stream.id());
        List<BatchMetadata> batches =
                TrimRule.due(entry.tx, stream.kept(NOTHING), FOR_NOBODY, entry.clockMillis, TrimHandler.MAX_BATCHES);
        long bytes = 0;
        for (BatchMetadata batch : batches) {
            LogTable.delete(entry.tx, stream.id(), batch.baseOffset());
            BatchMetadata.delete(entry.tx, stream.id(), batch.baseOffset());
            bytes += batch.batchBytes();
        }
        boolean moreBatches = batches.size() == TrimHandler.MAX_BATCHES;
        boolean more = moreBatches || VersionHandler.deleteSome(entry, stream.id());
        long to = moreBatches ? batches.get(batches.size() - 1).endOffset() : stream.end();
        if (more) {
            state.put(stream.trimmed(to, bytes));
        } else {
            BackfillTable.all(entry.tx, stream.id()).forEach(backfill -> BackfillTable.delete(entry.tx, backfill));
            DocumentTable.all(entry.tx, stream.id()).forEach(documents -> DocumentHandler.delete(entry, documents));
            PublishedTable.put(entry.tx, stream.id(), List.of());
            LargeValueTable.put(entry.tx, stream.id(), LargeValues.OF_OLD_SOURCE);
            PausedSourceTable.set(entry.tx, stream.name(), false);
            SourceDefinitionTable.delete(entry.tx, stream.name());
            TakeoverTable.setClaim(entry.tx, stream.name(), SlotClaim.NONE);
            DiskShareTable.set(entry.tx, stream.id(), DiskShare.NONE);
            TrimmedTimeTable.delete(entry.tx, stream.id());
            UnclaimedTable.deleteAll(entry.tx, stream.id());
            TrimmedTablesTable.delete(entry.tx, stream.id());
            if (state.counters().supports(Feature.USED_NAMES)) {
                DeletedStreamsTable.put(
                        entry.tx, DeletedStreamsTable.get(entry.tx).with(stream));
            }
            state.remove(entry.tx, stream);
        }
        return new Reply.Trimmed(to, batches.size(), List.of(), more);
    }

    private static Rejected inUse(StreamState stream, String fact) {
        return new Rejected(
                Rejection.SOURCE_CONFLICT,
                "expected a stream that is not in use, but of " + stream.name() + " " + fact);
    }
}
