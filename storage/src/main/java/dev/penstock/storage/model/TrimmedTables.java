package dev.penstock.storage.model;

import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Says of which tables retention has deleted the events between two stored offsets, so that a reader of other tables may pass over them.
 *
 * @param to exclusive
 * @param ends the offset after the last such event, by the id of its table or {@link LastEvent#MESSAGES}
 */
public record TrimmedTables(long from, long to, SortedMap<Integer, Long> ends) {

    /** With more tables, the range begins after the last events of those that have been quiet for longest. */
    public static final int MAX_TABLES = 1_000;

    public TrimmedTables {
        ends = Collections.unmodifiableSortedMap(new TreeMap<>(ends));
    }

    public static TrimmedTables emptyAt(long offset) {
        return new TrimmedTables(offset, offset, new TreeMap<>());
    }

    /**
     * Returns the record after a further trim.
     *
     * @param trimmed the ends of the tables in that trim. That of {@link LastEvent#ANY} is the offset up to which nothing is known
     */
    public TrimmedTables extended(long newTo, Map<Integer, Long> trimmed) {
        SortedMap<Integer, Long> all = new TreeMap<>(ends);
        all.putAll(trimmed);
        long unknown = Math.max(from, all.getOrDefault(LastEvent.ANY, from));
        long forgotten = all.values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(MAX_TABLES)
                .findFirst()
                .orElse(from);
        long newFrom = Math.max(unknown, forgotten);
        all.values().removeIf(end -> end <= newFrom);
        return new TrimmedTables(newFrom, newTo, all);
    }

    /** Returns whether it is certain that no wanted table has an event from the offset on and before {@code until}. */
    public boolean hasNone(long offset, long until, IntPredicate isWanted) {
        return offset >= from
                && until <= to
                && ends.entrySet().stream().noneMatch(end -> end.getValue() > offset && isWanted.test(end.getKey()));
    }
}
