package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.MigrationField;
import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.expressions.EventShape;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Does in the cluster what one sink asks for when it follows a migration. The sink's thread calls it. */
record ClusterTables(GroupService groups, AppliedState state, GroupState sink, Consumer<List<String>> warnings)
        implements SourceTables {

    /** A version is stored some time after its migration, and a backfill may have read the wrong table in between. */
    private static final long NOTICED_WITHIN_MILLIS = 60_000;

    @Override
    public StreamTables versions() {
        try (MachineView view = state.openView()) {
            return view.tables(sink.streamId());
        }
    }

    @Override
    public void backfill(int tableId) {
        List<TableVersion> history = versions().history(tableId);
        if (history.isEmpty() || history.get(history.size() - 1).isDropped()) {
            return;
        }
        TableVersion table = history.get(history.size() - 1);
        String cause = "a migration may have changed the rows of "
                + table.name().text() + ", and no backfill can send them, because ";
        if (table.key().isEmpty()) {
            reportStale(
                    cause
                            + "the table has no key; give it a primary key, or for a copy in Postgres start a backfill yourself, which replaces all rows");
        } else if (!GroupFilter.of(sink).mayMatch(EventShape.of(Optional.of(table.name()), Action.READ))) {
            reportStale(
                    cause
                            + "the sink's filter leaves out this table or the action read; change the filter, and start a backfill");
        } else {
            await(groups.backfills().restart(sink, table.name()));
        }
    }

    @Override
    public boolean wasBackfilling(Migration migration) {
        try (MachineView view = state.openView()) {
            long since = view.tables(sink.streamId())
                    .stored(migration.after().number())
                    .map(stored -> stored.wallMillis() - NOTICED_WITHIN_MILLIS)
                    .orElse(0L);
            return Optional.ofNullable(StaleCopies.newestBackfills(view, sink)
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
        try (MachineView view = state.openView()) {
            Map<TableName, BackfillState> newest = StaleCopies.newestBackfills(view, sink);
            if (newest.isEmpty()) {
                return Set.of();
            }
            // The last chunk of a backfill and the end of that backfill are stored with the same time.
            long storedWallMillis = view.batchTimesAt(
                            sink.streamId(), view.numbering(sink.streamId()).stored(offset))
                    .map(BatchTimes::wallMillis)
                    .orElse(Long.MAX_VALUE);
            newest.values().removeIf(one -> one.phase().isOver() && one.changedWallMillis() < storedWallMillis);
            return newest.keySet();
        }
    }

    @Override
    public boolean getsDeletes(TableName table) {
        return GroupFilter.of(sink).mayMatch(EventShape.of(Optional.of(table), Action.DELETE));
    }

    @Override
    public void warn(List<String> found) {
        warnings.accept(found);
    }

    @Override
    public void reportStale(String reason) {
        store(config -> MigrationField.of(config)
                .map(field -> field.reporting(reason).stored())
                .orElse(TaggedFields.NONE));
    }

    @Override
    public void verify(int tableId, boolean repair) {
        store(config -> VerificationField.of(config)
                .wanting(new VerificationField.Wanted(tableId, repair))
                .stored());
    }

    private void store(Function<GroupConfig, TaggedFields> change) {
        await(groups.update(
                sink.name(),
                group -> new GroupChange.Builder()
                        .build()
                        .withSettings(
                                group.id() == sink.id()
                                        ? change.apply(group.config())
                                                .differingFrom(group.config().settings())
                                        : TaggedFields.NONE)));
    }

    /** The runner interrupts the thread when the batch's time is over. */
    private static void await(CompletableFuture<?> stored) {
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
