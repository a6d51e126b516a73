package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.SourceTables;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The stored state of a sink's copy.
 *
 * @param marks the part of the fingerprint that all tables share, in the order of {@link Mark}
 * @param tables by the id of the source's table
 * @param notes what the sink has reported that no comparison of rows can find, the last first
 * @param stamp what the destination has stored with the last repair, or 0
 * @param targets empty in a record that was stored below feature level 8
 */
public record CopyRecord(
        List<Long> marks,
        SortedMap<Integer, TableState> tables,
        List<String> notes,
        long stamp,
        Optional<WrittenTargets> targets) {
    private static final int MAX_NOTES = 20;

    /** Changes the states of the tables that the sink writes. */
    public CopyRecord after(Collection<Map.Entry<Integer, Cause>> causes, TableState.Moment now) {
        SortedMap<Integer, TableState> changed = new TreeMap<>(tables);
        causes.forEach(one -> changed.computeIfPresent(
                one.getKey(),
                (id, state) ->
                        state.phase() == TableState.Phase.LEFT ? state : Transition.after(state, one.getValue(), now)));
        return new CopyRecord(marks, changed, notes, stamp, targets);
    }

    public CopyRecord after(Cause ofAll, TableState.Moment now) {
        return after(tables.keySet().stream().map(id -> Map.entry(id, ofAll)).toList(), now);
    }

    public CopyRecord allStale(String reason, TableState.Moment now) {
        return after(new Cause.Doubted(reason, SourceTables.Surplus.POSSIBLE), now);
    }

    /** Forgets all that was known of the destination's content. */
    public CopyRecord unproven(TableState.Moment now) {
        return after(new Cause.ValidFrom(0), now).stamped(0);
    }

    CopyRecord withTargets(Optional<WrittenTargets> others) {
        return new CopyRecord(marks, tables, notes, stamp, others);
    }

    public CopyRecord noting(String note) {
        return notes.contains(note)
                ? this
                : withNotes(Stream.concat(Stream.of(note), notes.stream())
                        .limit(MAX_NOTES)
                        .toList());
    }

    public CopyRecord withNotes(List<String> others) {
        return new CopyRecord(marks, tables, others, stamp, targets);
    }

    public CopyRecord stamped(long other) {
        return new CopyRecord(marks, tables, notes, other, targets);
    }
}
