package dev.penstock.broker.features.verification.compare;

import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.features.destinations.SinkPositions;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The source and the destination of one sink, for as long as its plan holds. They connect at their first use. For one thread. */
final class Sides implements AutoCloseable {

    final Comparison.Ports ports;
    final StoredSink sink;
    final CopyStatus status;
    final CopyPlan plan;
    final Throttle throttle;
    final Copy copy;
    final ExpectedRows expected;
    final SourceRows source;

    /** The name under which each table of the plan is written, by its id. */
    final Map<Integer, TableName> names = new HashMap<>();

    final List<TableVersion> tables;

    private final Map<List<Object>, Optional<Sides>> others = new HashMap<>();

    Sides(Comparison.Ports ports, StoredSink sink, CopyStatus status, Throttle throttle) {
        this.ports = ports;
        this.sink = sink;
        this.status = status;
        this.plan = status.plan();
        this.throttle = throttle;
        this.copy = ports.sinks().destinations().copy(sink).orElseThrow();
        this.expected = new ExpectedRows(ports, sink, plan, copy);
        this.source = new SourceRows(ports, sink, throttle);
        plan.tables().forEach(table -> names.put(table.tableId(), plan.nameOf(table)));
        // A version from below feature level 7 does not say whether its table is still published.
        SourceView.Published published = ports.sources().published(sink.stream());
        this.tables = plan.tables().stream()
                .filter(table -> table.origin().terms().membership() > 0
                        || table.isDerived()
                        || !published.known()
                        || published.columns().containsKey(table.name().text()))
                .sorted(Comparator.comparing(table -> table.name().text()))
                .toList();
    }

    /** Returns those of all other sinks that keep a copy at present. */
    List<Sides> others() {
        List<StoredSink> all;
        try (MachineView view = ports.state().openView()) {
            all = StoredSink.all(view);
        }
        return all.stream()
                .filter(other -> !other.name().equals(sink.name()))
                .flatMap(other -> others
                        .computeIfAbsent(
                                other.definition(),
                                first -> ports.sinks()
                                        .copies()
                                        .status(other.group())
                                        .map(its -> new Sides(ports, other, its, throttle)))
                        .stream())
                .toList();
    }

    /** Returns whether the destination has no key for the rows of a table, so that equal ones are counted. */
    boolean counts(TableVersion table) {
        return table.key().isEmpty() && plan.traits().hasColumns();
    }

    SinkBatch emptyBatch() {
        return new SinkPositions(ports.sinks()).emptyBatch(sink.group());
    }

    void requireSameSink() {
        if (!ports.sinks().find(sink.name()).map(StoredSink::definition).equals(Optional.of(sink.definition()))) {
            throw NotCompared.forNow("the sink " + sink.name() + " was changed or moved meanwhile");
        }
    }

    @Override
    public void close() {
        others.values().forEach(other -> other.ifPresent(Sides::close));
        source.close();
        copy.close();
    }

    /** Returns all targets of a unit that the sink has written or should have, each with the id of one of its tables. */
    Map<String, Integer> targets(Scope.Unit unit) {
        Map<String, Integer> all = new LinkedHashMap<>();
        unit.members().forEach(table -> expected.home(table).ifPresent(home -> all.putIfAbsent(home, table.tableId())));
        if (unit.target().isEmpty()) {
            status.record()
                    .targets()
                    .ifPresent(written -> written.byName()
                            .forEach((name, target) -> unit.members().stream()
                                    .filter(table -> table.tableId() == target.tableId() && plan.spreads(table))
                                    .findFirst()
                                    .ifPresent(table -> {
                                        copy.assign(name, expected.sample(table));
                                        all.putIfAbsent(name, table.tableId());
                                    })));
        }
        return all;
    }
}
