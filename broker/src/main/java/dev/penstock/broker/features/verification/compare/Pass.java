package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.SinkPositions;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares tables of a sink with their copies once. It is used once, by one thread. */
final class Pass implements AutoCloseable {

    private static final long MAX_SUSPECT_BYTES = 4 << 20;
    private static final long START_MILLIS = 10_000;
    private static final int MAX_TARGETS = 10_000;

    /** An id of the copy costs far less than a row of the source, so this many count as one row for the rate. */
    private static final int IDS_PER_ROW = 10;

    private final Comparison.Ports ports;
    private final Scope scope;
    private final Pace pace;
    private final Fill fill;
    private final Findings findings;
    private final Ledger ledger;
    private final Feed own;
    private final OtherWriters others;
    private final Optional<Repairs> repairs;
    private final List<Suspect> suspects = new ArrayList<>();
    private final Map<TableName, Set<String>> ignoredFields = new HashMap<>();
    private final Targets targets = new Targets();
    private final Set<String> keeping = new HashSet<>();
    private long suspectBytes;
    private long listed;

    Pass(Comparison.Ports ports, StoredSink sink, Scope scope, Pace pace, Findings findings, Runnable confirmLeader) {
        this.ports = ports;
        this.scope = scope;
        this.pace = pace;
        this.findings = findings;
        this.ledger = new Ledger(ports.scratch());
        this.own = new Feed(ports, sink, scope.copy().plan(), ledger, pace);
        this.others = new OtherWriters(ports, own, ledger, pace, findings);
        this.fill = new Fill(own, scope, pace, findings, this::catchUp, confirmLeader);
        this.repairs = Optional.of(new Repairs(own, ledger, findings, () -> {
                    confirmLeader.run();
                    follow();
                }))
                .filter(any -> scope.request().repair());
    }

    long offset() {
        return own.offset();
    }

    List<String> disprovable() {
        return scope.copy().record().notes().stream()
                .filter(own.copy::disproves)
                .toList();
    }

    static String unknown(String column) {
        return "the filter reads the column " + column + ", which the table does not have";
    }

    void run() throws IOException {
        List<Scope.Unit> units = new ArrayList<>(parentsFirst());
        begin(units);
        units.removeAll(fill.run(units));
        for (Scope.Unit unit : units) {
            unit.target().ifPresent(target -> targets.add(target, 0));
            unit.tables().forEach(table -> compare(table, unit));
        }
        units.removeIf(unit -> !unit.searches());
        if (!units.isEmpty()) {
            search(units);
        }
        repairs.ifPresent(Repairs::finish);
        follow();
        if (repairs.isPresent() && own.hasMovedValues()) {
            findings.doubt();
        }
    }

