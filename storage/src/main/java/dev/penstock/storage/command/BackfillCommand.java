package dev.penstock.storage.command;

import dev.penstock.storage.model.BackfillState;
import java.util.List;

/** Commands that copy the existing rows of tables into a stream. */
public sealed interface BackfillCommand extends Command {

    /**
     * Starts a backfill of a table. Returns the table's unfinished backfill if it has the same condition.
     * Repeated: returns the first backfill until it is over; then starts another one.
     *
     * @param where SQL condition on the rows; empty = all rows
     * @param rowsPerSecond rate limit; 0 = none
     */
    record StartBackfill(int streamId, String schema, String table, String where, int rowsPerSecond)
            implements BackfillCommand {}

    /**
     * Starts backfills of whole tables, so that each row comes after this command. Cancels and restarts an unfinished
     * backfill that has passed some rows.
     * Repeated: returns backfills started since {@code sinceWallMillis}; without a time only those that have copied
     * nothing yet.
     *
     * @param tables {@code schema.table} each
     * @param sinceWallMillis a backfill of all rows started since then is returned; {@link Long#MAX_VALUE} = none
     */
    record BackfillTables(int streamId, List<String> tables, long sinceWallMillis) implements BackfillCommand {
        public BackfillTables {
            tables = List.copyOf(tables);
        }
    }

    /**
     * Starts backfills whose rows only this group gets. They are independent of all other backfills of their tables.
     * Repeated: returns the group's unfinished backfills of these tables, at the new rate.
     *
     * @param tables {@code schema.table} each
     * @param once true to return the group's unfinished or done backfill of a table as it is, whatever its condition
     */
    record BackfillForGroup(int groupId, List<String> tables, String where, int rowsPerSecond, boolean once)
            implements BackfillCommand {
        public BackfillForGroup {
            tables = List.copyOf(tables);
        }
    }

    /**
     * Like its {@code start}, but the leader adds chunks only as quickly as the group takes them.
     * Repeated: returns the group's unfinished backfills of these tables, which are paced from then on unless {@code once} is set.
     */
    record PacedBackfill(BackfillForGroup start) implements BackfillCommand {}

    /**
     * Pauses, resumes, cancels or fails an unfinished backfill.
     * Repeated: changes nothing.
     *
     * @param reason cause of a failure, else empty
     */
    record ChangeBackfill(int streamId, long id, BackfillState.Phase to, String reason) implements BackfillCommand {}

    /**
     * Appends a chunk of rows and moves the backfill's cursor, atomically. Compares like Append, and the number of
     * chunks; refused unless the backfill runs.
     * Repeated: refused, because the number of chunks has risen.
     *
     * @param chunk number of the chunk, from 0
     * @param cursor start of the next chunk
     * @param rows number of the table's rows in the chunk, those included that the stream has in a later state
     * @param estimate estimated number of all rows
     * @param last true if no row follows
     * @param batch encoded batch; empty if none of the rows is stored
     */
    record BackfillChunk(
            int streamId, long id, long chunk, byte[] cursor, long rows, long estimate, boolean last, byte[] batch)
            implements BackfillCommand, Command.InStreamOrder {}
}
