package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.feed.ValueRequest.Found;
import dev.penstock.storage.json.LaterChange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** The changes of one table that share one query. Does no IO. One thread, one use. */
final class ReselectBatch {
    /**
     * What a query has for one change. A later change in the stream can still end these values.
     *
     * @param values by the index of their column
     * @param discardedBytes the size of the row's values that Postgres has read, and that were too large to be sent
     * @param heldBytes the memory that becomes free with this change, because no later one shares its values
     * @param supersededBy the next update of the row, if the row that was found may be newer than this change
     */
    record Match(
            Map<Integer, byte[]> values, long discardedBytes, long heldBytes, Optional<LaterChange> supersededBy) {}

    /** @param wanted the columns that any of the changes asks for */
    private record Row(List<LackingChange> changes, BitSet wanted) {}

    private final SequencedMap<List<ByteBuffer>, Row> byKey = new LinkedHashMap<>();

    void add(LackingChange change, BitSet wanted) {
        Row row = byKey.computeIfAbsent(change.key(), _ -> new Row(new ArrayList<>(), new BitSet()));
        row.changes.add(change);
        row.wanted.or(wanted);
    }

    int rowCount() {
        return byKey.size();
    }

    /** Returns the last change of each of the {@link #rows}. */
    List<LackingChange> lastChanges() {
        return byKey.values().stream().map(row -> row.changes.getLast()).toList();
    }

    List<ValueRequest.Row> rows() {
        return byKey.entrySet().stream()
                .map(row -> new ValueRequest.Row(row.getKey(), row.getValue().wanted))
                .toList();
    }

    /**
     * Returns by place what each change gets of the row under its key. It leaves out the changes whose rows the result does not reach.
     *
     * @param isProven tells whether the stream is known up to the writer of a row
     */
    Map<Long, Match> match(ValueRequest.Result result, Predicate<Found> isProven) {
        Map<Long, Match> matches = new HashMap<>();
        List<Row> rows = List.copyOf(byKey.values());
        for (int r = 0; r < result.rows().size(); r++) {
            Found found = result.rows().get(r);
            List<LackingChange> changes = rows.get(r).changes;
            boolean isKnown = isProven.test(found);
            for (int i = 0; i < changes.size(); i++) {
                LackingChange change = changes.get(i);
                Optional<LackingChange> next =
                        i + 1 < changes.size() ? Optional.of(changes.get(i + 1)) : Optional.empty();
                Map<Integer, byte[]> values = new HashMap<>(found.values());
                values.keySet().removeIf(column -> !change.columns().get(column));
                int xid = change.transaction().xid();
                boolean isOutdated = values.keySet()
                        .removeIf(column -> !isKnown || result.silent().mayHaveChanged(column, xid, found.writer()));
                matches.put(
                        change.place(),
                        new Match(
                                values,
                                Math.max(0, found.readBytes() - found.bytes()),
                                next.isEmpty() ? found.bytes() : 0,
                                next.filter(_ -> isOutdated).map(LackingChange::asLaterChange)));
            }
        }
        return matches;
    }
}
