package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.engine.settings.VerificationField;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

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
        if (counts.merge(difference.kind, 1L, Long::sum) <= MAX_NAMED) {
            named.add(difference);
        }
    }

    /** Notes that something was not compared or not repaired. */
    synchronized void problem(String reason, String row) {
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

    synchronized void repaired(long more) {
        repaired += more;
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
