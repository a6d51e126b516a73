package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.CopyRecord;
import dev.penstock.broker.features.destinations.copies.CopyRecordCodec;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Reads and stores the states of copies. Thread-safe; only a ready leader stores. */
public record CopyRecords(GroupService groups, Clock wallClock, Runnable changed) {
    private static final int NAMED_TROUBLES = 3;

    /** Returns nothing unless the group is that of a sink which keeps a copy. */
    public static Optional<CopyStatus> status(MachineView view, GroupState sink, long wallMillis) {
        String type = SinkFields.of(sink.config()).type();
        return SinkTypes.ALL.stream()
                .filter(one -> one.name().equals(type))
                .findFirst()
                .flatMap(one -> CopyStatus.of(view, sink, one, wallMillis));
    }

    public Optional<CopyStatus> status(GroupState sink) {
        try (MachineView view = groups.appliedState().openView()) {
            return view.group(sink.id()).flatMap(now -> status(view, now, wallClock.millis()));
        }
    }

    public List<CopyStatus> all() {
        try (MachineView view = groups.appliedState().openView()) {
            return view.sinks().stream()
                    .flatMap(sink -> status(view, sink, wallClock.millis()).stream())
                    .toList();
        }
    }

    /** Returns the cause of the alert {@code sink_stale}. */
    public static Optional<String> trouble(MachineView view, GroupState sink, long wallMillis) {
        List<String> all = status(view, sink, wallMillis)
                .map(CopyStatus::troubles)
                .orElseGet(() -> onlyNotes(view, sink).notes());
        String more = all.size() > NAMED_TROUBLES
                ? "; penstock sinks show has " + (all.size() - NAMED_TROUBLES) + " more"
                : "";
        return all.isEmpty()
                ? SharedRows.conflict(view, sink)
                : Optional.of(all.stream().limit(NAMED_TROUBLES).collect(Collectors.joining("; also, ", "", more)));
    }

    /** Returns what a wait for this group lacks beside its events. Any key may see the texts. */
    public static Optional<String> awaited(MachineView view, GroupState group) {
        Optional<CopyStatus> copy = status(view, group, 0);
        List<CopyStatus.Table> due = copy.map(CopyStatus::due).orElse(List.of());
        if (!due.isEmpty()) {
            return Optional.of("the copy of " + due.get(0).name().text()
                    + (group.paused()
                            ? " is not current, and the sink is paused"
                            : " is being reconciled with its source"));
        }
        copy.flatMap(CopyStatus::failed).ifPresent(table -> {
            throw new Refused(
                    ErrorCode.WAIT_FAILED,
                    "the copy of " + table.name().text() + " is not current; penstock sinks show " + group.name()
                            + " says why");
        });
        return Optional.empty();
    }

    /** Returns whether the state of a copy answers for the rows of a backfill, so that its failure needs no alert of its own. */
    public static boolean answersFor(MachineView view, BackfillState backfill) {
        return backfill.isExclusive()
                && backfill.where().isEmpty()
                && view.group(backfill.groupId())
                        .flatMap(group -> MigrationField.of(group.config()))
                        .isPresent();
    }

    /** Stores a cause of the alert {@code sink_stale} that no comparison of rows can find. */
    CompletableFuture<?> note(GroupState sink, String reason) {
        return isCopy(sink)
                ? change(sink, status -> status.record().noting(reason))
                : changeNotes(sink, record -> record.noting(reason));
    }

    /** Ends the alert {@code sink_stale}, and leaves the destination as it is. */
    CompletableFuture<?> accept(GroupState sink) {
        return isCopy(sink)
                ? change(
                        sink,
                        status -> status.record()
                                .after(Cause.Plain.ACCEPTED, status.now())
                                .withNotes(List.of()))
                : changeNotes(sink, record -> record.withNotes(List.of()));
    }

    private static boolean isCopy(GroupState sink) {
        SinkFields fields = SinkFields.of(sink.config());
        return SinkTypes.ALL.stream()
                .anyMatch(type -> type.name().equals(fields.type())
                        && type.copyTraits(fields.settings()).isPresent());
    }

    /** The record of a sink without a copy has only notes. One with marks is left from the time when the sink kept a copy. */
    private static CopyRecord onlyNotes(MachineView view, GroupState sink) {
        return Optional.of(view.record(sink, SinkRecord.Kind.TABLES))
                .filter(SinkRecord::exists)
                .map(stored -> CopyRecordCodec.decode(stored.value()))
                .filter(record -> record.marks().isEmpty())
                .orElseGet(() -> new CopyRecord(List.of(), new TreeMap<>(), List.of(), 0, Optional.empty()));
    }

    private CompletableFuture<?> changeNotes(GroupState sink, UnaryOperator<CopyRecord> change) {
        try (MachineView view = groups.appliedState().openView()) {
            CopyRecord present = onlyNotes(view, sink);
            if (change.apply(present).equals(present)) {
                return CompletableFuture.completedFuture(0);
            }
        }
        return groups.record(
                sink,
                SinkRecord.Kind.TABLES,
                (view, now) -> CopyRecordCodec.encode(change.apply(onlyNotes(view, now))));
    }

    /** Stores the present state after a change. The function must be pure, because it is called more than once. */
    public CompletableFuture<?> change(GroupState sink, Function<CopyStatus, CopyRecord> change) {
        Optional<CopyStatus> present = status(sink);
        if (present.filter(status -> !status.isStored() || !change.apply(status).equals(status.record()))
                .isEmpty()) {
            return CompletableFuture.completedFuture(0);
        }
        return groups.record(
                        sink,
                        SinkRecord.Kind.TABLES,
                        (view, now) -> CopyRecordCodec.encode(change.apply(status(view, now, wallClock.millis())
                                .or(() -> present)
                                .orElseThrow())))
                .thenRun(changed);
    }
}
