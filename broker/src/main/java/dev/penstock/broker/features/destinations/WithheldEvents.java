package dev.penstock.broker.features.destinations;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Records the targets of a sink's events, and finds the events that would do harm in a mirror: those for a target with other data, and
 * those that an outdated filter has selected. Their tables stay stale, and a reconciliation makes up for them. Only the sink's thread calls it.
 */
final class WithheldEvents {

    private final SinkService service;
    private final CopyStatus status;
    private final CopyPlan plan;
    private final Ownership ownership;
    private final GroupFilter filter;
    private final Supplier<Copy> destinations;
    private final Copy names;
    private final Map<Integer, Optional<String>> targetOfVersion = new HashMap<>();
    private final Map<Integer, Boolean> losesLabel = new HashMap<>();

    WithheldEvents(SinkService service, CopyStatus status, Supplier<Copy> destinations) {
        this.service = service;
        this.status = status;
        this.plan = status.plan();
        this.ownership = new Ownership(status);
        this.filter = GroupFilter.of(plan.sink());
        this.destinations = destinations;
        this.names = destinations.get();
    }

    /** Returns what names the targets. It is not connected. */
    Copy names() {
        return names;
    }

    /** Returns the targets of those events that are written somewhere. */
    Set<String> targets(List<SinkEvent> events) {
        Set<String> targets = new HashSet<>();
        events.forEach(event -> target(event).ifPresent(targets::add));
        return targets;
    }

    /** Returns true if it has stored something, so that this instance is outdated. */
    boolean recordTargets(List<SinkEvent> events) {
        Map<String, SinkEvent> firsts = new HashMap<>();
        events.forEach(
                event -> target(event).filter(ownership::isNew).ifPresent(target -> firsts.putIfAbsent(target, event)));
        if (firsts.isEmpty()) {
            return false;
        }
        List<Ownership.Look> looks = new ArrayList<>();
        try (Copy destination = destinations.get()) {
            firsts.forEach((target, event) -> {
                int tableId = event.version().orElseThrow().tableId();
                looks.add(new Ownership.Look(
                        target, tableId, beginningWith(event), ownership.find(target, tableId, destination)));
            });
        }
        ClusterTables.await(service.copies().change(plan.sink(), present -> ownership.recording(looks, present)));
        return true;
    }

    /** Returns the tables that can have no surplus rows if the event's target is empty. A rename or a later migration can bring some. */
    private List<Integer> beginningWith(SinkEvent event) {
        TableVersion first = event.version().orElseThrow();
        if (plan.spreads(first)
                || (event.action() == Action.SCHEMA
                        && plan.versions().previous(first).isPresent())) {
            return List.of();
        }
        return plan.tables().stream()
                .filter(table -> plan.nameOf(table).equals(plan.nameOf(first)))
                .filter(table -> table.number() <= first.number()
                        || plan.versions().stored(table.number()).orElseThrow().offset()
                                <= plan.sink().readPosition())
                .map(TableVersion::tableId)
                .toList();
    }

    /** Returns why an event with a version is not written. */
    Optional<String> reason(SinkEvent event, BatchCache log) {
        if (!plan.traits().isMirror()) {
            return Optional.empty();
        }
        if (target(event).filter(target -> !ownership.mayWrite(target)).isPresent()) {
            return Optional.of(Ownership.OCCUPIED);
        }
        return filter.evaluatesValues() && event.action() != Action.SCHEMA && hasOutdatedFilter(event, log)
                ? Optional.of("the filter does not fit its rows")
                : Optional.empty();
    }

    /** A migration that can outdate a filter makes the table stale. */
    private boolean hasOutdatedFilter(SinkEvent event, BatchCache log) {
        TableVersion table = event.version().orElseThrow();
        TableState state = status.record().tables().get(table.tableId());
        if (state == null || state.phase() == TableState.Phase.CURRENT) {
            return false;
        }
        if (losesLabel.computeIfAbsent(
                table.number(),
                number -> plan.versions()
                        .version(number)
                        .filter(plan::namesLostLabel)
                        .isPresent())) {
            return true;
        }
        try (MachineView view = service.groups().appliedState().openView()) {
            return log.event(
                            view,
                            plan.sink(),
                            view.numbering(plan.sink().streamId()).stored(event.offset()))
                    .filter(stored -> stored.batch().columns().action(stored.index()) != Action.DELETE)
                    .flatMap(stored -> plan.retypedFailure(stored.batch(), stored.index()))
                    .isPresent();
        }
    }

    private Optional<String> target(SinkEvent event) {
        return event.version()
                .flatMap(table -> plan.target().isEmpty()
                        ? targetOfVersion.computeIfAbsent(table.number(), first -> routed(event))
                        : routed(event));
    }

    private Optional<String> routed(SinkEvent event) {
        try {
            return Optional.of(names.target(plan.named(event)));
        } catch (InvalidEventException refusedByTheSink) {
            return Optional.empty();
        }
    }
}
