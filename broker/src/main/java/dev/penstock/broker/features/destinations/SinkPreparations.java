package dev.penstock.broker.features.destinations;

import dev.penstock.base.net.Ignored;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.expressions.EventShape;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.sinks.types.settings.SealedFields;
import dev.penstock.sinks.types.spi.StoredForm;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores what a sink needs before it runs with new settings, or after an upgrade. Thread-safe; on the leader. */
final class SinkPreparations {
    private static final Logger LOG = LoggerFactory.getLogger(SinkPreparations.class);

    private final SinkService service;
    private final Set<Integer> writing = ConcurrentHashMap.newKeySet();

    /** The plan version for which the state of each copy is stored, by the name of its sink. */
    private final Map<String, Long> recorded = new ConcurrentHashMap<>();

    /** The revision in which each sink was found without a URL to encrypt. */
    private final Map<String, Long> sealed = new ConcurrentHashMap<>();

    SinkPreparations(SinkService service) {
        this.service = service;
    }

    void retain(Set<String> sinks) {
        recorded.keySet().retainAll(sinks);
        sealed.keySet().retainAll(sinks);
    }

    /** Begins to encrypt a URL that an earlier release has stored as text. The sink can run meanwhile. */
    void sealUrl(StoredSink sink) {
        SinkDestinations destinations = service.destinations();
        if (!SealedFields.canBeWritten(destinations.codec())
                || sealed.getOrDefault(sink.name(), 0L) == sink.revision()) {
            return;
        }
        if (destinations.unsealedUrl(sink).all().isEmpty()) {
            sealed.put(sink.name(), sink.revision());
            return;
        }
        begin(
                sink.group(),
                () -> service.write(sink.name(), now -> {
                    StoredForm.Write write = destinations.form(now.type()).change(now, destinations.unsealedUrl(now));
                    return new GroupWriter.Edit(SinkService.NO_CHANGE.withSettings(write.fields()), write.parts());
                }));
    }

    /** Begins what the sink lacks, and returns whether it may run. */
    boolean prepare(GroupState sink) {
        Optional<TaggedFields> mark = service.migrationMark(sink.config());
        if (mark.isPresent()) {
            begin(sink, () -> service.write(sink.name(), sink.id(), mark.get()));
            return false;
        }
        if (MigrationField.of(sink.config()).isEmpty()) {
            RemovalField.of(sink.config())
                    .refillAfter()
                    .ifPresent(lastBackfill -> begin(sink, () -> refill(sink, lastBackfill)));
            return true;
        }
        // Otherwise a setting that is changed and changed back would leave no trace.
        if (!isRecorded(sink)) {
            begin(
                    sink,
                    () -> service.copies().change(sink, CopyStatus::record).thenRun(() -> {
                        recorded.put(sink.name(), sink.planVersion());
                        service.copies().changed().run();
                    }));
        }
        return isRecorded(sink);
    }

    private boolean isRecorded(GroupState sink) {
        return recorded.getOrDefault(sink.name(), 0L) == sink.planVersion();
    }

    private void begin(GroupState sink, Supplier<CompletableFuture<?>> work) {
        if (writing.add(sink.id())) {
            Ignored.outcome(CompletableFuture.completedFuture(sink)
                    .thenCompose(same -> work.get())
                    .whenComplete((stored, failure) -> {
                        writing.remove(sink.id());
                        if (failure != null) {
                            LOG.debug("Cannot prepare sink {} yet", sink.name(), failure);
                        }
                    }));
        }
    }

    /** A compacted topic keeps rows but cannot be compared, so it gets all rows again after a change of its filter. */
    private CompletableFuture<?> refill(GroupState sink, long lastBackfill) {
        CompletableFuture<?> started = CompletableFuture.completedFuture(sink);
        try (MachineView view = service.groups().appliedState().openView()) {
            StreamTables tables = view.tables(sink.streamId());
            GroupFilter filter = GroupFilter.of(sink).today(tables);
            Map<TableName, BackfillState> begun = CopyStatus.newestBackfills(view, sink);
            begun.values().removeIf(one -> one.id() <= lastBackfill);
            for (TableVersion table : tables.latest()) {
                if (table.isPublished()
                        && filter.tables().wants(table.name(), table.isDerived())
                        && !begun.containsKey(table.name())
                        && filter.mayMatch(EventShape.of(Optional.of(table.name()), Action.READ))) {
                    started = started.thenCompose(
                            before -> service.groups().backfills().restart(sink, table.name()));
                }
            }
        }
        return started.thenCompose(all -> service.groups()
                .update(
                        sink.name(),
                        now -> SinkService.NO_CHANGE.withSettings(
                                now.planVersion() == sink.planVersion()
                                        ? RemovalField.of(sink.config())
                                                .refilled()
                                                .stored()
                                        : TaggedFields.NONE)));
    }
}
