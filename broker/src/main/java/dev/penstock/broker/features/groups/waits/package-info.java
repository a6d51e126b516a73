/**
 * Waits until a group, a webhook or a sink has finished everything that was committed before a call.
 *
 * <p>A wait turns that moment into an offset: it lets running backfills end, asks the database for the end of its WAL, and waits until the
 * log has reached it. It then watches the applied state of the group, and stores nothing itself. A wait that begins again, on this leader or
 * the next, gets a later moment, so it can never end too early.
 */
@NullMarked
package dev.penstock.broker.features.groups.waits;

import org.jspecify.annotations.NullMarked;
