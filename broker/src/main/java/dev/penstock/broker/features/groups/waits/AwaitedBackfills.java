package dev.penstock.broker.features.groups.waits;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.EventShape;
import dev.penstock.sinks.types.archive.ArchiveBackfills;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The backfills that a wait includes, because their rows were committed before it began. Stateless. */
final class AwaitedBackfills {

    private AwaitedBackfills() {}

    static long newest(MachineView view, GroupState group) {
        return view.backfills(group.streamId()).stream()
                .mapToLong(BackfillState::id)
                .max()
                .orElse(0);
    }

    /** Returns whether a backfill after this one is the group's own, or has replaced a shared one up to this one. */
    static boolean continueAfter(MachineView view, GroupState group, long id) {
        List<BackfillState> all = view.backfills(group.streamId());
        return all.stream()
                .filter(later -> later.id() > id)
                .anyMatch(later -> later.groupId() == group.id()
                        || all.stream().anyMatch(one -> one.id() <= id && replaces(later, one)));
    }

    private static boolean replaces(BackfillState later, BackfillState earlier) {
        return earlier.phase() == BackfillState.Phase.CANCELED
                && !earlier.isExclusive()
                && !later.isExclusive()
                && earlier.changedWallMillis() >= later.startedWallMillis()
                && table(earlier).equals(table(later));
    }

    /**
     * Names a backfill up to {@code lastId} that still has rows for the group. Throws {@link Refused} if the newest backfill of a table has
     * failed, unless that was before the group was created.
     */
    static Optional<String> unfinished(
            MachineView view, GroupState group, GroupFilter filter, long lastId, boolean ignoresFailures) {
        // The state of a copy answers for its failed backfills and for a new filter.
        boolean isCopy = MigrationField.of(group.config()).isPresent();
        if (!isCopy && RemovalField.of(group.config()).refillAfter().isPresent()) {
            return Optional.of("the backfills for its new filter have not started yet");
        }
        // So does an archive that takes its own, because the table of a failed one may be gone.
        boolean answersForFailures = isCopy || ArchiveBackfills.everyMillis(group.config()) > 0;
        GroupFilter today = filter.today(view.tables(group.streamId()));
        List<BackfillState> wanted = view.backfills(group.streamId()).stream()
                .filter(one -> !one.isExclusive() || one.groupId() == group.id())
                .filter(one -> !AwaitedDocuments.areUnread(view, group, table(one)))
                .filter(one -> today.mayMatch(EventShape.of(Optional.of(table(one)), Action.READ)))
                .toList();

        Map<TableName, BackfillState> newest = new LinkedHashMap<>();
        wanted.forEach(one -> newest.put(table(one), one));
        for (BackfillState one : newest.values()) {
            if (!ignoresFailures
                    && !answersForFailures
                    && one.phase() == BackfillState.Phase.FAILED
                    && one.changedWallMillis() >= group.createdWallMillis()) {
                throw new Refused(
                        ErrorCode.WAIT_FAILED,
                        "group '" + group.name() + "' lacks rows, because " + named(one)
                                + " has failed; penstock backfill ls says why, and a new backfill of the table replaces it");
            }
        }
        return wanted.stream()
                .filter(one -> one.id() <= lastId && !one.phase().isOver())
                .findFirst()
                .map(one -> named(one) + (one.phase() == BackfillState.Phase.PAUSED ? " is paused" : " is running")
                        + ", and has read " + one.rows() + " rows");
    }

    private static TableName table(BackfillState backfill) {
        return new TableName(backfill.schema(), backfill.table());
    }

    private static String named(BackfillState backfill) {
        return "backfill " + backfill.id() + " of " + table(backfill).text();
    }
}
