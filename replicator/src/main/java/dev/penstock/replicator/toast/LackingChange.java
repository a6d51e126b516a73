package dev.penstock.replicator.toast;

import dev.penstock.replicator.pgoutput.PgOutputMessage.Begin;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.toast.HeldMessages.Held;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.model.Action;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A change for which Postgres has left out unchanged TOAST values.
 *
 * @param place counts the arrivals of the connection
 * @param row the hash of its table and key
 * @param columns the indexes of the values that it lacks and that are wanted
 */
record LackingChange(long place, Begin transaction, List<ByteBuffer> key, long row, BitSet columns) {

    static LackingChange of(ToastTable table, RowChange change, long place, Begin transaction) {
        BitSet columns = new BitSet();
        for (int i = 0; i < change.columnCount(); i++) {
            if (change.lacks(i) && !table.unwanted().contains(i)) {
                columns.set(i);
            }
        }
        List<ByteBuffer> key = RowKeys.after(change, table.key());
        return new LackingChange(place, transaction, key, RowKeys.hash(change.relation(), key), columns);
    }

    /** Shows the lacking changes of the table among the messages after this one, up to its next announcement or until the reader returns false. */
    void showFollowing(ToastTable table, Iterable<Held> messages, Predicate<LackingChange> reader) {
        Begin open = transaction;
        for (Held one : messages) {
            switch (one.message()) {
                case Begin begin -> open = begin;
                case Relation announced
                when announced.oid() == table.relation().oid() -> {
                    return;
                }
                case RowChange change
                when table.has(change) && change.lacksValues() -> {
                    if (!reader.test(of(table, change, one.place(), open))) {
                        return;
                    }
                }
                case null, default -> {}
            }
        }
    }

    /** Returns the first of the following changes that is of the same row. */
    Optional<LackingChange> successorIn(ToastTable table, Iterable<Held> messages) {
        List<LackingChange> found = new ArrayList<>(1);
        showFollowing(table, messages, next -> {
            if (next.key.equals(key) && !key.isEmpty()) {
                found.add(next);
            }
            return found.isEmpty();
        });
        return found.stream().findFirst();
    }

    /** Names this change for an earlier update of its row. */
    LaterChange asLaterChange() {
        return new LaterChange(Action.UPDATE, transaction.commitLsn());
    }
}
