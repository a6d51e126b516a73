package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.net.Ignored;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.expressions.EventShape;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Marks the groups of the sinks that keep rows, and starts their backfills after a change of the filter. Thread-safe; on the leader. */
final class FilteredCopies {

    private static final Logger LOG = LoggerFactory.getLogger(FilteredCopies.class);

    private final GroupService groups;
    private final List<SinkType> types;
    private final Runnable changed;
    private final Set<Integer> writing = ConcurrentHashMap.newKeySet();

    FilteredCopies(GroupService groups, List<SinkType> types, Runnable changed) {
        this.groups = groups;
        this.types = types;
        this.changed = changed;
    }

    /** Returns the field that a sink with this configuration should have. */
    RemovalField mark(GroupConfig sink) {
        SinkFields fields = SinkFields.of(sink);
        boolean keepsRows =
                types.stream().anyMatch(type -> type.name().equals(fields.type()) && type.keepsRows(fields.settings()));
        return RemovalField.of(sink)
                .keepingRows(keepsRows && groups.appliedState().hasFeatureLevel(RemovalField.FEATURE_LEVEL));
    }

    /** Begins what the sink lacks, and returns false while it must not run because its group would pass over removals. */
    boolean prepare(GroupState sink) {
        RemovalField field = RemovalField.of(sink.config());
        RemovalField wanted = mark(sink.config());
        boolean isMarked = wanted.equals(field);
        if ((!isMarked || field.refillAfter().isPresent()) && writing.add(sink.id())) {
            Ignored.outcome(CompletableFuture.completedFuture(sink)
                    .thenCompose(same -> isMarked ? refill(sink, field) : store(sink, wanted))
                    .whenComplete((stored, failure) -> {
                        writing.remove(sink.id());
                        if (failure == null) {
                            changed.run();
                        } else {
                            LOG.debug("Cannot prepare the filter of sink {} yet", sink.name(), failure);
                        }
                    }));
        }
        return isMarked;
    }

    private CompletableFuture<GroupWriter.Updated> refill(GroupState sink, RemovalField field) {
        CompletableFuture<?> started = CompletableFuture.completedFuture(sink);
        for (TableName table : withoutBackfill(sink, field.refillAfter().orElseThrow())) {
            started = started.thenCompose(before -> groups.backfills().restart(sink, table));
        }
        return started.thenCompose(all -> store(sink, field.refilled()));
    }

    private List<TableName> withoutBackfill(GroupState sink, long afterId) {
        GroupFilter filter = GroupFilter.of(sink);
        List<TableName> named = new TableFilter(sink.config().filter().tables()).named();
        try (MachineView view = groups.appliedState().openView()) {
            Map<TableName, BackfillState> begun = StaleCopies.newestBackfills(view, sink);
            begun.values().removeIf(one -> one.id() <= afterId);
            return view.tables(sink.streamId()).latest().stream()
                    .filter(table -> !table.isDropped() && (!table.isDerived() || named.contains(table.name())))
                    .map(TableVersion::name)
                    .filter(table -> !begun.containsKey(table)
                            && filter.mayMatch(EventShape.of(Optional.of(table), Action.READ)))
                    .distinct()
                    .toList();
        }
    }

    /** Stores nothing if the sink has changed meanwhile, which the next call then sees. */
    private CompletableFuture<GroupWriter.Updated> store(GroupState sink, RemovalField field) {
        return groups.update(
                sink.name(),
                now -> SinkService.NO_CHANGE.withSettings(
                        now.planVersion() == sink.planVersion() ? field.stored() : TaggedFields.NONE));
    }
}
