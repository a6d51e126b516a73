package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.jspecify.annotations.Nullable;

/**
 * Backfill: copies the existing rows of a table into the stream of its source.
 *
 * @param table {@code schema.table}
 * @param group the only consumer that gets the rows; null if everybody does, or if that consumer was deleted
 * @param where SQL condition on the rows; null = all rows
 * @param rowsPerSecond limit; null = none
 * @param state {@code running}, {@code paused}, {@code done}, {@code canceled} or {@code failed}
 * @param rows number of rows copied so far
 * @param estimatedRows estimated number of all rows; 0 = unknown
 * @param startedAt ISO 8601
 * @param changedAt time of the last progress or change, ISO 8601
 * @param averageRowsPerSecond average since the start
 * @param reason cause of the failure, or reason why a running backfill waits; else null
 */
public record Backfill(
        long id,
        String source,
        String table,
        @Nullable String group,
        @Nullable String where,
        @Nullable Integer rowsPerSecond,
        String state,
        long rows,
        long estimatedRows,
        long chunks,
        String startedAt,
        String changedAt,
        long averageRowsPerSecond,
        @Nullable String reason) {

    @JsonIgnore
    public boolean isOver() {
        return !state.equals("running") && !state.equals("paused");
    }

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        return Json.text(this);
    }
}
