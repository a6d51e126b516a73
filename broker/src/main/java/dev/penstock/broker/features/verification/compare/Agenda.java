package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The passes that a comparison has to make, for as long as no table is altered.
 *
 * @param passes each has one unit, or those that foreign keys connect, with the parents first
 */
record Agenda(Sides sides, Scope scope, List<List<Scope.Unit>> passes) implements AutoCloseable {

    private static final int MAX_ATTEMPTS = 5;

    /** Waits for the sink, and records what the targets of a repair have. */
    static Agenda make(
            Comparison.Ports ports, Assignment assignment, Journal journal, Throttle throttle, Findings findings) {
        CopyStatus copy = caughtUp(ports, assignment, journal, new CatchUp(ports, throttle, findings));
        Sides sides = new Sides(ports, journal.sink(), copy, throttle);
        try {
            Scope scope = new Scope(copy, assignment);
            if (assignment.request().repair() && journal.record(looks(sides, scope, journal))) {
                CopyStatus recorded = journal.begin();
                if (!recorded.plan().tables().equals(copy.plan().tables())) {
                    throw NotCompared.forNow("its tables are being altered");
                }
                scope = new Scope(recorded, assignment);
            }
            return new Agenda(sides, scope, passes(sides, scope));
        } catch (RuntimeException e) {
            sides.close();
            throw e;
        }
    }

    /** Returns the stored state of the copy, once the sink has passed all migrations that this state knows of. */
    private static CopyStatus caughtUp(
            Comparison.Ports ports, Assignment assignment, Journal journal, CatchUp catchUp) {
        CopyStatus copy = journal.begin();
        Comparability.obstacle(ports, journal.sink(), assignment.request()).ifPresent(reason -> {
            throw NotCompared.hindered(reason);
        });
        if (journal.ownership().hasTooManyTargets()) {
            throw Scope.tooManyTargets();
        }
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            List<TableVersion> before = copy.plan().tables();
            catchUp.await(journal.sink());
            copy = journal.begin();
            if (before.equals(copy.plan().tables()) && copy.isStored()) {
                return copy;
            }
        }
        throw NotCompared.forNow("its tables are being altered");
    }

    private static List<Scope.Unit> units(Sides sides, Scope scope) {
        return scope.units(
                sides.tables,
                sides.expected::home,
                Comparability.obstacle(sides.ports, sides.sink).isEmpty());
    }

    private static List<Ownership.Look> looks(Sides sides, Scope scope, Journal journal) {
        List<Ownership.Look> looks = new ArrayList<>();
        for (Scope.Unit unit : sides.plan.traits().isMirror() ? units(sides, scope) : List.<Scope.Unit>of()) {
            boolean mayBeFilled = unit.target().isPresent()
                    && unit.searches()
                    && scope.assignment().is(Assignment.Kind.RECONCILIATION);
            sides.targets(unit).forEach((target, tableId) -> {
                if (mayBeFilled || !journal.ownership().mayWrite(target)) {
                    looks.add(journal.look(target, tableId, mayBeFilled ? unit.answers() : List.of(), sides.copy));
                }
            });
        }
        return looks;
    }

    /** The units keep the order of the request. Only a repair needs those together that foreign keys connect. */
    private static List<List<Scope.Unit>> passes(Sides sides, Scope scope) {
        NavigableMap<Integer, List<Scope.Unit>> byDepth = units(sides, scope).stream()
                .sorted(Comparator.comparingInt(unit -> unit.answers().stream()
                        .mapToInt(scope.request().tables()::indexOf)
                        .max()
                        .orElseThrow()))
                .collect(Collectors.groupingBy(
                        unit -> unit.target()
                                .filter(any -> scope.request().repair())
                                .map(sides.copy::depth)
                                .orElse(0),
                        TreeMap::new,
                        Collectors.toList()));
        return Stream.concat(
                        byDepth.getOrDefault(0, List.of()).stream().map(List::of),
                        Stream.of(byDepth.tailMap(1).values().stream()
                                .flatMap(List::stream)
                                .toList()))
                .filter(pass -> !pass.isEmpty())
                .toList();
    }

    Stream<Scope.Unit> units() {
        return passes.stream().flatMap(List::stream);
    }

    /** Returns how many rows there are, and what of the source no pass can compare. */
    Findings outline() {
        Findings outline = new Findings();
        List<TableVersion> tables =
                units().flatMap(unit -> unit.tables().stream()).toList();
        outline.expect(sides.source.estimate(tables));
        if (!scope.request().isWhole()) {
            return outline;
        }
        Set<TableName> known = tables.stream().map(TableVersion::name).collect(Collectors.toSet());
        List<TableName> unknown = sides.plan.today().tables().named().stream()
                .filter(name -> !known.contains(name) && sides.plan.mayMatch(name))
                .toList();
        if (tables.isEmpty() && unknown.isEmpty()) {
            throw NotCompared.because("the sink's filter selects no table that the source publishes");
        }
        unknown.forEach(name -> outline.problem(
                Optional.empty(),
                "the table " + name.text() + " is not compared, because the source does not publish it",
                ""));
        sides.source
                .unpublishedColumns(tables)
                .forEach(column ->
                        outline.leaveOut("the column " + column + ", which the source excludes or does not publish"));
        return outline;
    }

    @Override
    public void close() {
        sides.close();
    }
}
