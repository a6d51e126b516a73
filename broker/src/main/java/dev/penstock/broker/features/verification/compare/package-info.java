/**
 * Compares the copy of a sink with its source while both are written, and repairs it. All of it runs on one thread, and blocks.
 *
 * <p>A {@link Comparison} makes one {@link Pass} for each target, and stores cursors and results through its {@link Journal}. A {@link TableWalk}
 * reads the source in chunks, and looks each row up in the copy. A row that differs is only a {@link Suspect}, because
 * its change may be in flight. The pass then waits until the sink has caught up, and reads the copy again. The copy must now have the state
 * that was read, or one that a later event in the log gives the row. So a row that never stops changing is compared too.
 *
 * <p>The {@link Ledger} remembers the place of each row that was read, and of each event since the pass began. A row of the copy at any
 * other place is surplus. This needs no common order of keys, and no way back from a document's id to a row. {@link RowCounts} counts rows without a key.
 *
 * <p>{@link Repairs} writes to the destination and not to the log, so no other consumer notices it. It first keeps the sink from writing,
 * makes sure that this node still leads, and reads the log to its end. So it writes no older state than the sink has, and each later change
 * is written after it. Each repaired row is then looked up in the copy again.
 */
@NullMarked
package dev.penstock.broker.features.verification.compare;

import org.jspecify.annotations.NullMarked;
