package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives a sink that keeps a copy its events as the states of its tables ask: a partition under the name of its table, and nothing that is older
 * than the copy. Only the sink's thread calls it.
 */
final class CopyingSink implements Sink {
    private record Known(List<Long> revisions, CopyStatus status, Set<TableName> due, WithheldEvents withheld) {}

    private final Sink sink;
    private final GroupState group;
    private final SinkService service;
    private final Supplier<Copy> destinations;
    /** The ids of the tables of which this instance has sent rows of a backfill. */
    private final Set<Integer> begun = new HashSet<>();

    private final Signatures signatures;
    private @Nullable Known known;

    CopyingSink(Sink sink, GroupState group, SinkService service, Supplier<Copy> destinations) {
        this.destinations = destinations;
        this.sink = sink;
        this.group = group;
        this.service = service;
        this.signatures = new Signatures(service, group);
    }

    @Override
    public Outcome open(long term) throws Exception {
        return sink.open(term);
    }

    @Override
    public CompletableFuture<Outcome> check() throws Exception {
        return sink.check();
    }

    @Override
    public CompletableFuture<List<Outcome>> send(SinkBatch batch) throws Exception {
        Known now = known(batch.generation());
        Set<String> targets = now.withheld.targets(batch.events());
        if (!signatures.areClaimed(targets)) {
            try (Copy destination = destinations.get()) {
                Outcome claim = signatures.claim(targets, destination);
                if (!claim.isAccepted()) {
                    // The runner sends a transaction again from its beginning, so the sink must not keep its first
                    // part.
                    sink.close();
                    return CompletableFuture.completedFuture(List.of(claim));
                }
            }
        }
        TargetLosses losses = new TargetLosses(
                service,
                now.status,
                now.withheld.names(),
                reliesOnRows(batch.tables(), batch.events().get(0).offset()));
        GroupState stored = now.status.plan().sink();
        // A batch of former settings says nothing about the targets of the present ones.
        if (StoredSink.definition(group, batch.generation()).equals(StoredSink.definition(stored, stored.generation()))
                && now.withheld.recordTargets(batch.events())) {
            now = known(batch.generation());
        }
        Set<Map.Entry<Integer, Cause>> stale = new LinkedHashSet<>();
        BatchCache log = new BatchCache(0);
        List<SinkEvent> events = new ArrayList<>(batch.events().size());
        for (SinkEvent event : batch.events()) {
            events.add(written(event, batch, now, log, stale));
        }

        new ClusterTables(service, group, batch.generation(), now.due).store(stale);
        Set<TableName> due = stale.isEmpty() ? now.due : known(batch.generation()).due;
        CompletableFuture<List<Outcome>> sent = sink.send(new SinkBatch(
                events,
                batch.generation(),
                batch.deliveries(),
                batch.origin(),
                batch.lowWatermark(),
                batch.memory(),
                new ClusterTables(service, group, batch.generation(), due, Optional.of(losses)),
                batch.sequence()));
        events.stream()
                .filter(event -> event.action() == Action.READ)
                .forEach(event -> event.version().ifPresent(table -> begun.add(table.tableId())));
        return sent;
    }

    /**
     * A backfill that is yet to begin brings all rows, and nobody has asked for those of a partial table. A sink may keep the result after
     * the memory of its batch is given back, so it must not refer to the events.
     */
    private BiPredicate<TableVersion, TableState> reliesOnRows(SourceTables tables, long firstOffset) {
        return (table, state) -> tables.backfilling(firstOffset).contains(table.name())
                ? begun.contains(table.tableId())
                : state.phase() != TableState.Phase.PARTIAL;
    }

    /** Stores the state first, because a sink without one is judged by the versions that it has passed. */
    private Known known(long generation) {
        List<Long> revisions;
        try (MachineView view = service.groups().appliedState().openView()) {
            revisions = List.of(
                    generation,
                    view.record(group, SinkRecord.Kind.TABLES).revision(),
                    view.tables(group.streamId()).revision());
        }
        if (known == null || !known.revisions.equals(revisions)) {
            ClusterTables.await(service.copies().change(group, CopyStatus::record));
            CopyStatus status = service.copies().status(group).orElseThrow();
            known = new Known(
                    revisions,
                    status,
                    status.unsettled().stream()
                            .flatMap(table ->
                                    status
                                            .plan()
                                            .versions()
                                            .history(status.versionOf(table.state())
                                                    .tableId())
                                            .stream())
                            .map(status.plan()::nameOf)
                            .collect(Collectors.toSet()),
                    new WithheldEvents(service, status, destinations));
        }
        return known;
    }

    private SinkEvent written(
            SinkEvent event, SinkBatch batch, Known now, BatchCache log, Set<Map.Entry<Integer, Cause>> stale) {
        CopyStatus status = now.status;
        CopyPlan plan = status.plan();
        TableVersion table = event.version().orElse(null);
        if (event.action() == Action.GAP && plan.isReconcilable()) {
            status.record()
                    .tables()
                    .keySet()
                    .forEach(id -> stale.add(doubt(id, "the source had a gap", SourceTables.Surplus.POSSIBLE)));
        }
        if (table == null) {
            return event;
        }
        Optional<String> harm = now.withheld.reason(event, log);
        if (harm.isPresent()) {
            stale.add(Map.entry(table.tableId(), new Cause.Omitted(harm.get())));
            return passedOver(event);
        }
        if (event.action() == Action.SCHEMA) {
            batch.tables()
                    .migration(event)
                    .filter(batch.tables()::interruptsBackfill)
                    .ifPresent(migration -> batch.tables().backfill(table.tableId()));
            return plan.named(event);
        }
        TableState state = status.record().tables().get(table.tableId());
        if (state != null && event.offset() < state.proof().validFrom()) {
            return passedOver(event);
        }
        if (batch.sequence().redriven()) {
            stale.add(doubt(table.tableId(), "a dead letter was redriven", SourceTables.Surplus.POSSIBLE));
        }
        // The truncate of a target would take the rows of other tables with it.
        if (event.action() == Action.TRUNCATE
                && (plan.isPart(table) || (plan.traits().isMirror() && mayShareTarget(plan, table)))) {
            stale.add(doubt(
                    table.tableId(),
                    table.name().text() + " was truncated",
                    plan.traits().appliesTruncates() ? SourceTables.Surplus.OBSOLETE : SourceTables.Surplus.KEPT));
            return passedOver(event);
        }
        return plan.named(event);
    }

    private static Map.Entry<Integer, Cause> doubt(int tableId, String reason, SourceTables.Surplus surplus) {
        return Map.entry(tableId, new Cause.Doubted(reason, surplus));
    }

    private boolean mayShareTarget(CopyPlan plan, TableVersion table) {
        try (MachineView view = service.groups().appliedState().openView()) {
            return SharedRows.mayShareTarget(view, plan, table);
        }
    }

    /** A copy writes nothing for a message, but moves its position. */
    private static SinkEvent passedOver(SinkEvent event) {
        return new SinkEvent(
                event.offset(),
                event.id(),
                Action.MESSAGE,
                "",
                "",
                event.commitMicros(),
                new byte[0],
                event.json(),
                event.body());
    }

    @Override
    public void close() throws Exception {
        sink.close();
    }
}
