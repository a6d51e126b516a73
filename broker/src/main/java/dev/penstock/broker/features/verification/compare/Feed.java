package dev.penstock.broker.features.verification.compare;

import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.json.SentValues;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the events that go into the targets of a pass through one sink, and tells the ledger and the suspects. For one thread. */
final class Feed {

    /** After this time a pass gives its turn up, and its tables show the transaction that it has waited for. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** The unchanged values of suspects can make their states far larger than their events. */
    private static final long MAX_STEP_BYTES = 512 << 10;

    /** Hears of each event, and returns whether the ledger needs its place. */
    interface Listener {
        boolean changed(ChangeEvent event, TableVersion table, boolean isSuspect);
    }

    /** A state of a row, and the suspect that waits for it. */
    private record Step(ChangeEvent state, @Nullable Suspect suspect, boolean isWhole) {}

    final Sides sides;
    final LogTail log;

    private final Ledger ledger;
    private final Predicate<String> isTarget;
    private final Listener listener;
    private final Map<Integer, TableVersion> tables = new HashMap<>();
    private final Map<TableName, TableVersion> byName = new HashMap<>();
    private final Map<List<Object>, Suspect> watched = new HashMap<>();
    private final Map<Integer, SnapshotGate> gates = new HashMap<>();

    Feed(Sides sides, List<TableVersion> read, Predicate<String> isTarget, Ledger ledger, Listener listener) {
        this.sides = sides;
        this.ledger = ledger;
        this.isTarget = isTarget;
        this.listener = listener;
        read.forEach(table -> {
            tables.put(table.tableId(), table);
            byName.put(table.name(), table);
        });
        this.log = new LogTail(sides.ports, sides.plan, this::concerns);
    }

    /** A table that is new or has another name may bring rows into a compared target, where they would look surplus. */
    private boolean concerns(TableVersion table, boolean isSelected) {
        return tables.containsKey(table.tableId())
                || (isSelected
                        && !sides.plan.nameOf(table).equals(sides.names.get(table.tableId()))
                        && sides.plan.mayMatch(table.name())
                        && sides.expected.home(table).map(isTarget::test).orElse(true));
    }

    /** Returns the check for the next snapshot of a table. After a refusal no further events are followed, so that the wait has an end. */
    SnapshotGate.Check prepareRead(TableVersion table, Findings findings) {
        gate(table).waiting().ifPresentOrElse(wait -> await(wait, table, findings), this::follow);
        return gate(table).nextRead();
    }

    private void await(SnapshotGate.Wait wait, TableVersion table, Findings findings) {
        if (wait.waitedNanos() > LONGEST_WAIT_NANOS) {
            throw NotCompared.because("the read of " + table.name().text() + " " + wait.reason());
        }
        String activity = findings.activity();
        findings.doing(wait.reason());
        sides.throttle.pause(TimeUnit.NANOSECONDS.toMillis(wait.restNanos()));
        findings.doing(activity);
    }

    private SnapshotGate gate(TableVersion table) {
        return gates.computeIfAbsent(table.tableId(), id -> new SnapshotGate());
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

    /** Reads the log to its end. */
    void follow() {
        sides.requireSameSink();
        log.readTo(Long.MAX_VALUE, events -> {
            sides.throttle.pause(0);
            List<Step> steps = new ArrayList<>();
            long bytes = 0;
            for (ChangeEvent event : events) {
                gate(table(event)).delivered(event.xid());
                for (Step step : steps(SentValues.of(event))) {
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
        Suspect suspect = watched.isEmpty() ? null : watched.get(identity(RowStates.before(event)));
        if (!listener.changed(event, table(event), suspect != null) && suspect == null) {
            return List.of();
        }
        if (table(event).key().isEmpty()) {
            return event.action() == Action.UPDATE
                    ? List.of(new Step(RowStates.before(event), null, true), plain)
                    : List.of(plain);
        }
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
                sides.expected.of(steps.stream().map(Step::state).toList(), ExpectedRows.Refusals.IGNORED);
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

    TableVersion table(ChangeEvent event) {
        TableName name = new TableName(event.subject().schema(), event.subject().name());
        TableVersion table = byName.get(name);
        if (table == null) {
            throw NotCompared.forNow("the table " + name.text() + " was published meanwhile");
        }
        return table;
    }
}
