package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.broker.features.destinations.copies.TableState.Phase;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SourceTables.Surplus;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableChange;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what has happened since a {@link CopyRecord} was stored, and brings it up to the present. Pure, and a second call changes nothing.
 *
 * @param server that of the {@link WrittenTargets}
 * @param backfills for each table, the last backfill of all its rows that the sink gets
 */
record Causes(
        CopyPlan plan,
        List<Long> marks,
        long server,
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
                    plan.traits().isMirror()
                            ? after(state, new Cause.Wanted("the sink is new", Surplus.POSSIBLE))
                            : state);
        }
        return new CopyRecord(marks, tables, List.of(), 0, noTargets(false));
    }

    private Optional<WrittenTargets> noTargets(boolean isInherited) {
        return Optional.of(new WrittenTargets(server, isInherited, new TreeMap<>()));
    }

    private static TableState unknown(TableVersion table, boolean keepsRows) {
        return new TableState(
                Phase.PARTIAL,
                new TableState.Fingerprint(table.number(), 0, 0),
                Optional.empty(),
                TableState.Proof.NONE,
                keepsRows,
                Optional.empty());
    }

    CopyRecord advance(CopyRecord stored) {
        CopyRecord record = afterMarks(stored.withTargets(stored.targets().or(() -> noTargets(true))));
        boolean wantsRows = !backfills.isEmpty()
                || record.tables().values().stream()
                        .anyMatch(state -> state.phase() != Phase.PARTIAL && state.phase() != Phase.LEFT);
        SortedMap<Integer, TableState> tables = new TreeMap<>();
        Set<Integer> wholes = record.tables().values().stream()
                .filter(state -> state.phase() != Phase.LEFT)
                .flatMap(
                        state -> plan.versions().version(state.fingerprint().version()).flatMap(plan::wholeOf).stream())
                .collect(Collectors.toSet());
        for (TableVersion table : plan.versions().latest()) {
            TableState was = record.tables().get(table.tableId());
            if (table.isPublished() && plan.selects(table)) {
                tables.put(table.tableId(), present(was == null ? entered(table, wantsRows, wholes) : was, table));
            } else if (was != null) {
                TableState state = after(
                        absent(was, table),
                        new Cause.Seen(new TableState.Fingerprint(
                                table.number(),
                                was.fingerprint().backfill(),
                                was.fingerprint().leftOut())));
                if (state.phase() != Phase.LEFT || !table.isDropped()) {
                    tables.put(table.tableId(), state);
                }
            }
        }
        return new CopyRecord(marks, tables, record.notes(), record.stamp(), record.targets());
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
                    : record.after(Cause.Plain.UNKNOWABLE, now);
            if (mark == Mark.TARGET) {
                record = record.withTargets(record.targets()
                        .map(was -> was.afterNewSettings(server, plan.traits().isMirror())));
            }
            if (mark != Mark.SEEK) {
                record = record.unproven(now);
            } else if (plan.traits().isMirror()) {
                record = record.after(
                        record.tables().entrySet().stream()
                                .filter(table -> table.getValue().proof().validFrom() < written.next())
                                .map(table ->
                                        Map.<Integer, Cause>entry(table.getKey(), new Cause.ValidFrom(written.next())))
                                .toList(),
                        now);
            }
        }
        return record;
    }

    /**
     * Postgres does not tell whether a table had rows when it entered the publication.
     *
     * @param wholes the oids of the partitioned tables that the copy has already
     */
    private TableState entered(TableVersion table, boolean wantsRows, Set<Integer> wholes) {
        boolean joinsItsTable = plan.wholeOf(table).filter(wholes::contains).isPresent();
        TableState state = unknown(plan.versions().history(table.tableId()).get(0), false);
        String reason = "it has entered the publication or the filter";
        if (plan.traits().isMirror()) {
            return after(state, new Cause.Wanted(reason, joinsItsTable ? Surplus.NONE : Surplus.POSSIBLE));
        }
        if (!table.replaces().isEmpty() || (plan.isPart(table) && !joinsItsTable && hasNameOfAnother(table))) {
            return after(state, new Cause.Doubted("it has taken the name of another table", Surplus.POSSIBLE));
        }
        // The cluster that a backup came from may have written the table since.
        boolean mayHaveRows = isRestored() && !joinsItsTable;
        return (wantsRows || plan.isPart(table)) && plan.isReconcilable()
                ? after(state, new Cause.Doubted(reason, mayHaveRows ? Surplus.POSSIBLE : Surplus.NONE))
                : state;
    }

    @SuppressWarnings("EnumOrdinal") // The order of the marks is stored.
    private boolean isRestored() {
        return marks.get(Mark.RESTORE.ordinal()) != 0;
    }

    private boolean hasNameOfAnother(TableVersion partition) {
        return plan.versions().all().stream()
                .map(StreamTables.Stored::version)
                .anyMatch(other -> plan.nameOf(other).equals(plan.nameOf(partition))
                        && !plan.wholeOf(partition)
                                .equals(plan.wholeOf(other)
                                        .or(() -> Optional.of(other.origin().oid()))));
    }

    private TableState present(TableState was, TableVersion table) {
        TableState state = was.phase() == Phase.LEFT
                ? after(was, new Cause.Doubted("the sink did not get its changes for some time", Surplus.POSSIBLE))
                : afterMigrations(was, table);
        long leftOut = written.leftOutOf(table.tableId());
        if (leftOut != was.fingerprint().leftOut()) {
            state = after(state, new Cause.Doubted("an event was skipped or became a dead letter", Surplus.POSSIBLE));
        }
        long lastBackfill = was.fingerprint().backfill();
        BackfillState backfill = backfills.get(table.name());
        if (backfill != null && backfill.phase().isOver() && backfill.id() > lastBackfill) {
            state = plan.takes(table, Action.READ) ? afterBackfill(state, backfill, table) : state;
            lastBackfill = backfill.id();
        }
        return after(state, new Cause.Seen(new TableState.Fingerprint(table.number(), lastBackfill, leftOut)));
    }

    private TableState afterMigrations(TableState was, TableVersion table) {
        TableVersion before =
                plan.versions().version(was.fingerprint().version()).orElse(null);
        if (before == null) {
            return after(
                    was, new Cause.Doubted("retention has deleted the version that the copy had", Surplus.POSSIBLE));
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
        boolean isRenamedInPlace = plan.traits().hasColumns()
                && plan.wholeOf(before).equals(plan.wholeOf(after))
                && (!plan.isPart(after)
                        || plan.selectsAlike(before.named(plan.nameOf(before)), after.named(plan.nameOf(after))));
        if (!plan.nameOf(before).equals(plan.nameOf(after)) && !isRenamedInPlace) {
            return after(
                    state,
                    new Cause.Doubted(
                            "its rows have moved from " + plan.nameOf(before).text(),
                            plan.isPart(before) ? Surplus.KEPT : Surplus.POSSIBLE,
                            List.of(before.number()),
                            0));
        }
        return HarmlessChanges.harm(new Migration(before, after), plan)
                .map(harm -> after(
                        state,
                        new Cause.Doubted(
                                harm.reason(),
                                harm.surplus(),
                                List.of(),
                                sparesOtherPartitions(before, after) ? before.number() : 0)))
                .orElse(state);
    }

    /** Returns whether partitions have come or gone, and no other one was truncated or was away for a while. */
    private static boolean sparesOtherPartitions(TableVersion before, TableVersion after) {
        TableOrigin was = before.origin();
        TableOrigin is = after.origin();
        return TableChange.between(before, after).stream()
                .allMatch(change -> change.kind() == TableChange.Kind.PARTITION_ATTACHED
                        || (change.kind() == TableChange.Kind.PARTITION_REMOVED
                                && was.files() == is.files()
                                && was.terms().attachedBy() == is.terms().attachedBy()));
    }

    /** The backfill of a table without a key begins by emptying its copy. */
    private TableState afterBackfill(TableState state, BackfillState backfill, TableVersion table) {
        return switch (backfill.phase()) {
            case DONE -> after(state, new Cause.Backfilled(plan.isReconcilable()));
            case FAILED ->
                backfill.isExclusive() || state.phase() == Phase.PARTIAL
                        ? after(state, new Cause.Wanted("its backfill has failed", Surplus.NONE))
                        : state;
            default ->
                backfill.isExclusive() && table.key().isEmpty()
                        ? after(state, new Cause.Doubted("its backfill was canceled", Surplus.NONE))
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
        // The last changes of a detached partition can have a version without its ancestors.
        boolean wasPart = Stream.concat(
                        before.stream(),
                        was.former().stream().flatMap(number -> plan.versions().version(number).stream()))
                .anyMatch(plan::isPart);
        if (!wasPart
                && !table.isDropped()
                && table.origin().terms().membership() == TableOrigin.Terms.UNPUBLISHED
                && plan.selects(table)
                && !plan.isPart(table)) {
            TableState state = before.isPresent()
                    ? after(was, new Cause.Doubted("it has left the publication", Surplus.POSSIBLE))
                    : was;
            return state.isDue()
                    ? after(state, new Cause.Hindered("publish it again, or leave it out of the sink's filter"))
                    : state.doubt().isEmpty() ? after(state, Cause.Plain.LEFT) : state;
        }
        if (before.isPresent()
                && (wasPart
                        || (table.isDropped()
                                && !table.isDerived()
                                && plan.traits().isMirror()))) {
            return after(
                    was,
                    new Cause.Doubted(
                            table.name().text() + " was dropped or detached",
                            Surplus.KEPT,
                            List.of(before.get().number()),
                            0));
        }
        return was.former().isEmpty() ? after(was, Cause.Plain.LEFT) : was;
    }

    private TableState after(TableState state, Cause cause) {
        return Transition.after(state, cause, now);
    }
}
