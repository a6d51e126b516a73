package dev.penstock.replicator.feed;

import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads existing rows of tables, on a connection beside the stream's. One thread; calls block. */
public interface RowReader extends AutoCloseable {

    /**
     * Prefix of the messages of {@link #mark}. No message with it becomes an event, whoever sent it, so that ordinals
     * do not depend on the reader.
     */
    String MARKER_PREFIX = "penstock:backfill";

    /** Code of a fault of one table only: another session has locked it. */
    String TABLE_LOCKED = "table_locked";

    /**
     * Request for the next rows of a published table by its key.
     *
     * @param where SQL condition; empty = all rows
     * @param cursor position from {@link Rows#cursorAt}; empty = the first row
     * @param maxRows limit
     * @param chunks how many chunks the rows may fill
     * @param keys if there are any, only their rows are read, and only up to the cursor unless that is empty. Each has the text of its columns.
     */
    record Request(
            String schema,
            String table,
            String where,
            String cursor,
            int maxRows,
            int chunks,
            List<Map<String, String>> keys) {
        public Request(String schema, String table, String where, String cursor, int maxRows) {
            this(schema, table, where, cursor, maxRows, 1, List.of());
        }

        public Request forKeys(List<Map<String, String>> only, String upTo) {
            return new Request(schema, table, where, upTo, only.size(), 1, only);
        }

        public TableName name() {
            return new TableName(schema, table);
        }
    }

    /**
     * @param snapshot transactions that the rows show
     * @param membership a digest of the entries that publish the table
     * @param shape shape of table, key and publication; after a change the rows are read again
     * @param estimate estimated number of all rows, 0 if unknown
     * @param keyColumns places of the key's columns in the relation, in key order
     * @param end cursor behind the last row examined, if more rows were examined than returned; else empty
     * @param complete true if no row follows
     */
    record Rows(
            Snapshot snapshot,
            long membership,
            Relation relation,
            KeyFacts key,
            Map<Integer, TypeDefinition> types,
            String shape,
            long estimate,
            List<Integer> keyColumns,
            List<Tuple> tuples,
            String end,
            boolean complete) {
        public Rows {
            types = Map.copyOf(types);
            keyColumns = List.copyOf(keyColumns);
            tuples = List.copyOf(tuples);
        }

        public Rows with(List<Tuple> others, boolean areLast) {
            return new Rows(
                    snapshot, membership, relation, key, types, shape, estimate, keyColumns, others, end, areLast);
        }

        /** Cursor behind a row. */
        public String cursorAt(int row) {
            return RowCursor.of(relation, keyColumns, tuples.get(row)).text();
        }
    }

    /**
     * Reads rows. Throws {@link BackfillRefused} if a retry makes no sense.
     *
     * @param check if it refuses the snapshots of a moment, the read fails with {@link SnapshotGate#CLOSED}
     */
    Rows read(Request request, SnapshotGate.Check check) throws SourceFault, BackfillRefused;

    /**
     * Makes the server keep all rows of a table without a key as one snapshot has them, until they are fetched or the reader is closed. The
     * result has no rows yet. It is empty for a table with a key.
     */
    default Optional<Rows> hold(Request request, SnapshotGate.Check check) throws SourceFault, BackfillRefused {
        return Optional.empty();
    }

    /** Returns the next of the rows that are {@linkplain #hold held}. */
    default Rows fetch(Request request, Rows held) throws SourceFault, BackfillRefused {
        throw new BackfillRefused("no rows of " + request.table() + " are held");
    }

    /**
     * Commits each message in a transaction of its own: the stream has passed the rows once it delivers their message.
     * Returns false, and commits no further one, if the table's shape has changed.
     */
    boolean mark(Request request, String shape, List<String> contents) throws SourceFault, BackfillRefused;

    /** Returns how many chunks a read should have, so that its round trips matter little. That is 1 for a server nearby. */
    int chunksPerRead();

    /** Cuts the connection. Never blocks, never throws; from any thread. */
    @Override
    void close();
}
