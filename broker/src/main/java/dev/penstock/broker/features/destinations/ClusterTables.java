package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.expressions.EventShape;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.SourceTables.Surplus;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Does in the cluster what a sink asks for during one batch. The sink's thread calls it.
 *
 * @param due the tables that wait for a reconciliation
 * @param losses is empty where no copy is written
 */
record ClusterTables(
        SinkService service, GroupState sink, long generation, Set<TableName> due, Optional<TargetLosses> losses)
        implements SourceTables {

    /** A version is stored some time after its migration, and a backfill may have read the wrong table in between. */
    private static final long NOTICED_WITHIN_MILLIS = 60_000;

    ClusterTables(SinkService service, GroupState sink, long generation, Set<TableName> due) {
        this(service, sink, generation, due, Optional.empty());
    }

    @Override
    public StreamTables versions() {
        try (MachineView view = service.groups().appliedState().openView()) {
            return view.tables(sink.streamId());
        }
    }

    @Override
    public void backfill(int tableId) {
        List<TableVersion> history = versions().history(tableId);
        if (history.isEmpty() || history.get(history.size() - 1).isDropped()) {
            return;
        }
        await(service.groups()
                .backfills()
                .restart(sink, history.get(history.size() - 1).name()));
    }

    @Override
    public boolean wasBackfilling(Migration migration) {
        try (MachineView view = service.groups().appliedState().openView()) {
            long since = view.tables(sink.streamId())
                    .stored(migration.after().number())
                    .map(stored -> stored.wallMillis() - NOTICED_WITHIN_MILLIS)
                    .orElse(0L);
            return Optional.ofNullable(CopyStatus.newestBackfills(view, sink)
                            .get(migration.before().name()))
                    .filter(one -> switch (one.phase()) {
                        case RUNNING, PAUSED, FAILED -> true;
                        case DONE -> one.changedWallMillis() >= since;
                        case CANCELED -> false;
                    })
                    .isPresent();
        }
    }

    @Override
    public Set<TableName> backfilling(long offset) {
        try (MachineView view = service.groups().appliedState().openView()) {
            Map<TableName, BackfillState> newest = CopyStatus.newestBackfills(view, sink);
            if (newest.isEmpty()) {
                return due;
            }
            // The last chunk of a backfill and the end of that backfill are stored with the same time.
            long storedWallMillis = view.batchTimesAt(
                            sink.streamId(), view.numbering(sink.streamId()).stored(offset))
                    .map(BatchTimes::wallMillis)
                    .orElse(Long.MAX_VALUE);
            newest.values().removeIf(one -> one.phase().isOver() && one.changedWallMillis() < storedWallMillis);
            Set<TableName> all = new HashSet<>(due);
            all.addAll(newest.keySet());
            if (!newest.isEmpty()) {
                view.tables(sink.streamId()).latest().stream()
                        .filter(table -> newest.containsKey(table.name()))
                        .forEach(table -> all.addAll(table.wholes()));
            }
            return all;
        }
    }

    @Override
    public boolean getsDeletes(TableName table) {
        return GroupFilter.of(sink).today(versions()).mayMatch(EventShape.of(Optional.of(table), Action.DELETE));
    }

    @Override
    public void warn(List<String> found) {
        service.warn(sink, found);
    }

    @Override
    public void reportStale(String reason) {
        await(service.copies().note(sink, reason));
    }

    @Override
    public void verify(int tableId, boolean repair) {
        invalidate(List.of(new Stale(
                tableId, "the sink has asked for a comparison", repair ? Surplus.OBSOLETE : Surplus.POSSIBLE)));
    }

    @Override
    public void invalidate(Collection<Stale> tables) {
        store(tables.stream()
                .map(one -> Map.<Integer, Cause>entry(one.tableId(), new Cause.Doubted(one.reason(), one.surplus())))
                .toList());
    }

    @Override
    public void reportMissingTarget(String target) {
        losses.ifPresent(found ->
                store(found.ofMissing(target, service.copies().status(sink).orElseThrow())));
    }

    @Override
    public void invalidateTargets(Set<String> targets, String reason) {
        losses.ifPresent(found -> store(
                found.ofChanged(targets, reason, service.copies().status(sink).orElseThrow())));
    }

    @Override
    public void reportMissedDelete(TableVersion table, String reason) {
        store(List.of(Map.entry(table.tableId(), new Cause.Omitted(reason))));
    }

    @Override
    public void noteReadValues(int tableId) {
        store(List.of(Map.entry(tableId, Cause.Plain.READ_VALUES)));
    }

    void store(Collection<Map.Entry<Integer, Cause>> causes) {
        if (!causes.isEmpty()) {
            await(service.copies().change(sink, status -> status.record().after(causes, status.now())));
        }
    }

    /** {@link CompletingSink} reads values for the filter of a copy. */
    @Override
    public boolean hasReadValues(int tableId) {
        return GroupFilter.of(sink).removals().isPresent()
                || service.copies()
                        .status(sink)
                        .map(status -> status.record().tables().get(tableId))
                        .filter(state -> state.proof().hasReadValues())
                        .isPresent();
    }

    @Override
    public Outcome resumesAt(long offset) {
        return new Rewinds(service).resumesAt(sink, generation, offset);
    }

    /** The runner interrupts the thread when the batch's time is over. */
    static void await(CompletableFuture<?> stored) {
        try {
            stored.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the cluster has not stored the sink's request in time", e);
        } catch (ExecutionException e) {
            throw new IllegalStateException("the cluster has not stored the sink's request: " + e.getMessage(), e);
        }
    }
}
