package dev.penstock.broker.features.sources;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The unfinished backfills that a new request must not join, because one of their groups has begun to read or got its filter after their first rows.
 * The request cancels them in the entry that starts their successors.
 */
public record MissedBackfills(List<BackfillState> all) {

    /**
     * Finds none if a backfill of these tables has another condition, because the request is refused then.
     *
     * @param groupId the only group that the request is for, or 0
     */
    static MissedBackfills of(MachineView view, int streamId, int groupId, List<String> tables, String where) {
        Set<String> wanted = Set.copyOf(tables);
        List<BackfillState> same = view.backfills(streamId).stream()
                .filter(one -> one.groupId() == groupId
                        && !one.phase().isOver()
                        && wanted.contains(table(one).text()))
                .toList();
        if (same.isEmpty() || !same.stream().allMatch(one -> one.where().equals(where))) {
            return new MissedBackfills(List.of());
        }
        return new MissedBackfills(view.groups().stream()
                .filter(group -> group.streamId() == streamId && (groupId == 0 || group.id() == groupId))
                .flatMap(group -> same.stream().filter(missedBy(group, view)))
                .distinct()
                .toList());
    }

    private static Predicate<BackfillState> missedBy(GroupState group, MachineView view) {
        long firstOffset = Math.max(group.startOffset(), view.past(group).filterSince());
        if (firstOffset == 0) {
            return one -> false;
        }
        // If retention has deleted that event, only the oldest retained one can show that it came before the backfill.
        long earliest = view.stream(group.streamId()).orElseThrow().earliest();
        long passedWallMillis = view.batchTimesAt(group.streamId(), Math.max(earliest, firstOffset - 1))
                .map(BatchTimes::wallMillis)
                .orElse(Long.MAX_VALUE);
        Predicate<TableName> selected =
                BackfillRecipients.tablesOf(group, view.tables(group.streamId()), view.documents(group.streamId()));
        return one -> one.rows() > 0 && one.startedWallMillis() <= passedWallMillis && selected.test(table(one));
    }

    private static TableName table(BackfillState backfill) {
        return new TableName(backfill.schema(), backfill.table());
    }

    boolean has(BackfillState backfill) {
        return all.stream().anyMatch(one -> one.id() == backfill.id());
    }

    /** Returns the commands that cancel those of these tables. One that has ended meanwhile refuses that, which does no harm. */
    List<Command> cancellations(List<String> tables) {
        return all.stream()
                .filter(one -> tables.contains(table(one).text()))
                .<Command>map(one ->
                        new BackfillCommand.ChangeBackfill(one.streamId(), one.id(), BackfillState.Phase.CANCELED, ""))
                .toList();
    }
}
