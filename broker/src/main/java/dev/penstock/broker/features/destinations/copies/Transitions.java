package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.broker.features.destinations.copies.TableState.Phase;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SourceTables.Surplus;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Brings a {@link CopyRecord} up to the present. Pure, and a second call changes nothing.
 *
 * @param backfills for each table, the last backfill of all its rows that the sink gets
 */
record Transitions(
        CopyPlan plan,
        List<Long> marks,
        Written written,
        Map<TableName, BackfillState> backfills,
        TableState.Moment now) {
    /** Returns the record of a sink that has none, whose tables have the versions that it has passed. */
    CopyRecord first() {
        GroupState sink = plan.sink();
        StreamTables versions = plan.versions();
        // Nobody has recorded whether a sink of an earlier release has kept the rows of a truncate.
        boolean keepsRows = !sink.followsTables() && !plan.traits().appliesTruncates();
        SortedMap<Integer, TableState> tables = new TreeMap<>();
        for (TableVersion table : plan.tables()) {
            TableVersion passed = versions.history(table.tableId()).stream()
                    .reduce((earlier, later) ->
                            versions.stored(later.number()).orElseThrow().offset() < sink.readPosition()
                                    ? later
                                    : earlier)
                    .orElseThrow();
            TableState state = unknown(passed, keepsRows);
            tables.put(
                    table.tableId(),
                    plan.traits().isMirror() ? state.filling("the sink is new", Surplus.POSSIBLE, now) : state);
        }
        return new CopyRecord(marks, tables, List.of(), 0);
    }

    private static TableState unknown(TableVersion table, boolean keepsRows) {
        return new TableState(
                Phase.PARTIAL,
                new TableState.Fingerprint(table.number(), 0, 0),
                Optional.empty(),
                TableState.Proof.NONE,
                keepsRows);
    }

    CopyRecord advance(CopyRecord stored) {
        CopyRecord record = afterMarks(stored);
        boolean wantsRows = !backfills.isEmpty()
                || record.tables().values().stream()
                        .anyMatch(state -> state.phase() != Phase.PARTIAL && state.phase() != Phase.LEFT);
        SortedMap<Integer, TableState> tables = new TreeMap<>();
        for (TableVersion table : plan.versions().latest()) {
            TableState was = record.tables().get(table.tableId());
            if (table.isPublished() && plan.selects(table)) {
                tables.put(table.tableId(), present(was == null ? entered(table, wantsRows) : was, table));
            } else if (was != null) {
                TableState state = absent(was, table)
                        .at(new TableState.Fingerprint(
                                table.number(),
                                was.fingerprint().backfill(),
                                was.fingerprint().leftOut()));
                if (state.phase() != Phase.LEFT || !table.isDropped()) {
                    tables.put(table.tableId(), state);
                }
            }
        }
        return new CopyRecord(marks, tables, record.notes(), record.stamp());
    }

    @SuppressWarnings("EnumOrdinal") // The order of the marks is stored.
    private CopyRecord afterMarks(CopyRecord stored) {
        CopyRecord record = stored;
        for (Mark mark : Mark.values()) {
            if (marks.get(mark.ordinal()).equals(stored.marks().get(mark.ordinal()))) {
                continue;
            }
            record = plan.isReconcilable()
                    ? record.allStale(mark.reason, now)
                    : record.map((id, state) -> state.doubt().isEmpty() ? state.in(Phase.PARTIAL) : state);
            if (mark != Mark.SEEK) {
                record = record.unproven();
            } else if (plan.traits().isMirror()) {
                record = record.map(
                        (id, state) -> state.validFrom(Math.max(state.proof().validFrom(), written.next())));
            }
        }
        return record;
    }

    /** Postgres does not tell whether a table had rows when it entered the publication. */
    private TableState entered(TableVersion table, boolean wantsRows) {
        TableState state = unknown(plan.versions().history(table.tableId()).get(0), false);
        String reason = "it has entered the publication or the filter";
        if (plan.traits().isMirror()) {
            return state.filling(reason, plan.isPart(table) ? Surplus.NONE : Surplus.POSSIBLE, now);
        }
        if (!table.replaces().isEmpty()) {
            return state.stale("it has taken the name of another table", Surplus.POSSIBLE, now);
        }
        return (wantsRows || plan.isPart(table)) && plan.isReconcilable()
                ? state.stale(reason, Surplus.NONE, now)
                : state;
    }

    private TableState present(TableState was, TableVersion table) {
        TableState state = was.phase() == Phase.LEFT
                ? was.stale("the sink did not get its changes for some time", Surplus.POSSIBLE, now)
                : afterMigrations(was, table);
        long leftOut = written.leftOutOf(table.tableId());
        if (leftOut != was.fingerprint().leftOut()) {
            state = state.stale("an event was skipped or became a dead letter", Surplus.POSSIBLE, now);
        }
        long lastBackfill = was.fingerprint().backfill();
        BackfillState backfill = backfills.get(table.name());
        if (backfill != null && backfill.phase().isOver() && backfill.id() > lastBackfill) {
            state = plan.takes(table, Action.READ) ? afterBackfill(state, backfill, table) : state;
            lastBackfill = backfill.id();
        }
        return state.at(new TableState.Fingerprint(table.number(), lastBackfill, leftOut));
    }

    private TableState afterMigrations(TableState was, TableVersion table) {
        TableVersion before =
                plan.versions().version(was.fingerprint().version()).orElse(null);
        if (before == null) {
            return was.stale("retention has deleted the version that the copy had", Surplus.POSSIBLE, now);
        }
        TableState state = was;
        for (TableVersion after : plan.versions().history(table.tableId())) {
            if (after.number() > before.number()) {
                state = afterMigration(state, before, after);
                before = after;
            }
        }
        return state;
    }

    private TableState afterMigration(TableState state, TableVersion before, TableVersion after) {
        boolean isRenamedInPlace = plan.traits().hasColumns() && !plan.isPart(before) && !plan.isPart(after);
        if (!plan.nameOf(before).equals(plan.nameOf(after)) && !isRenamedInPlace) {
            return state.stale(
                    "its rows have moved from " + plan.nameOf(before).text(),
                    plan.isPart(before) ? Surplus.KEPT : Surplus.POSSIBLE,
                    List.of(before.number()),
                    now);
        }
        return HarmlessChanges.harm(new Migration(before, after), plan)
                .map(harm -> state.stale(harm.reason(), harm.surplus(), now))
                .orElse(state);
    }

    /** The backfill of a table without a key begins by emptying its copy. */
    private TableState afterBackfill(TableState state, BackfillState backfill, TableVersion table) {
        return switch (backfill.phase()) {
            case DONE ->
                state.phase() == Phase.PARTIAL
                        ? state.in(Phase.CURRENT)
                        : state.setback().isEmpty()
                                ? state
                                : plan.isReconcilable()
                                        ? state.stale("a backfill has sent its rows", Surplus.NONE, now)
                                        : state.in(Phase.PARTIAL);
            case FAILED ->
                backfill.isExclusive() || state.phase() == Phase.PARTIAL
                        ? state.filling("its backfill has failed", Surplus.NONE, now)
                        : state;
            default ->
                backfill.isExclusive() && table.key().isEmpty()
                        ? state.stale("its backfill was canceled", Surplus.NONE, now)
                        : state;
        };
    }

    /** The rows of a table that is gone matter in a mirror, and where they are a part of a table that stays. */
    private TableState absent(TableState was, TableVersion table) {
        if (was.phase() == Phase.LEFT) {
            return was;
        }
        Optional<TableVersion> before =
                plan.versions().version(was.fingerprint().version()).filter(one -> one.number() < table.number());
        if (!table.isDropped()
                && table.origin().terms().membership() == TableOrigin.Terms.UNPUBLISHED
                && plan.selects(table)
                && !plan.isPart(table)) {
            TableState state =
                    before.isPresent() ? was.stale("it has left the publication", Surplus.POSSIBLE, now) : was;
            return state.isDue()
                    ? state.after(new TableState.Setback(
                            "publish it again, or leave it out of the sink's filter", false, now.wallMillis()))
                    : state.doubt().isEmpty() ? state.in(Phase.LEFT) : state;
        }
        if (before.isPresent()
                && (plan.isPart(before.get())
                        || (table.isDropped()
                                && !table.isDerived()
                                && plan.traits().isMirror()))) {
            return was.stale(
                    table.name().text() + " was dropped or detached",
                    Surplus.KEPT,
                    List.of(before.get().number()),
                    now);
        }
        return was.former().isEmpty() ? was.in(Phase.LEFT) : was;
    }
}
