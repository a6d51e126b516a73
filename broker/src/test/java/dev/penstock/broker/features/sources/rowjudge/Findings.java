package dev.penstock.broker.features.sources.rowjudge;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The violations of a run, and the counts that show what it has reached. Thread-safe. */
final class Findings {
    private static final int NAMED_SEEDS = 12;

    enum Count {
        CREATED_READERS,
        REFUSED_READERS,
        /** Those that were created after the step that their refusal has offered. */
        CURED_READERS,
        /** Changes that a condition selects, and that its reader has got. */
        DELIVERED_CHANGES,
        DEAD_LETTERS,
        PASSED_OVER_UPDATES,
        /** Changes of which Postgres has sent the whole old row. */
        WHOLE_CHANGES,
        /** Large values that Postgres has not sent, because an update has left them unchanged. */
        UNSENT_VALUES,
        UNSENT_VALUES_PRESENT,
        /** The unsent values that stay in their rows until the end, so that the source can read them at any time. */
        LASTING_VALUES,
        LASTING_VALUES_PRESENT,
        EVENTS_WITHOUT_SECRET,
        /** Updates that a reader has got without the old values of a row that it did not select. */
        ENTERED_ROWS,
        /** Dead letters of a failed filter that the key of a consumer has listed. */
        UNDECIDED_LETTERS,
        /** Changes from before a token that its filter selects. */
        CHANGES_BEFORE_TOKENS,
        EVENTS_OF_TOKENS,
        EVENTS_WITHOUT_CONTEXT,
        BACKFILLED_ROWS,
        COMPARED_ROWS
    }

    private final List<Violation> violations = new ArrayList<>();
    private final Map<Count, Integer> counts = new EnumMap<>(Count.class);

    synchronized void add(Violation violation) {
        violations.add(violation);
    }

    synchronized void count(Count what) {
        counts.merge(what, 1, Integer::sum);
    }

    synchronized int total(Count what) {
        return counts.getOrDefault(what, 0);
    }

    synchronized String totals() {
        return counts.toString();
    }

    /** Returns each kind of violation with its seeds and its shortest case, or an empty text. */
    synchronized String report() {
        return violations.stream()
                .collect(groupingBy(one -> one.law() + ": " + one.kind(), TreeMap::new, toList()))
                .entrySet()
                .stream()
                .map(kind -> describe(kind.getKey(), kind.getValue()))
                .collect(joining());
    }

    private static String describe(String kind, List<Violation> cases) {
        List<Long> seeds =
                cases.stream().map(Violation::seed).distinct().sorted().toList();
        Violation shortest = cases.stream()
                .min(Comparator.comparingInt(one -> one.lines().length()))
                .orElseThrow();
        return "%n%s (%d times, in %d seeds such as %s)%n  seed:   -Dpenstock.seed=%d -Dpenstock.seeds=1%n%s%n"
                .formatted(
                        kind,
                        cases.size(),
                        seeds.size(),
                        seeds.stream().limit(NAMED_SEEDS).toList(),
                        shortest.seed(),
                        shortest.lines());
    }
}
