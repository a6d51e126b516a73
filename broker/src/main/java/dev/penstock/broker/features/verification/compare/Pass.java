package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Compares all tables of a sink with their copies once. It is used once, by one thread. */
final class Pass implements AutoCloseable {

    private static final long MAX_SUSPECT_BYTES = 4 << 20;
    private static final int MAX_TARGETS = 10_000;

    /** An id of the copy costs far less than a row of the source, so this many count as one row for the rate. */
    private static final int IDS_PER_ROW = 10;

    private final Comparison.Ports ports;
    private final Pace pace;
    private final Findings findings;
    private final Ledger ledger;
    private final Feed own;
    private final OtherWriters others;
    private final Optional<Repairs> repairs;
    private final List<Suspect> suspects = new ArrayList<>();
    private final Map<TableName, Set<String>> ignoredFields = new HashMap<>();
    private final Targets targets = new Targets();
    private long suspectBytes;
    private long listed;

    /** @param confirmLeader is present if the pass repairs */
    Pass(Comparison.Ports ports, StoredSink sink, Pace pace, Findings findings, Optional<Runnable> confirmLeader) {
        this.ports = ports;
        this.pace = pace;
        this.findings = findings;
        this.ledger = new Ledger(ports.scratch());
        this.own = new Feed(ports, sink, Comparability.copyOf(ports, sink), ledger, pace);
        this.others = new OtherWriters(ports, own, ledger, pace, findings);
        this.repairs = confirmLeader.map(confirm -> new Repairs(own, ledger, findings, () -> {
            confirm.run();
            follow();
        }));
    }

    /** @param only the ids of the tables to compare, or none for all */
    void run(List<Integer> only) throws IOException {
        if (repairs.isPresent()) {
            own.copy.createTargets();
        }
        List<TableVersion> tables = parentsFirst(only.isEmpty() ? allTables() : withSameTargets(only));
        findings.expect(own.estimate());
        for (TableVersion table : tables) {
            findings.doing("compares " + table.name().text());
            ExpectedRows.Refusals refusals = targets.refusals(own, table, findings);
            own.scan(table, refusals, chunk -> compare(table, chunk, refusals));
            judgeSuspects();
        }
        others.addRows(targets);
        catchUp();
        findings.doing("looks for surplus rows");
        List<String> childrenFirst = new ArrayList<>(targets.complete());
        Collections.reverse(childrenFirst);
        for (String target : childrenFirst) {
            findSurplus(target);
        }
        for (TableVersion table : tables) {
            findMissingWithoutKey(table);
        }
        repairs.ifPresent(Repairs::finish);
        follow();
    }

    private List<TableVersion> allTables() {
        own.unknownTables()
                .forEach(name -> findings.problem(
                        "the table " + name.text() + " is not compared, because the source does not publish it", ""));
        if (own.tables().isEmpty() && own.unknownTables().isEmpty()) {
            throw NotCompared.because("the sink's filter selects no table that the source publishes");
        }
        return own.tables();
    }

    /** The rows of another table in the same target would look surplus. */
    private List<TableVersion> withSameTargets(List<Integer> ids) {
        Map<Optional<String>, List<TableVersion>> byHome =
                own.tables().stream().collect(Collectors.groupingBy(own.expected::home));
        return byHome.values().stream()
                .filter(some -> byHome.containsKey(Optional.<String>empty())
                        || some.stream().anyMatch(table -> ids.contains(table.tableId())))
                .flatMap(List::stream)
                .toList();
    }

    private List<TableVersion> parentsFirst(List<TableVersion> unordered) {
        Map<Integer, List<TableVersion>> byDepth = unordered.stream()
                .collect(Collectors.groupingBy(
                        table -> own.expected.home(table).map(own.copy::depth).orElse(0),
                        TreeMap::new,
                        Collectors.toList()));
        List<TableVersion> tables =
                byDepth.values().stream().flatMap(List::stream).toList();
        tables.forEach(table -> own.expected.home(table).ifPresent(target -> targets.add(target, 0)));
        return tables;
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
        some.forEach(suspect -> suspect.found(stored.get(suspect.row().place())));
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

    private void findSurplus(String target) throws IOException {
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
                    repairs.ifPresent(writer -> writer.delete(place));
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
        ExpectedRows.Refusals refusals = targets.refusals(own, table, findings);
        own.scan(table, refusals, chunk -> {
            for (Suspect candidate : candidates(table, chunk, refusals)) {
                Copy.Place place = candidate.row().place();
                if (lacking.contains(place.target()) && ledger.balance(place) > ledger.touches(place)) {
                    ledger.add(place, -1);
                    findings.add(Findings.Kind.MISSING, candidate.row(), List.of());
                    repairs.ifPresent(writer -> writer.write(candidate));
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
