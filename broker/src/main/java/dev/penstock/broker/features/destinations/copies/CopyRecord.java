package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.SourceTables;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * The stored state of a sink's copy.
 *
 * @param marks the part of the fingerprint that all tables share, in the order of {@link Mark}
 * @param tables by the id of the source's table
 * @param notes what the sink has reported that no comparison of rows can find, the last first
 * @param stamp what the destination has stored with the last repair, or 0
 */
public record CopyRecord(List<Long> marks, SortedMap<Integer, TableState> tables, List<String> notes, long stamp) {
    private static final int MAX_NOTES = 20;

    /** Changes the states of the tables that the sink writes. */
    public CopyRecord map(BiFunction<Integer, TableState, TableState> change) {
        SortedMap<Integer, TableState> changed = new TreeMap<>(tables);
        changed.replaceAll((id, state) -> state.phase() == TableState.Phase.LEFT ? state : change.apply(id, state));
        return new CopyRecord(marks, changed, notes, stamp);
    }

    public CopyRecord allStale(String reason, TableState.Moment now) {
        return map((id, state) -> state.stale(reason, SourceTables.Surplus.POSSIBLE, now));
    }

    /** Forgets all that was known of the destination's content. */
    public CopyRecord unproven() {
        return map((id, state) -> state.validFrom(0)).stamped(0);
    }

    public CopyRecord noting(String note) {
        return notes.contains(note)
                ? this
                : withNotes(Stream.concat(Stream.of(note), notes.stream())
                        .limit(MAX_NOTES)
                        .toList());
    }

    public CopyRecord withNotes(List<String> others) {
        return new CopyRecord(marks, tables, others, stamp);
    }

    public CopyRecord stamped(long other) {
        return new CopyRecord(marks, tables, notes, other);
    }
}
