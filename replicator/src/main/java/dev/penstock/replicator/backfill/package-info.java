/**
 * Backfills: existing rows as read events, interleaved with live changes by snapshot visibility.
 *
 * <p>{@code BackfillService} proposes {@code StartBackfill}. When the leader's replicator sees it in the log,
 * {@code Backfills} ({@code replicator.backfill}) puts chunks of rows between live changes: {@code PgRowReader}
 * ({@code replicator.postgres}) takes the {@code Snapshot}, reads rows by COPY and commits the marker;
 * {@code ChangeAssembler} reports which rows change meanwhile ({@code TouchedKeys}). Rows and cursor are one
 * {@code BackfillChunk} ({@code ChunkWriter}), so the next leader continues from there. {@code BackfillRun} decides when it is done.
 * A paced backfill asks the log for the size of each chunk, which
 * {@code PacedBackfills} of the broker decides.
 */
@NullMarked
package dev.penstock.replicator.backfill;

import org.jspecify.annotations.NullMarked;
