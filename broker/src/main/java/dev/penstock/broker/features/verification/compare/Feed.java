package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.base.ports.SourceView;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All that goes into a copy through one sink during a pass: the rows of its tables, and their events. For one thread. */
final class Feed implements AutoCloseable {

    private static final long VISIBLE_WITHIN_MILLIS = 60_000;
    private static final long POLL_MILLIS = 20;

    /** The unchanged values of suspects can make their states far larger than their events. */
    private static final long MAX_STEP_BYTES = 512 << 10;

    /** A state of a row, and the suspect that waits for it. */
    private record Step(ChangeEvent state, @Nullable Suspect suspect, boolean isWhole) {}

    final StoredSink sink;
    final Copy copy;
    final ExpectedRows expected;
    final SourceRows source;

    private final Comparison.Ports ports;
    private final Ledger ledger;
    private final Pace pace;
    private final CopyPlan plan;
    private final LogTail log;
    private final Map<TableName, TableVersion> tables = new LinkedHashMap<>();
    private final Map<Integer, TableName> uncovered = new HashMap<>();
    private final Set<Integer> changed = new HashSet<>();
    private final Map<List<Object>, Suspect> watched = new HashMap<>();
    private boolean hasMovedValues;

    /** Does not connect. */
    Feed(Comparison.Ports ports, StoredSink sink, CopyPlan plan, Ledger ledger, Pace pace) {
        this.ports = ports;
        this.sink = sink;
        this.plan = plan;
        this.copy = ports.sinks().destinations().copy(sink).orElseThrow();
        this.ledger = ledger;
        this.pace = pace;
        this.expected = new ExpectedRows(ports, sink, plan, copy);
        this.source = new SourceRows(ports, sink, pace);
        this.log = new LogTail(ports, plan, this::concerns);
    }

    /** Returns the tables of the sink. Below feature level 7 only the source knows which of them are still published. */
    List<TableVersion> selected() {
        SourceView.Published published = ports.sources().published(sink.stream());
        return plan.tables().stream()
                .filter(table -> table.origin().terms().membership() > 0
                        || table.isDerived()
                        || !published.known()
                        || published.columns().containsKey(table.name().text()))
                .sorted(Comparator.comparing(table -> table.name().text()))
                .toList();
    }

    /** Says which tables the pass reads. */
    void cover(List<TableVersion> read) {
        plan.tables().forEach(table -> uncovered.put(table.tableId(), plan.nameOf(table)));
        read.forEach(table -> {
            tables.put(table.name(), table);
            uncovered.remove(table.tableId());
        });
    }

    /** A table that is new or has another name may bring rows into a compared target, where they would look surplus. */
    private boolean concerns(TableVersion table, boolean isSelected) {
        return (isSelected && plan.mayMatch(table.name()))
                ? !plan.nameOf(table).equals(uncovered.get(table.tableId()))
                : tables.values().stream().anyMatch(read -> read.tableId() == table.tableId());
    }

    boolean hasChanged(TableVersion table) {
        return changed.contains(table.tableId());
    }

    /** Returns whether a row has got another key without its large values, which can take it past the scan. */
    boolean hasMovedValues() {
        return hasMovedValues;
    }

    /** Reads all rows of a table. A chunk of a table with a key is at least as new as the events that have been followed. */
    void scan(TableVersion table, ExpectedRows.Refusals refusals, Consumer<List<ChangeEvent>> chunks) {
        source.scan(table, this::prepareRead, refusals, chunk -> {
            chunks.accept(chunk);
            pace.took(chunk.size());
        });
    }

    void prepareRead() {
        follow();
        for (long waited = 0; !log.isSeenBy(source.snapshot()); waited += POLL_MILLIS) {
            if (waited > VISIBLE_WITHIN_MILLIS) {
                throw NotCompared.because(
                        "a commit is not visible at the source, as when it waits for a synchronous standby");
            }
            pace.pause(POLL_MILLIS);
        }
    }

    /** Tells the suspect, whose table has a key, of each further event of its row. */
    void watch(Suspect suspect) {
        Suspect former = watched.put(identity(suspect.state), suspect);
        if (former != null) {
            former.became(Optional.empty(), true);
        }
    }

    void forget(Suspect suspect) {
        watched.remove(identity(suspect.state), suspect);
    }

    /** Reads the log to its end, and tells the ledger and the suspects. */
    void follow() {
        requireSameSink();
        log.readToEnd(events -> {
            pace.pause(0);
            List<Step> steps = new ArrayList<>();
            long bytes = 0;
            for (ChangeEvent event : events) {
                for (Step step : steps(event)) {
                    steps.add(step);
                    bytes += step.state.renderedBytes();
                }
                if (bytes > MAX_STEP_BYTES) {
                    take(steps);
                    steps.clear();
                    bytes = 0;
                }
            }
            take(steps);
        });
    }

    private List<Step> steps(ChangeEvent event) {
        Step plain = new Step(event, null, true);
        changed.add(table(event).tableId());
        hasMovedValues |= !RowStates.isWhole(event) && !identity(event).equals(identity(RowStates.before(event)));
        if (table(event).key().isEmpty()) {
            return event.action() == Action.UPDATE
                    ? List.of(new Step(RowStates.before(event), null, true), plain)
                    : List.of(plain);
        }
        Suspect suspect = watched.isEmpty() ? null : watched.get(identity(RowStates.before(event)));
        boolean isDelete = event.action() == Action.DELETE;
        if (suspect != null
                && !isDelete
                && !RowStates.omitsValues(event)
                && identity(event).equals(identity(suspect.state))) {
            suspect.state = RowStates.after(suspect.state, event);
            return List.of(new Step(suspect.state, suspect, RowStates.isWhole(event)));
        }
        if (suspect != null) {
            suspect.became(Optional.empty(), true);
        }
        return isDelete ? List.of() : List.of(plain);
    }

    private void take(List<Step> steps) {
        List<Optional<Copy.Row>> rows =
                expected.of(steps.stream().map(Step::state).toList(), ExpectedRows.Refusals.IGNORED);
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            rows.get(i).ifPresent(row -> ledger.touch(row.place()));
            if (step.suspect != null) {
                step.suspect.became(rows.get(i), step.isWhole);
            }
        }
    }

    private List<Object> identity(ChangeEvent event) {
        return RowStates.identity(event, table(event));
    }

    private TableVersion table(ChangeEvent event) {
        TableName name = new TableName(event.subject().schema(), event.subject().name());
        TableVersion table = tables.get(name);
        if (table == null) {
            throw NotCompared.forNow("the table " + name.text() + " was published meanwhile");
        }
        return table;
    }

    long offset() {
        return log.offset();
    }

    private void requireSameSink() {
        if (!ports.sinks().find(sink.name()).map(Feed::definition).equals(Optional.of(definition(sink)))) {
            throw NotCompared.forNow("the sink " + sink.name() + " was changed or moved meanwhile");
        }
    }

    private static List<Object> definition(StoredSink sink) {
        GroupState group = sink.group();
        return List.of(
                group.id(),
                group.generation(),
                group.config().filter(),
                group.config().mode(),
                ByteBuffer.wrap(group.config().settings().get(GroupConfig.TRANSFORM_TAG)),
                sink.fields().settings());
    }

    @Override
    public void close() {
        source.close();
        copy.close();
    }
}
