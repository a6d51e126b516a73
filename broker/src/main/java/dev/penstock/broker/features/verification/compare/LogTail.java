package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Reads the events of some tables that are appended to the log during a pass. For one thread. */
final class LogTail {

    private final Comparison.Ports ports;
    private final GroupState sink;
    private final BiPredicate<TableVersion, Boolean> isCompared;
    private final GroupFilter filter;

    /** Whether a migration or a gap ends the pass. */
    private final boolean isStrict;

    private long next;

    /** @param isCompared takes a table, and whether the filter selects it */
    LogTail(Comparison.Ports ports, CopyPlan plan, BiPredicate<TableVersion, Boolean> isCompared) {
        this.ports = ports;
        this.sink = plan.sink();
        this.isCompared = isCompared;
        this.filter = GroupFilter.of(sink);
        this.isStrict = true;
        this.next = stream().end();
        try (MachineView view = ports.state().openView()) {
            // The log is read from the first migration that the plan does not know.
            next = view.tables(sink.streamId())
                    .stored(plan.versions().lastNumber() + 1)
                    .map(stored -> Math.min(next, stored.offset()))
                    .orElse(next);
        }
    }

    /** Begins at a stored offset. */
    LogTail(LogTail other, long from, BiPredicate<TableVersion, Boolean> isCompared) {
        this.ports = other.ports;
        this.sink = other.sink;
        this.filter = other.filter;
        this.isCompared = isCompared;
        this.next = from;
        this.isStrict = false;
    }

    /** Returns the offset of the next event, as clients know it. */
    long offset() {
        return stream().shown(next);
    }

    /** Returns the same as it is stored. */
    long next() {
        return next;
    }

    /** Passes on the changes of rows up to a stored offset or the present end of the log, some at a time. */
    void readTo(long limit, Consumer<List<ChangeEvent>> changes) {
        for (long end = Math.min(limit, stream().end()); next < end; ) {
            List<ChangeEvent> events = new ArrayList<>();
            ports.turn().run(() -> {}, () -> read(end, events));
            changes.accept(events);
        }
    }

    private void read(long end, List<ChangeEvent> events) {
        try (MachineView view = ports.state().openView()) {
            for (long bytes = 0; next < end && bytes < LargeEventTurn.LARGE_BYTES / 4; ) {
                LogBatch batch = LogBatch.read(view, sink.streamId(), next)
                        .orElseThrow(
                                () -> NotCompared.forNow("the retention has deleted events that the comparison needs"));
                if (batch.header().groupId() == 0 || batch.header().groupId() == sink.id()) {
                    collect(batch, Math.min(end, batch.endOffset()), events);
                }
                bytes += batch.columns().unpackedBytes();
                next = Math.min(end, batch.endOffset());
            }
        }
    }

    private void collect(LogBatch batch, long end, List<ChangeEvent> events) {
        boolean[] selected = filter.subjects(batch);
        for (int i = (int) (next - batch.baseOffset()); i < end - batch.baseOffset(); i++) {
            Action action = batch.columns().action(i);

            if (action == Action.GAP && isStrict) {
                throw NotCompared.forNow("the source had a gap meanwhile");
            }
            TableVersion table = batch.version(i).orElse(null);
            if (table != null && isCompared.test(table, selected[batch.columns().subject(i)])) {
                if (action != Action.SCHEMA && action != Action.TRUNCATE) {
                    events.add(batch.decoded().event(i));
                } else if (isStrict) {
                    throw NotCompared.forNow(
                            "the table " + table.name().text() + " was altered or truncated meanwhile");
                }
            }
        }
    }

    StreamState stream() {
        try (MachineView view = ports.state().openView()) {
            return view.stream(sink.streamId()).orElseThrow(() -> NotCompared.forNow("a stream was deleted meanwhile"));
        }
    }
}
