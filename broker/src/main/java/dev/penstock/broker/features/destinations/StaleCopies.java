package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.settings.MigrationField;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Tells from the stored state why the copies of a sink may differ from their sources. Stateless. */
public final class StaleCopies {

    private StaleCopies() {}

    /** Returns what the sink has reported, a failed backfill that no later one has made up for, or a conflict with another sink. */
    public static Optional<String> reason(MachineView view, GroupState sink) {
        return MigrationField.of(sink.config())
                .flatMap(field -> field.stale().isEmpty()
                        ? failedBackfill(view, sink, field.acceptedWallMillis())
                        : Optional.of(field.stale()))
                .or(() -> SharedRows.conflict(view, sink));
    }

    private static Optional<String> failedBackfill(MachineView view, GroupState sink, long sinceWallMillis) {
        return newestBackfills(view, sink).values().stream()
                .filter(one -> one.isExclusive()
                        && one.phase() == BackfillState.Phase.FAILED
                        && one.changedWallMillis() > sinceWallMillis
                        && !isObsolete(view, one))
                .findFirst()
                .map(one -> "the backfill of " + tableOf(one).text() + " has failed: " + one.reason());
    }

    /** Returns true for a backfill whose table was dropped or renamed, if its sink starts another one by itself where that is needed. */
    public static boolean isObsolete(MachineView view, BackfillState backfill) {
        StreamTables tables = view.tables(backfill.streamId());
        TableName name = tableOf(backfill);
        return backfill.isExclusive()
                && view.group(backfill.groupId())
                        .flatMap(group -> MigrationField.of(group.config()))
                        .isPresent()
                && tables.named(name).filter(table -> !table.isDropped()).isEmpty()
                && tables.all().stream()
                        .anyMatch(stored -> stored.version().name().equals(name));
    }

    /** Returns for each table the last backfill of all its rows that the sink gets. */
    static Map<TableName, BackfillState> newestBackfills(MachineView view, GroupState sink) {
        Map<TableName, BackfillState> newest = new LinkedHashMap<>();
        for (BackfillState one : view.backfills(sink.streamId())) {
            boolean isShared = !one.isExclusive() && one.changedWallMillis() >= sink.createdWallMillis();
            if (one.where().isEmpty() && (isShared || one.groupId() == sink.id())) {
                newest.put(tableOf(one), one);
            }
        }
        return newest;
    }

    private static TableName tableOf(BackfillState backfill) {
        return new TableName(backfill.schema(), backfill.table());
    }
}
