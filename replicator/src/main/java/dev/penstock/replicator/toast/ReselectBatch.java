package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.toast.HeldMessages.Held;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The changes of one table that lack values and share one query: the present one, and those that follow it. Does no IO. One thread, one use. */
final class ReselectBatch {

    private record Lacking(RowChange change, long place, List<ByteBuffer> key) {}

    private final Relation relation;
    private final List<Integer> keyColumns;
    private final List<Lacking> changes = new ArrayList<>();
    private final Map<List<ByteBuffer>, BitSet> wanted = new LinkedHashMap<>();

    ReselectBatch(Relation relation, List<Integer> keyColumns, RowChange present, long place) {
        this.relation = relation;
        this.keyColumns = keyColumns;
        add(present, place);
    }

    /** Adds changes up to a transaction that queries do not see yet, or to a new announcement of the table. */
    void addFrom(List<Held> following, Snapshot seen, int maxRows) {
        for (int i = 0; i < following.size() && wanted.size() < maxRows; i++) {
            PgOutputMessage message = following.get(i).message();
            if ((message instanceof PgOutputMessage.Begin begin && !seen.sees(begin.xid()))
                    || (message instanceof Relation announced && announced.oid() == relation.oid())) {
                return;
            }
            if (message instanceof RowChange change && isOfTable(change, relation) && change.lacksValues()) {
                add(change, following.get(i).place());
            }
        }
    }

    static boolean isOfTable(RowChange change, Relation table) {
        return change.relation() == table.oid()
                && change.columnCount() == table.columns().size();
    }

    private void add(RowChange change, long place) {
        List<ByteBuffer> key = keyAfter(change, keyColumns);
        changes.add(new Lacking(change, place, key));
        BitSet columns = wanted.computeIfAbsent(key, _ -> new BitSet());
        for (int i = 0; i < change.columnCount(); i++) {
            if (change.lacks(i)) {
                columns.set(i);
            }
        }
    }

    List<ValueRequest.Row> rows() {
        return wanted.entrySet().stream()
                .map(row -> new ValueRequest.Row(row.getKey(), row.getValue()))
                .toList();
    }

    /**
     * Gives each change what was found under its key. A change gets nothing if a later one ends its row or brings another one to the key, because
     * the values may be those of that other row.
     *
     * @param found for the first of the {@link #rows}; the changes of the others are left out
     */
    void assign(List<ValueRequest.Found> found, KeyHistory history, BiConsumer<RowChange, ValueRequest.Found> to) {
        Map<List<ByteBuffer>, ValueRequest.Found> byKey = new HashMap<>();
        List<List<ByteBuffer>> keys = List.copyOf(wanted.keySet());
        for (int i = 0; i < found.size(); i++) {
            byKey.put(keys.get(i), found.get(i));
        }
        for (Lacking one : changes) {
            ValueRequest.Found row = byKey.get(one.key);
            if (row != null) {
                to.accept(one.change, history.endsAfter(one.key, one.place) ? ValueRequest.Found.NOTHING : row);
            }
        }
    }

    /** That of a delete is the key which it frees. */
    static List<ByteBuffer> keyAfter(RowChange change, List<Integer> columns) {
        return switch (change) {
            case PgOutputMessage.Insert insert -> key(insert.row(), null, columns);
            case PgOutputMessage.Update update -> key(update.row(), update.old(), columns);
            case PgOutputMessage.Delete delete -> key(delete.old(), null, columns);
        };
    }

    /** Returns the empty list if a value of the key is unknown. A large key that is unchanged comes in the old row. */
    static List<ByteBuffer> key(@Nullable Tuple row, @Nullable Tuple old, List<Integer> columns) {
        List<ByteBuffer> key = new ArrayList<>(columns.size());
        for (int i : columns) {
            Tuple holder = row != null && row.isUnchanged(i) ? old : row;
            if (holder == null || i >= holder.size() || !holder.hasText(i)) {
                return List.of();
            }
            key.add(ByteBuffer.wrap(holder.bytes(), holder.start(i), holder.textBytes(i)));
        }
        return key;
    }
}