    private List<Scope.Unit> parentsFirst() {
        return scope
                .units(
                        own.selected(),
                        own.expected::home,
                        Comparability.obstacle(ports, own.sink).isEmpty())
                .stream()
                .collect(Collectors.groupingBy(
                        unit -> unit.target().map(own.copy::depth).orElse(0), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(List::stream)
                .toList();
    }

    private void begin(List<Scope.Unit> units) {
        List<TableVersion> tables =
                units.stream().flatMap(unit -> unit.tables().stream()).toList();
        own.cover(tables);
        findings.cover(List.copyOf(units));
        findings.expect(own.source.estimate(tables));
        if (repairs.isPresent()) {
            own.copy.prepare(
                    new SinkPositions(ports.sinks()).emptyBatch(own.sink.group()),
                    tables.stream()
                            .filter(table -> own.expected.home(table).isPresent())
                            .map(own.expected::sample)
                            .toList());
        }
        if (scope.request().isWhole()) {
            nameUncompared(tables);
        }
    }

    private void nameUncompared(List<TableVersion> tables) {
        CopyPlan plan = scope.copy().plan();
        Set<TableName> known = tables.stream().map(TableVersion::name).collect(Collectors.toSet());
        List<TableName> unknown = plan.today().tables().named().stream()
                .filter(name -> !known.contains(name) && plan.mayMatch(name))
                .toList();
        if (tables.isEmpty() && unknown.isEmpty()) {
            throw NotCompared.because("the sink's filter selects no table that the source publishes");
        }
        unknown.forEach(name -> findings.problem(
                Optional.of(name.text()),
                "the table " + name.text() + " is not compared, because the source does not publish it",
                ""));
        own.source
                .unpublishedColumns(tables)
                .forEach(column -> findings.leaveOut("the column " + column + ", which the publication does not send"));
        tables.stream()
                .flatMap(table -> own.expected.home(table).stream())
                .distinct()
                .filter(target -> !own.copy.exists(target))
                .forEach(target -> findings.leaveOut("the table " + target + ", which the destination does not have"));
    }

    private void compare(TableVersion table, Scope.Unit unit) {
        findings.doing("compares " + table.name().text());
        own.expected.home(table).ifPresent(target -> targets.add(target, 0));
        ExpectedRows.Refusals refusals = refusals(table);
        Optional<String> unknown = scope.copy().plan().unknownColumn(table);
        if (unknown.isPresent()) {
            refusals.add(unknown(unknown.get()), "");
            return;
        }
        boolean removes = unit.searches()
                && !scope.request().isWhole()
                && scope.copy().plan().today().removals().isPresent();
        own.scan(table, refusals, chunk -> {
            compare(table, chunk, refusals);
            if (removes) {
                own.expected.placesOfUnmatched(chunk).forEach(place -> {
                    targets.add(place.target(), 0);
                    ledger.add(unmatched(place), 1);
                });
            }
        });
        judgeSuspects();
    }

    private ExpectedRows.Refusals refusals(TableVersion table) {
        return targets.refusals(own.expected.home(table), table, findings);
    }

    /** Returns where the ledger notes that the row of a place does not match the filter. */
    private static Copy.Place unmatched(Copy.Place place) {
        return new Copy.Place("\0" + place.target(), place.id());
    }

    private void search(List<Scope.Unit> units) throws IOException {
        if (!own.copy.lists()) {
            findings.problem(
                    Optional.empty(), "the sink cannot find the keys of an expression, so former rows may stay", "");
            return;
        }
        others.addRows(targets);
        catchUp();
        findings.doing("looks for surplus rows");
        Map<Optional<String>, Scope.Unit> byTarget =
                units.stream().collect(Collectors.toMap(Scope.Unit::target, unit -> unit));
        List<String> childrenFirst = new ArrayList<>(targets.complete());
        Collections.reverse(childrenFirst);
        for (String target : childrenFirst) {
            Scope.Unit unit = byTarget.getOrDefault(Optional.of(target), byTarget.get(Optional.<String>empty()));
            if (unit != null) {
                nameHiddenRows(target, unit);
                findSurplus(target, unit.deletes() && (scope.request().isWhole() || !targets.isShared(target)));
            }
        }
        for (Scope.Unit unit : units) {
            if (isBusyWithoutKey(unit)) {
                pace.await(
                        ports.sinks()
                                .groups()
                                .backfills()
                                .restart(own.sink.group(), unit.tables().get(0).name()),
                        START_MILLIS);
                findings.doubt();
            } else {
                unit.tables().forEach(this::findMissingWithoutKey);
            }
        }
    }

    private void nameHiddenRows(String target, Scope.Unit unit) {
        if (!own.copy.hidesRows(target)) {
            return;
        }
        if (unit.answers().stream().allMatch(id -> scope.state(id).surplus() == SourceTables.Surplus.NONE)) {
            findings.leaveOut("the rows of " + target + " that the destination's row-level security hides");
        } else {
            findings.problem(
                    Optional.of(target),
                    "the destination's row-level security may hide surplus rows of " + target
                            + "; give the sink's role BYPASSRLS",
                    "");
        }
    }

    /** Equal rows cannot be counted while they change. A backfill can replace them, because it has a place in the log. */
    private boolean isBusyWithoutKey(Scope.Unit unit) {
        CopyPlan plan = scope.copy().plan();
        return scope.isMirrored()
                && plan.target().isEmpty()
                && unit.tables().size() == 1
                && !plan.isPart(unit.tables().get(0))
                && own.hasChanged(unit.tables().get(0))
                && unit.target()
                        .filter(target -> own.copy.isKeyless(target) && !targets.isShared(target))
                        .isPresent();
    }

    private void compare(TableVersion table, List<ChangeEvent> chunk, ExpectedRows.Refusals refusals) {
        List<Suspect> keyed = new ArrayList<>();
        for (Suspect candidate : candidates(table, chunk, refusals)) {
            Copy.Place place = candidate.row().place();
            ledger.add(place, 1);
            targets.add(place.target(), 1);
            if (!own.copy.isKeyless(place.target())) {
                keyed.add(candidate);
            }
        }
        if (targets.size() > MAX_TARGETS) {
            throw NotCompared.because(
                    "the sink writes to more than the limit of " + MAX_TARGETS + " tables or indexes");
        }
        lookUp(keyed);
        keyed.removeIf(Suspect::isCleared);
        if (!table.key().isEmpty()) {
            keyed.forEach(own::watch);
        }
        suspects.addAll(keyed);
        suspectBytes += keyed.stream().mapToLong(Suspect::bytes).sum();
        findings.read(chunk.size());
        if (suspectBytes > MAX_SUSPECT_BYTES) {
            judgeSuspects();
        }
    }

    /** Returns the rows of a chunk that belong into the copy. */
    private List<Suspect> candidates(TableVersion table, List<ChangeEvent> chunk, ExpectedRows.Refusals refusals) {
        List<Optional<Copy.Row>> rows = own.expected.of(chunk, refusals);
        List<Suspect> candidates = new ArrayList<>();
        for (int i = 0; i < chunk.size(); i++) {
            ChangeEvent state = chunk.get(i);
            rows.get(i)
                    .ifPresent(row -> candidates.add(new Suspect(
                            state,
                            row,
                            ignoredFields.computeIfAbsent(
                                    table.name(), first -> own.expected.fieldsOfEvent(state, row)))));
        }
        findings.ignore(ignoredFields.getOrDefault(table.name(), Set.of()));
        return candidates;
    }

    private void lookUp(List<Suspect> some) {
        Map<Copy.Place, Map<String, Long>> stored =
                own.copy.stored(some.stream().map(Suspect::row).toList());
        boolean expires = scope.copy().plan().traits().expires();
        some.forEach(suspect -> suspect.found(
                expires
                        ? stored.getOrDefault(
                                suspect.row().place(), suspect.row().digests())
                        : stored.get(suspect.row().place())));
    }

    /** A sink may complete an event with a newer large value of the source, so a row that changes gets a second look. */
    private void judgeSuspects() {
        if (!suspects.isEmpty()) {
            lookAgain();
        }
        if (suspects.stream().anyMatch(Suspect::hasChanged)) {
            lookAgain();
        }
        suspects.forEach(suspect -> findings.add(suspect.kind(), suspect.row(), suspect.differingColumns()));
        repairs.ifPresentOrElse(writer -> suspects.forEach(writer::write), () -> suspects.forEach(own::forget));
        repairs.ifPresent(Repairs::flush);
        suspects.clear();
        suspectBytes = 0;
    }

    private void lookAgain() {
        catchUp();
        lookUp(suspects);
        follow();
        // Each event of a row without a key has all its values, so the sink has just written such a row.
        Predicate<Suspect> isCleared = suspect -> suspect.isCleared()
                || (suspect.state.key().length == 0
                        && ledger.touches(suspect.row().place()) > 0);
        suspects.stream().filter(isCleared).forEach(own::forget);
        suspects.removeIf(isCleared);
    }

    private void findSurplus(String target, boolean deletes) throws IOException {
        boolean counts = own.copy.isKeyless(target);
        try (IdQueue unknown = new IdQueue(ports.scratch())) {
            own.copy.list(target, id -> {
                Copy.Place place = new Copy.Place(target, id);
                if (counts ? ledger.add(place, -1) < 0 : ledger.balance(place) == 0) {
                    unknown.add(id);
                } else {
                    targets.add(target, -1);
                }
                if (++listed % pace.chunkRows() == 0) {
                    pace.took(Math.max(1, pace.chunkRows() / IDS_PER_ROW));
                }
            });
            follow();
            unknown.drain(id -> {
                Copy.Place place = new Copy.Place(target, id);
                if (ledger.balance(place) + ledger.touches(place) < (counts ? 0 : 1)) {
                    ledger.add(place, 1);
                    findings.addSurplus(place);
                    if (deletes || ledger.balance(unmatched(place)) > 0) {
                        repairs.ifPresent(writer -> writer.delete(place));
                    } else {
                        keeping.add(target);
                    }
                }
            });
        }
        repairs.ifPresent(Repairs::flush);
    }

    /** The ledger has only fingerprints, so the table is read again for the rows that were not counted in the copy. */
    private void findMissingWithoutKey(TableVersion table) {
        Optional<String> home = own.expected.home(table);
        Set<String> lacking = targets.complete().stream()
                .filter(target ->
                        home.orElse(target).equals(target) && own.copy.isKeyless(target) && targets.lacksRows(target))
                .collect(Collectors.toSet());
        if (lacking.isEmpty()) {
            return;
        }
        findings.doing("looks for the missing rows of " + table.name().text());
        ExpectedRows.Refusals refusals = refusals(table);
        own.scan(table, refusals, chunk -> {
            for (Suspect candidate : candidates(table, chunk, refusals)) {
                Copy.Place place = candidate.row().place();
                if (lacking.contains(place.target()) && ledger.balance(place) > ledger.touches(place)) {
                    ledger.add(place, -1);
                    findings.add(Findings.Kind.MISSING, candidate.row(), List.of());
                    // A surplus row that stays may be an outdated form of this one.
                    repairs.filter(any -> !keeping.contains(place.target()))
                            .ifPresent(writer -> writer.write(candidate));
                }
            }
        });
    }

    private void catchUp() {
        new CatchUp(ports, pace, findings).await(own.sink);
    }

    private void follow() {
        own.follow();
        others.follow();
    }

    @Override
    public void close() throws IOException {
        try (ledger;
                own) {
            others.close();
        }
    }
}
