/**
 * The state of each table of a copy, as a pure state machine. A {@link CopyRecord} has the states with the fingerprints to which they belong,
 * a {@link CopyPlan} says what the copy should have today, and {@link Causes} brings the one up to the other, by {@link Transition}.
 * All readers do that first,
 * so a table is stale from the moment of its cause, even if the leader has not stored that yet.
 *
 * <p>These invariants hold:
 *
 * <ul>
 *   <li>Each difference between a fingerprint and the present makes its table stale, unless {@link HarmlessChanges} lists it.
 *   <li>A doubt ends only by a comparison that began after it was stored, or when an operator accepts it.
 *   <li>Surplus rows are deleted unasked only in a target that a mirror owns, or at the request of a sink that has never kept a row of that table.
 * </ul>
 */
@NullMarked
package dev.penstock.broker.features.destinations.copies;

import org.jspecify.annotations.NullMarked;
