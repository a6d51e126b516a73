package dev.penstock.storage.machine;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.table.BackfillTable;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Starts backfills whose rows are for one group only. {@link BackfillHandler} advances and ends them. */
final class ExclusiveBackfillHandler {

    private final MachineState state;

    ExclusiveBackfillHandler(MachineState state) {
        this.state = state;
    }

    Reply start(ApplyContext entry, BackfillCommand.BackfillForGroup c, boolean paced) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (state.source(group.streamId) == null) {
            return Refusal.unknownSource(group.streamId);
        }
        if (c.rowsPerSecond() < 0) {
            return Refusal.malformed("expected a rate that is not negative");
        }
        List<TableName> tables;
        try {
            tables = c.tables().stream().map(TableName::parse).toList();
        } catch (IllegalArgumentException e) {
            return Refusal.malformed(String.valueOf(e.getMessage()));
        }
        return start(entry, c, paced, group.streamId, tables);
    }

    private Reply start(
            ApplyContext entry,
            BackfillCommand.BackfillForGroup c,
            boolean paced,
            int streamId,
            List<TableName> tables) {
        List<BackfillState> all = BackfillTable.all(entry.tx, streamId);
        Set<TableName> fresh = new LinkedHashSet<>(tables);
        List<BackfillState> known = all.stream()
                .filter(one -> one.groupId() == c.groupId() && fresh.contains(name(one)) && counts(one, c))
                .toList();
        Map<TableName, Long> ids = new TreeMap<>(Comparator.comparing(TableName::text));
        for (BackfillState one : known) {
            if (!c.once() && !one.where().equals(c.where())) {
                return new Rejected(
                        Rejection.BACKFILL_EXISTS,
                        "expected no backfill of table " + name(one).text() + " for this group, but number " + one.id()
                                + " of it, with another condition, is not over");
            }
            ids.putIfAbsent(name(one), one.id());
        }
        fresh.removeAll(ids.keySet());
        if (all.stream().filter(one -> !one.phase().isOver()).count() + fresh.size() > BackfillHandler.MAX_QUEUED) {
            return BackfillHandler.tooManyQueued();
        }
        known.stream()
                .filter(one -> !c.once() && (one.rowsPerSecond() != c.rowsPerSecond() || one.paced() != paced))
                .forEach(one -> BackfillTable.update(
                        entry.tx, one.atRate(c.rowsPerSecond()).forGroup(c.groupId(), paced)));
        BackfillHandler.forgetOldest(entry, all, fresh.size());
        long id = all.isEmpty() ? 0 : all.get(all.size() - 1).id();
        for (TableName table : fresh) {
            id++;
            ids.put(table, id);
            BackfillState begun = BackfillState.begun(
                    streamId, id, table.schema(), table.table(), c.where(), c.rowsPerSecond(), entry.wallMillis);
            BackfillHandler.insert(entry, state, begun.forGroup(c.groupId(), paced));
        }
        return new Reply.BackfillsStarted(tables.stream().map(ids::get).toList());
    }

    private static boolean counts(BackfillState one, BackfillCommand.BackfillForGroup c) {
        return !one.phase().isOver() || (c.once() && one.phase() == Phase.DONE);
    }

    private static TableName name(BackfillState one) {
        return new TableName(one.schema(), one.table());
    }
}
