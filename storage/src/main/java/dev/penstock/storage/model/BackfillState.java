package dev.penstock.storage.model;

import java.util.Arrays;

/**
 * Copy of a table's existing rows into its stream, chunk by chunk. Changed only by committed commands.
 *
 * @param streamId stream of the source that has the table
 * @param id from 1, per stream; never used again
 * @param where SQL condition on the rows; empty = all rows
 * @param rowsPerSecond rate limit; 0 = none
 * @param chunks number of stored chunks; the next chunk has this number
 * @param cursor start of the next chunk, as the replicator wrote it; empty = the first row
 * @param rows number of stored rows
 * @param estimate estimated number of all rows, made with the first chunk; 0 = unknown
 * @param startedWallMillis wall-clock time, for people
 * @param changedWallMillis wall-clock time of the last chunk or change, for people
 * @param reason cause of the failure; empty unless {@code phase} is FAILED
 * @param groupId the only group that gets the rows; 0 = all groups
 * @param paced whether the leader adds chunks only as quickly as that group takes them
 */
public record BackfillState(
        int streamId,
        long id,
        String schema,
        String table,
        String where,
        int rowsPerSecond,
        Phase phase,
        long chunks,
        byte[] cursor,
        long rows,
        long estimate,
        long startedWallMillis,
        long changedWallMillis,
        String reason,
        int groupId,
        boolean paced) {

    /** Backfill for all groups. */
    public BackfillState(
            int streamId,
            long id,
            String schema,
            String table,
            String where,
            int rowsPerSecond,
            Phase phase,
            long chunks,
            byte[] cursor,
            long rows,
            long estimate,
            long startedWallMillis,
            long changedWallMillis,
            String reason) {
        this(
                streamId,
                id,
                schema,
                table,
                where,
                rowsPerSecond,
                phase,
                chunks,
                cursor,
                rows,
                estimate,
                startedWallMillis,
                changedWallMillis,
                reason,
                0,
                false);
    }

    public enum Phase implements Coded {
        RUNNING(1),
        PAUSED(2),
        DONE(3),
        CANCELED(4),
        FAILED(5);

        private final int code;

        Phase(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

        public boolean isOver() {
            return this == DONE || this == CANCELED || this == FAILED;
        }
    }

    public static BackfillState begun(
            int streamId, long id, String schema, String table, String where, int rowsPerSecond, long wallMillis) {
        return new BackfillState(
                streamId,
                id,
                schema,
                table,
                where,
                rowsPerSecond,
                Phase.RUNNING,
                0,
                new byte[0],
                0,
                0,
                wallMillis,
                wallMillis,
                "");
    }

    public boolean isExclusive() {
        return groupId != 0;
    }

    public BackfillState forGroup(int group) {
        return forGroup(group, false);
    }

    public BackfillState forGroup(int group, boolean atItsPace) {
        return new BackfillState(
                streamId,
                id,
                schema,
                table,
                where,
                rowsPerSecond,
                phase,
                chunks,
                cursor,
                rows,
                estimate,
                startedWallMillis,
                changedWallMillis,
                reason,
                group,
                atItsPace);
    }

    public BackfillState atRate(int rate) {
        return new BackfillState(
                streamId,
                id,
                schema,
                table,
                where,
                rate,
                phase,
                chunks,
                cursor,
                rows,
                estimate,
                startedWallMillis,
                changedWallMillis,
                reason,
                groupId,
                paced);
    }

    public BackfillState with(Phase next, String why, long wallMillis) {
        return new BackfillState(
                streamId,
                id,
                schema,
                table,
                where,
                rowsPerSecond,
                next,
                chunks,
                cursor,
                rows,
                estimate,
                startedWallMillis,
                wallMillis,
                why,
                groupId,
                paced);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BackfillState that
                && streamId == that.streamId
                && id == that.id
                && schema.equals(that.schema)
                && table.equals(that.table)
                && where.equals(that.where)
                && rowsPerSecond == that.rowsPerSecond
                && phase == that.phase
                && chunks == that.chunks
                && Arrays.equals(cursor, that.cursor)
                && rows == that.rows
                && estimate == that.estimate
                && startedWallMillis == that.startedWallMillis
                && changedWallMillis == that.changedWallMillis
                && reason.equals(that.reason)
                && groupId == that.groupId
                && paced == that.paced;
    }

    @Override
    public int hashCode() {
        return 31 * streamId + Long.hashCode(id);
    }

    /** Returns the state with the position that it has after one more chunk. */
    public BackfillState afterChunk(byte[] nextCursor) {
        return new BackfillState(
                streamId,
                id,
                schema,
                table,
                where,
                rowsPerSecond,
                phase,
                chunks + 1,
                nextCursor,
                rows,
                estimate,
                startedWallMillis,
                changedWallMillis,
                reason,
                groupId,
                paced);
    }
}
