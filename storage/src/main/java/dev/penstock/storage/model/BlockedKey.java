package dev.penstock.storage.model;

/**
 * Key of an ordered group with undelivered events behind an unsettled one: events from {@code offset} on, below the
 * group's read position. One row per key, however many events wait.
 *
 * <p>From {@link Feature#BLOCKED_TABLES} on, a {@linkplain #ofTable whole table} can be blocked in the same way. All of its events from
 * {@code offset} on then wait, whatever their keys.
 *
 * @param key hash of the key, see {@link KeyOrder}
 * @param offset lower bound of the key's waiting events
 * @param subject hash of the key's table or message prefix
 */
public record BlockedKey(long key, long offset, long subject) {

    /** Returns the row that blocks all events of the subject from the offset on. */
    public static BlockedKey ofTable(long subject, long offset) {
        return new BlockedKey(tableKey(subject), offset, subject);
    }

    /** Returns the key of that row. It differs from the subject, which is the key of a barrier, and is never 0. It must not change. */
    public static long tableKey(long subject) {
        return subject == -1 ? 1 : ~subject;
    }

    public boolean isWholeTable() {
        return key == tableKey(subject);
    }
}
