package dev.penstock.storage.model;

/**
 * Index fields of a message to a queue: delay and deduplication need no look at the body.
 *
 * @param delaySeconds delay since the append; {@link #NO_DELAY} = the queue's own
 * @param deduplicationHigh first half of the deduplication digest; both halves 0 = none
 */
public record SendOptions(int delaySeconds, long deduplicationHigh, long deduplicationLow) {

    public static final int NO_DELAY = -1;

    /** Limit of SQS. */
    public static final int MAX_DELAY_SECONDS = 900;

    /** Limit of a message that is sent in SQL: one day, which is well within the default retention of a queue. */
    public static final int MAX_SQL_DELAY_SECONDS = 86_400;

    /** Options of an event that is no message to a queue. */
    public static final SendOptions NONE = new SendOptions(NO_DELAY, 0, 0);

    public boolean hasDelay() {
        return delaySeconds != NO_DELAY;
    }

    public boolean hasDeduplication() {
        return deduplicationHigh != 0 || deduplicationLow != 0;
    }
}
