package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.engine.sinks.log.Written;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.settings.VerificationField;
import dev.penstock.sinks.types.spi.DestinationId;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a sink's copy at one moment. Alerts, waits, metrics and responses all read it.
 *
 * @param isStored false if the record has changed since the leader has stored it
 * @param backfills for each table, the last backfill of all its rows that the sink gets
 */
public record CopyStatus(
        CopyPlan plan,
        CopyRecord record,
        boolean isStored,
        TableState.Moment now,
        Map<TableName, BackfillState> backfills) {
    /** A reconciliation that ends within this time raises no alert. */
    private static final long QUIET_MILLIS = 600_000;

    /** The states that users see, the gravest first. */
    public enum Shown {
        STALE,
        FILLING,
        PARTIAL,
        CURRENT
    }

    /** A table as users know it. One with partitions has the gravest of their states. */
    public record Table(TableName name, Shown shown, TableState state) {
        public String explained() {
            return name.text() + " is not current, because " + String.join(", and ", reasons())
                    + state.setback().map(setback -> ": " + setback.cause()).orElse("");
        }

        public List<String> reasons() {
            return state.doubt().map(TableState.Doubt::reasons).orElseGet(() -> switch (shown) {
                case STALE -> List.of("a verification has found differences");
                case FILLING -> List.of("its backfill is not finished");
                case PARTIAL ->
                    List.of(
                            "it may lack the existing rows, which nobody has asked for, or have differences that were accepted");
                case CURRENT -> List.of();
            });
        }
    }

    /** Returns nothing for a sink that keeps no copy. */
    public static Optional<CopyStatus> of(MachineView view, GroupState sink, SinkType type, long wallMillis) {
        TaggedFields settings = SinkFields.of(sink.config()).settings();
        return type.copyTraits(settings)
                .filter(traits -> GroupFilter.ifReadable(sink).isPresent())
                .map(traits -> {
                    SinkRecord stored = view.record(sink, SinkRecord.Kind.TABLES);
                    CopyPlan plan = new CopyPlan(
                            sink,
                            traits,
                            type.expressions(setting -> setting.in(settings)),
                            view.tables(sink.streamId()));
                    Causes steps = new Causes(
                            plan,
                            Mark.all(sink, type, view.history()),
                            DestinationId.of(type, settings).server(),
                            Written.of(view, sink),
                            newestBackfills(view, sink),
                            new TableState.Moment(stored.revision() + 1, wallMillis));
                    CopyRecord was = stored.exists()
                            ? CopyRecordCodec.decode(stored.value())
                            : adopted(steps, VerificationField.of(view, sink));
                    CopyRecord record = steps.advance(was);
                    return new CopyStatus(
                            plan, record, stored.exists() && record.equals(was), steps.now(), steps.backfills());
                });
    }

    /** Takes over what a cluster below feature level 7 has kept among the settings of the group. */
    private static CopyRecord adopted(Causes steps, VerificationField verifications) {
        GroupConfig config = steps.plan().sink().config();
        String reason = MigrationField.of(config).map(MigrationField::stale).orElse("");
        boolean awaitsRepair = RemovalField.of(config).refillAfter().isPresent()
                || !verifications.wanted().isEmpty()
                || SinkFields.of(config).gap().isPresent();
        CopyRecord first = awaitsRepair
                ? steps.first().allStale("a repair was due before the upgrade", steps.now())
                : steps.first();
        return reason.isEmpty() ? first : first.allStale(reason, steps.now());
    }

    public static Map<TableName, BackfillState> newestBackfills(MachineView view, GroupState sink) {
        Map<TableName, BackfillState> newest = new LinkedHashMap<>();
        for (BackfillState one : view.backfills(sink.streamId())) {
            boolean isShared = !one.isExclusive() && one.changedWallMillis() >= sink.createdWallMillis();
            if (one.where().isEmpty() && (isShared || one.groupId() == sink.id())) {
                newest.put(new TableName(one.schema(), one.table()), one);
            }
        }
        return newest;
    }

    public TableVersion versionOf(TableState state) {
        return plan.versions().version(state.fingerprint().version()).orElseThrow();
    }

    private Stream<Table> parts() {
        return record.tables().values().stream()
                .filter(state -> state.phase() != TableState.Phase.LEFT)
                .flatMap(state -> namesOf(state).map(name -> new Table(name, shown(state), state)));
    }

    /** A partitioned table is not current while it may have the rows of a former partition. */
    private Stream<TableName> namesOf(TableState state) {
        return Stream.concat(
                        Stream.of(versionOf(state)),
                        state.former().stream()
                                .flatMap(number -> plan.versions().version(number).stream())
                                .filter(plan::isPart))
                .map(plan::nameOf)
                .distinct();
    }

    private Shown shown(TableState state) {
        BackfillState backfill = backfills.get(versionOf(state).name());
        return switch (state.phase()) {
            case STALE, DIFFERENT -> Shown.STALE;
            case FILLING -> Shown.FILLING;
            case PARTIAL, LEFT -> backfill != null && !backfill.phase().isOver() ? Shown.FILLING : Shown.PARTIAL;
            case CURRENT -> Shown.CURRENT;
        };
    }

    /** Returns the tables by name. */
    public List<Table> tables() {
        return List.copyOf(parts().collect(Collectors.toMap(
                        table -> table.name.text(),
                        table -> table,
                        BinaryOperator.minBy(Comparator.comparing(Table::shown)),
                        TreeMap::new))
                .values());
    }

    /** Returns whether a backfill for this sink alone is unfinished. */
    public boolean awaitsBackfill() {
        return backfills.values().stream()
                .anyMatch(one -> one.isExclusive() && !one.phase().isOver());
    }

    public List<Table> due() {
        return parts().filter(table -> table.state.isDue()).toList();
    }

    /** Returns the tables in which a change may miss its row. One without a key lacks rows for as long as its surplus rows stay. */
    public List<Table> unsettled() {
        return parts().filter(table -> table.state.isDue()
                        || (table.state.doubt().isPresent()
                                && versionOf(table.state).key().isEmpty()))
                .toList();
    }

    /** Returns a table that was to be equal, and that needs an operator for that. */
    public Optional<Table> failed() {
        return parts().filter(table -> table.state.doubt().isPresent()
                        && !table.state.isDue()
                        && (plan.traits().isMirror() || table.shown == Shown.FILLING))
                .findFirst();
    }

    /** Returns what an operator should know, because the sink has not put it right by itself. */
    public List<String> troubles() {
        Stream<Table> stuck = parts().filter(table -> table.state.setback().isPresent()
                || table.state
                        .doubt()
                        .filter(doubt ->
                                table.shown == Shown.STALE && now.wallMillis() - doubt.sinceMillis() > QUIET_MILLIS)
                        .isPresent());
        return Stream.concat(record.notes().stream(), stuck.map(Table::explained))
                .distinct()
                .toList();
    }

    /** Returns whether rows of a table's copy that the source lacks may be deleted without an operator. */
    public boolean ownsSurplus(TableState state) {
        return plan.traits().isMirror()
                || ((plan.traits().hasOwnNames() || state.surplus() == SourceTables.Surplus.OBSOLETE)
                        && !keepsRows(state));
    }

    public boolean keepsRows(TableState state) {
        return !plan.traits().isMirror() && (state.keepsRows() || !plan.today().wants(Action.TRUNCATE));
    }
}
