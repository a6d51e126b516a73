package dev.penstock.broker.features.verification.compare;

import dev.penstock.storage.model.TableVersion;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tables or indexes of a pass, and whether all rows that belong into them are known. For one thread. */
final class Targets {

    /** For each target, how many rows belong into it. */
    private final Map<String, Long> expected = new LinkedHashMap<>();

    private final Set<String> incomplete = new HashSet<>();
    private final Set<String> shared = new HashSet<>();
    private boolean allIncomplete;

    void add(String target, long rows) {
        expected.merge(target, rows, Long::sum);
    }

    Set<String> all() {
        return expected.keySet();
    }

    /** Notes that another sink writes to these targets too. */
    void share(Set<String> targets) {
        shared.addAll(targets);
    }

    boolean isShared(String target) {
        return shared.contains(target);
    }

    boolean has(String target) {
        return expected.containsKey(target);
    }

    int size() {
        return expected.size();
    }

    long rows(String target) {
        return expected.getOrDefault(target, 0L);
    }

    /** Returns those in which an unknown row is surplus, in the order in which they were added. */
    List<String> complete() {
        return expected.keySet().stream()
                .filter(target -> !allIncomplete && !incomplete.contains(target))
                .toList();
    }

    /** A row that cannot be read or placed may have a copy, which must not be deleted as surplus. */
    ExpectedRows.Refusals refusals(Optional<String> home, TableVersion table, Findings findings) {
        return (reason, row) -> {
            findings.problem(home, "the table " + table.name().text() + " is not compared in full: " + reason, row);
            home.ifPresentOrElse(incomplete::add, () -> allIncomplete = true);
        };
    }
}
