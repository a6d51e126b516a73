package dev.penstock.storage.model;

/**
 * The stored offsets between which a backfill ran. The events from {@code first} on and before {@code end} tell all rows that it has copied.
 *
 * @param end {@link #OPEN} unless the backfill is done
 */
public record BackfillSpan(long first, long end) {

    public static final long OPEN = -1;
}
