package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.Lsn;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks a table for the present values of some columns in many of its rows.
 *
 * @param membership the digest of the table's entries in the publication, as they were before the changes
 * @param columns all that the stream has announced, in its order
 * @param key the indexes of the columns that identify a row
 * @param maxBytes the result ends with the row that exceeds this size
 * @param waitsForLock false if the read is to fail at once when the table is locked
 */
public record ValueRequest(
        int oid,
        long membership,
        List<Column> columns,
        List<Integer> key,
        List<Row> rows,
        long maxBytes,
        boolean waitsForLock) {

    /** @param numbers each {@code attnum} that it may have, because its name can belong to another column by now */
    public record Column(Relation.Column announced, List<Integer> numbers) {}

    /**
     * @param key the texts that the stream has, or none if it lacks one. Nothing is found then.
     * @param wanted indexes of columns
     */
    public record Row(List<ByteBuffer> key, BitSet wanted) {}

    /**
     * @param writer the transaction or subtransaction that wrote the present version of the row, or 0 if the role may not ask for it
     * @param values texts as the stream writes them, by the index of their column. It lacks a value that is null or too large for an event,
     *     and that of a column which is not published with its announced type any more.
     * @param readBytes the size of the texts that Postgres has made, also of those that it has not sent. It is 0 only if the row is missing or its
     *     values are null.
     */
    public record Found(int writer, Map<Integer, byte[]> values, long readBytes) {
        public static final Found NOTHING = new Found(0, Map.of(), 0);

        public long bytes() {
            return values.values().stream().mapToLong(value -> value.length).sum();
        }
    }

    /**
     * @param rows one for each of the first rows of the request, and at least for the very first
     * @param walEnd the stream has sent the changes that the read has seen once it is here
     * @param retired the indexes of the wanted columns that the table has lost, or that the publication leaves out by now
     */
    public record Result(List<Found> rows, Lsn walEnd, Set<Integer> retired, SilentChanges silent) {}

    /**
     * What the catalog shows of recent changes to the table's rows that are not in the stream: a rewrite, a time outside the publication,
     * or a partition that was attached with its rows.
     *
     * @param seenIn all of them precede the transactions that this snapshot does not see
     * @param columns the indexes of the columns whose values they may have changed
     * @param publishedBy the transactions that have changed what the publication sends of the table, which concerns all columns of earlier changes
     * @param xids all transactions that have made them
     */
    public record SilentChanges(Snapshot seenIn, Set<Integer> columns, Set<Integer> publishedBy, Set<Integer> xids) {
        public static final SilentChanges NONE =
                new SilentChanges(new Snapshot(0, 0, Set.of()), Set.of(), Set.of(), Set.of());

        /** Returns whether one of them may lie between a change in the transaction {@code xid} and the row that {@code writer} has written. */
        public boolean mayHaveChanged(int column, int xid, int writer) {
            if (!seenIn.sees(xid) || (writer == xid && !xids.contains(xid))) {
                return false;
            }
            return columns.contains(column)
                    || publishedBy.stream().anyMatch(one -> one == xid || seenIn.beganAfter(one, xid));
        }
    }

    /** The table cannot be read, although the connection works. The message has no values. */
    public static final class Unreadable extends Exception {
        private static final long serialVersionUID = 1;
        private final boolean isLocked;

        public Unreadable(String reason, boolean isLocked) {
            super(reason, null, false, false);
            this.isLocked = isLocked;
        }

        public boolean isLocked() {
            return isLocked;
        }
    }

    /** Returns the columns that any row wants. */
    public BitSet wanted() {
        BitSet wanted = new BitSet();
        rows.forEach(row -> wanted.or(row.wanted));
        return wanted;
    }

    /** Returns a request that only finds out whether the table can be read. */
    public ValueRequest asTrial() {
        return new ValueRequest(oid, membership, columns, key, List.of(new Row(List.of(), wanted())), 0, false);
    }
}
