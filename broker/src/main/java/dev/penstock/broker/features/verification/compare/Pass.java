package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.SinkPositions;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Compares one target with its tables, or several targets that foreign keys connect. It is used once, by one thread. */
final class Pass implements AutoCloseable {

    private final List<Scope.Unit> units;
    private final List<TableVersion> tables;
    private final Work work;
    private final Suspects suspects;
    private final Map<Integer, TableWalk> walks = new HashMap<>();

    /** @param units the parents first */
    Pass(Sides sides, Scope scope, List<Scope.Unit> units, Findings findings, Journal journal) {
        this.units = units;
        this.tables = units.stream().flatMap(unit -> unit.tables().stream()).toList();
        Ledger ledger = new Ledger(sides.ports.scratch());
        Feed own = new Feed(
                sides,
                tables,
                target -> unitOf(units, target).isPresent(),
                ledger,
                (event, table, isSuspect) -> walk(table).changed(event, isSuspect));
        OtherWriters others = new OtherWriters(sides, ledger, findings);
        Repairs repairs = new Repairs(own, ledger, findings, () -> {
            journal.confirmLeader();
            own.follow();
            others.follow();
        });
        this.work = new Work(
                scope,
                own,
                others,
                ledger,
                new Targets(),
                findings,
                Optional.of(repairs).filter(any -> scope.request().repair()),
                journal);
        this.suspects = new Suspects(work);
        units.forEach(unit ->
                unit.tables().forEach(table -> walks.put(table.tableId(), new TableWalk(work, suspects, unit, table))));
    }

    private static Optional<Scope.Unit> unitOf(List<Scope.Unit> units, String target) {
        return units.stream()
                .filter(unit -> unit.target().orElse(target).equals(target))
                .findFirst();
    }

    private TableWalk walk(TableVersion table) {
        return Objects.requireNonNull(walks.get(table.tableId()));
    }

    void run() throws IOException {
        prepare();
        RowCounts counts =
                new RowCounts(work, suspects, units, table -> walk(table).snapshot());
        List<Scope.Unit> searched = new ArrayList<>();
        for (Scope.Unit unit : units) {
            if (!isLoadedWithoutKey(unit)) {
                unit.tables().forEach(table -> walk(table).run());
                if (unit.searches()) {
                    work.sides()
                            .targets(unit)
                            .keySet()
                            .forEach(target -> work.targets().add(target, 0));
                    searched.add(unit);
                }
            }
        }
        List<SurplusRows> deleted = searched.isEmpty() ? List.of() : search(searched, counts);
        do {
            work.repairs().ifPresent(Repairs::finish);
            suspects.judge();
            walks.values().forEach(TableWalk::settle);
        } while (work.repairs().filter(Repairs::hasRefused).isPresent());
        for (SurplusRows rows : deleted) {
            rows.confirmDeletes();
        }
        if (!work.findings().isFlawless()) {
            // A migration that the log does not have yet may be the cause.
            work.catchUp();
        }
        work.follow();
    }

    private void prepare() {
        Sides sides = work.sides();
        for (TableVersion table : tables) {
            sides.plan.outdatedFilter(table).ifPresent(reason -> {
                throw NotCompared.hindered("the table " + table.name().text() + " is not compared: " + reason);
            });
        }
        List<SinkEvent> samples = tables.stream()
                .filter(table -> sides.expected.home(table).isPresent())
                .map(sides.expected::sample)
                .toList();
        if (work.repairs().isPresent()) {
            units.forEach(unit -> work.journal().claim(sides.targets(unit).keySet(), sides.copy));
        }
        SinkBatch batch = new SinkPositions(sides.ports.sinks())
                .repairBatch(work.journal().ownership().copy(), sides.copy);
        if (work.repairs().isPresent() && !sides.copy.prepare(batch, samples)) {
            throw NotCompared.forNow("its copy had to be altered or created again");
        }
        if (work.scope().request().isWhole()) {
            tables.stream()
                    .flatMap(table -> sides.expected.home(table).stream())
                    .distinct()
                    .filter(target -> !sides.copy.exists(target))
                    .forEach(target ->
                            work.findings().leaveOut("the table " + target + ", which the destination does not have"));
        }
    }

    /** Returns true if an empty target has got all its rows, and no event has come in between. Otherwise they are counted. */
    private boolean isLoadedWithoutKey(Scope.Unit unit) {
        if (unit.tables().isEmpty()
                || !unit.tables().stream()
                        .allMatch(table ->
                                work.sides().counts(table) && work.scope().mayLoad(unit, table))) {
            return false;
        }
        work.catchUp();
        if (!work.copy().isEmpty(unit.target().orElseThrow())) {
            return false;
        }
        unit.tables().forEach(table -> walk(table).loadWithoutKey());
        work.catchUp();
        work.follow();
        return unit.tables().stream().allMatch(table -> walk(table).isUndisturbed());
    }

    /** Returns the searches that have deleted rows. */
    private List<SurplusRows> search(List<Scope.Unit> searched, RowCounts counts) throws IOException {
        List<SurplusRows> deleted = new ArrayList<>();
        if (!work.copy().lists()) {
            work.findings()
                    .problem(
                            Optional.empty(),
                            "the sink cannot find the keys of an expression, so former rows may stay",
                            "");
            return deleted;
        }
        work.others().addRows(work.targets());
        work.catchUp();
        work.findings().doing("looks for surplus rows");
        List<String> childrenFirst = new ArrayList<>(work.targets().complete());
        Collections.reverse(childrenFirst);
        childrenFirst.sort(Comparator.comparing(work.copy()::isKeyless));
        for (String target : childrenFirst) {
            Scope.Unit unit = unitOf(searched, target).orElse(null);
            if (unit == null
                    || (work.repairs().isPresent()
                            && !work.journal().ownership().mayWrite(target))) {
                continue;
            }
            nameHiddenRows(target, unit);
            SurplusRows surplus = new SurplusRows(work, target, unit);
            if (work.copy().isKeyless(target)) {
                counts.compare(target, unit);
            } else if (surplus.find()) {
                deleted.add(surplus);
            }
        }
        return deleted;
    }

    private void nameHiddenRows(String target, Scope.Unit unit) {
        if (!work.copy().hidesRows(target)) {
            return;
        }
        if (unit.answers().stream().allMatch(id -> work.scope().state(id).surplus() == SourceTables.Surplus.NONE)) {
            work.findings().leaveOut("the rows of " + target + " that the destination's row-level security hides");
        } else {
            work.findings()
                    .problem(
                            Optional.of(target),
                            "the destination's row-level security may hide surplus rows of " + target
                                    + "; give the sink's role BYPASSRLS",
                            "");
        }
    }

    @Override
    public void close() throws IOException {
        work.ledger().close();
    }
}
