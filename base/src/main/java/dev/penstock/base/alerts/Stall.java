package dev.penstock.base.alerts;

/**
 * Why a group that has consumers and due messages finishes none.
 *
 * @param millis how long that has lasted
 * @param count the deliveries that have failed or were postponed, the leases that have expired, or the messages that are held
 * @param blocked whether free consumers do not get messages because of the order
 * @param usedLimit the limit of messages in flight if it is used up, else 0
 */
public record Stall(long millis, Cause cause, long count, boolean blocked, int usedLimit) {

    public enum Cause {
        HANDLERS_FAIL,
        HANDLERS_POSTPONE,
        LEASES_EXPIRE,
        LEASES_EXTENDED,
        LEASES_HELD,
        RETRIES_DELAYED,
        MESSAGES_RETURNED
    }
}
