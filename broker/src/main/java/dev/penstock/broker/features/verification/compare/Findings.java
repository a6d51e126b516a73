package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.base.alerts.Words;
import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/** What one pass has done and found so far. Thread-safe. */
public final class Findings {

    /** Of each kind. */
    private static final int MAX_NAMED = 1_000;

    private static final int MAX_PROBLEMS = 100;
    private static final int MAX_KEY_CHARACTERS = 300;
    private static final int MAX_COLUMNS = 10;

    public enum Kind {
        MISSING,
        DIFFERENT,
        SURPLUS
    }

    /** @param table of the source; empty for a surplus row */
    public record Difference(Kind kind, String table, String target, String key, List<String> columns) {}

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
    private final List<Difference> named = new ArrayList<>();

    /** The first row that each problem concerns, or the empty text. */
    private final Map<String, String> problems = new LinkedHashMap<>();

    private final Set<String> ignoredFields = new TreeSet<>();
    private final Set<String> uncompared = new TreeSet<>();
    private final Map<String, Map<Kind, Long>> ofTarget = new HashMap<>();
    private final Map<Optional<String>, String> problemOfTarget = new HashMap<>();
    private final Set<String> repairedTargets = new HashSet<>();
    private List<Scope.Unit> units = List.of();
    private boolean isUncertain;
    private long rows;
    private long estimate;
    private long repaired;
    private String activity = "starts";

    /** Returns the key of a row, or the first values of one that has no key. */
    static String nameOf(SinkEvent row) {
        return cut((row.key().length > 0 ? JsonSlice.of(row.key()) : new EventParts(row).get("record"))
                .beginning(MAX_KEY_CHARACTERS));
    }

    private static String cut(String text) {
        return text.codePointCount(0, text.length()) <= MAX_KEY_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_KEY_CHARACTERS)) + "...";
    }

    void add(Kind kind, Copy.Row row, List<String> columns) {
        SinkEvent event = row.event();
        add(new Difference(
                kind,
                TableName.text(event.schema(), event.table()),
                row.place().target(),
                nameOf(event),
                columns.stream().limit(MAX_COLUMNS).map(Findings::cut).toList()));
    }

    void addSurplus(Copy.Place place) {
        add(new Difference(Kind.SURPLUS, "", place.target(), cut(place.id()), List.of()));
    }

    private synchronized void add(Difference difference) {
        ofTarget.computeIfAbsent(difference.target, first -> new EnumMap<>(Kind.class))
                .merge(difference.kind, 1L, Long::sum);
        if (counts.merge(difference.kind, 1L, Long::sum) <= MAX_NAMED) {
            named.add(difference);
        }
    }

    /** Notes that something was not compared or not repaired, in one target or in any. */
    synchronized void problem(Optional<String> target, String reason, String row) {
        problemOfTarget.putIfAbsent(target, reason);
        if (problems.size() < MAX_PROBLEMS) {
            problems.putIfAbsent(reason, cut(row));
        }
    }

    synchronized void ignore(Collection<String> fields) {
        ignoredFields.addAll(fields);
    }

    synchronized void read(long more) {
        rows += more;
    }

    synchronized void expect(long more) {
        estimate += more;
    }

    synchronized void repaired(Copy.Place place) {
        repaired++;
        repairedTargets.add(place.target());
    }

    /** Notes that some row may have escaped this pass. */
    synchronized void doubt() {
        isUncertain = true;
    }

    synchronized boolean needsAnotherPass() {
        return repaired > 0 || isUncertain;
    }

    synchronized void differAgain() {
        repairedTargets.forEach(target -> problem(
                Optional.of(target),
                "rows differ again after their repair; look for a trigger, a narrower column or another writer at the destination, and for rows of the source with the same id",
                ""));
    }

    synchronized void leaveOut(String what) {
        if (uncompared.size() < MAX_NAMED) {
            uncompared.add(what);
        }
    }

    /** Returns what the source has, and the copy lacks without being wrong. */
    public synchronized List<String> uncompared() {
        return List.copyOf(uncompared);
    }

    synchronized void cover(List<Scope.Unit> compared) {
        units = compared;
    }

    synchronized Map<Integer, Conclusion.OfTable> ofTables() {
        Map<Integer, Conclusion.OfTable> all = new HashMap<>();
        units.forEach(unit -> unit.answers()
                .forEach(id ->
                        all.merge(id, of(unit), BinaryOperator.maxBy(Comparator.comparing(Conclusion.OfTable::kind)))));
        return all;
    }

    private Conclusion.OfTable of(Scope.Unit unit) {
        Optional<String> problem = unit.target().isEmpty()
                ? problemOfTarget.values().stream().findFirst()
                : Optional.ofNullable(
                        problemOfTarget.getOrDefault(unit.target(), problemOfTarget.get(Optional.<String>empty())));
        Map<Kind, Long> found = unit.target()
                .map(target -> ofTarget.getOrDefault(target, Map.of()))
                .orElse(counts);
        if (!found.isEmpty()) {
            return new Conclusion.OfTable(
                    Conclusion.Kind.DIFFERENT,
                    problem.orElseGet(() -> unit.target().orElse("the copy") + " at the destination has "
                            + Words.count(found.getOrDefault(Kind.SURPLUS, 0L), "surplus row")
                            + ", which the sink does not delete unasked"));
        }
        return new Conclusion.OfTable(
                problem.isPresent()
                        ? Conclusion.Kind.HINDERED
                        : unit.searches() ? Conclusion.Kind.EQUAL : Conclusion.Kind.COMPLETE,
                problem.orElse(""));
    }

    synchronized void doing(String now) {
        activity = now;
    }

    public synchronized String activity() {
        return activity;
    }

    public synchronized long estimate() {
        return Math.max(rows, estimate);
    }

    public synchronized VerificationField.Counts counts() {
        return new VerificationField.Counts(
                rows,
                counts.getOrDefault(Kind.MISSING, 0L),
                counts.getOrDefault(Kind.DIFFERENT, 0L),
                counts.getOrDefault(Kind.SURPLUS, 0L),
                repaired);
    }

    public synchronized List<Difference> differences() {
        return List.copyOf(named);
    }

    public synchronized List<String> ignoredFields() {
        return List.copyOf(ignoredFields);
    }

    /** Returns the problems with the keys of their rows. */
    public synchronized List<String> problems() {
        return problems.entrySet().stream()
                .map(one ->
                        one.getKey() + (one.getValue().isEmpty() ? "" : "; the first such row is " + one.getValue()))
                .toList();
    }

    /** Returns the problems without keys. */
    synchronized String reason() {
        return String.join("; and ", problems.keySet());
    }
}
