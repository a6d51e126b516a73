package dev.penstock.storage.model;

/**
 * Message whose deliveries are exhausted, kept with its payload.
 *
 * @param number its number, and offset of the payload in the stream of dead letters; never used again
 * @param streamId internal stream with the payload
 * @param origin id of the group in which the deliveries were exhausted; another group may hold the message since
 * @param offset offset of the event in the group's stream
 * @param deliveries number of all deliveries, those before an earlier redrive included
 * @param firstDeliveredWallMillis wall-clock time of the first delivery, for people
 * @param lastDeliveredWallMillis wall-clock time of the last delivery
 * @param deadLetteredWallMillis wall-clock time at which it became a dead letter
 * @param reason cause, of at most {@link #MAX_REASON_CHARACTERS} characters
 * @param order key order of ordered groups, else {@link KeyOrder#NONE}
 * @param replayed whether a {@link Replay} had sent the message
 */
public record DeadLetter(
        long number,
        int streamId,
        int origin,
        long offset,
        int deliveries,
        long firstDeliveredWallMillis,
        long lastDeliveredWallMillis,
        long deadLetteredWallMillis,
        String reason,
        KeyOrder order,
        boolean replayed) {

    public static final String MAX_DELIVERIES = "max_deliveries";

    /** The message has failed, and has reached the end of its queue's retention. */
    public static final String RETENTION = "retention";

    public static final String TRANSFORM_FAILED = "transform_failed";

    /** The group's filter cannot decide whether the event matches. Such a dead letter is kept, and goes to no dead-letter group. */
    public static final String FILTER_FAILED = "filter_failed";

    /** The consumer, or the destination of a sink, can never accept the event. */
    public static final String REJECTED = "rejected";

    public static final int MAX_REASON_CHARACTERS = 64;

    public DeadLetter of(int group) {
        return new DeadLetter(
                number,
                streamId,
                group,
                offset,
                deliveries,
                firstDeliveredWallMillis,
                lastDeliveredWallMillis,
                deadLetteredWallMillis,
                reason,
                order,
                replayed);
    }

    /** Returns the offset that the message had before it first became a dead letter. */
    public long message() {
        return replayed ? ReplayedOffset.of(offset) : offset;
    }

    /** Place of a dead letter. The code is stored format: never renumber. */
    public enum Place {
        /** Kept in the group's dead letters until it is redriven or dropped. */
        KEPT(0),
        /**
         * Unsettled message of the group at {@link RedrivenOffset#of}: redriven, or moved here from the group in which
         * its deliveries were exhausted.
         */
        REDRIVEN(1);

        private final int code;

        Place(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }
    }
}
