package dev.penstock.storage.model;

/**
 * Message of a group's generation that was delivered or delayed, and is not settled.
 *
 * @param lease newest lease; kept after expiry and nack, so that the newest one stays known
 * @param offset offset in the group's stream, a {@link RedrivenOffset} or a {@link ReplayedOffset}
 * @param dueMillis log time at which the lease ends, or {@linkplain Outages delay time} at which the delay ends; else 0
 * @param deliveries number of deliveries; 0 = delayed before its first delivery, or that delivery was released
 *     uncounted
 * @param firstDeliveredWallMillis wall-clock time of the first delivery, for people; 0 = none yet
 * @param lastDeliveredWallMillis wall-clock time of the last delivery
 * @param order key order of ordered groups, else {@link KeyOrder#NONE}
 */
public record UnsettledMessage(
        long offset,
        State state,
        LeaseRef lease,
        long dueMillis,
        int deliveries,
        long firstDeliveredWallMillis,
        long lastDeliveredWallMillis,
        KeyOrder order) {

    /** Message with one delivery at most. */
    public UnsettledMessage(
            long offset,
            State state,
            LeaseRef lease,
            long dueMillis,
            int deliveries,
            long firstDeliveredWallMillis,
            KeyOrder order) {
        this(offset, state, lease, dueMillis, deliveries, firstDeliveredWallMillis, firstDeliveredWallMillis, order);
    }

    /** True if the message waits out a delay after a delivery, which has failed or has asked for that delay. */
    public boolean awaitsRetry() {
        return state == State.DELAYED && (deliveries > 0 || firstDeliveredWallMillis != 0);
    }

    /** State of a message. The code is stored format: never renumber. */
    public enum State {
        LEASED(1),
        DELAYED(2),
        READY(3),
        /** Deliveries exhausted: the message blocks its keys until it is stored as a dead letter. */
        EXHAUSTED(4);

        private final int code;

        State(int code) {
            this.code = code;
        }

        public int code() {
            return code;
        }

        public static State ofCode(int code) {
            return switch (code) {
                case 1 -> LEASED;
                case 2 -> DELAYED;
                case 3 -> READY;
                case 4 -> EXHAUSTED;
                default -> throw new IllegalArgumentException("expected a message state 1 to 4, but got " + code);
            };
        }
    }
}
