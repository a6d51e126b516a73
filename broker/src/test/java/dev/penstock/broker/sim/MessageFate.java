package dev.penstock.broker.sim;

import dev.penstock.storage.model.LeaseRef;

/** What became of one message of a group so far, by the log. */
final class MessageFate {

    final SeenEvent event;
    boolean settled;
    /** Retention took it. */
    boolean lost;
    /** Given back, or never out: nobody holds it. */
    boolean free;
    /** Failed for the last time, by the act of a holder. */
    boolean exhausted;
    /** Never out, because it was reached before its time. */
    boolean delayed;
    /** Somebody holds it, until its deadline. */
    boolean leased;

    /** Handed out anew by the same lease: an answer that nobody took may not be the only one. */
    boolean repeated;

    /** The handler of a {@link RepeatingConsumer} has got it by its newest lease. */
    boolean handled;

    /** In true time. */
    long exclusiveUntilNanos;
    /** In log time. */
    long deadlineMillis;

    int deliveries;
    private long leaseIndex = -1;
    private int leaseOrdinal;

    MessageFate(SeenEvent event) {
        this.event = event;
    }

    /** Reached before its time. */
    static MessageFate delayed(SeenEvent event, long untilNanos) {
        MessageFate fate = new MessageFate(event);
        fate.delayed = true;
        fate.exclusiveUntilNanos = untilNanos;
        return fate;
    }

    static MessageFate putBack(SeenEvent event) {
        MessageFate fate = new MessageFate(event);
        fate.free = true;
        return fate;
    }

    boolean isGone() {
        return settled || lost;
    }

    void granted(LeaseRef lease, boolean isLeased) {
        deliveries++;
        free = false;
        delayed = false;
        leased = isLeased;
        repeated = false;
        handled = false;
        leaseIndex = lease.leaseIndex();
        leaseOrdinal = lease.leaseOrdinal();
    }

    void givenBack() {
        leased = false;
    }

    /** Whether its newest lease has neither been given back nor been settled. */
    boolean isLeased() {
        return leased && !isGone();
    }

    LeaseRef lease(long offset) {
        return new LeaseRef(offset, leaseIndex, leaseOrdinal);
    }

    boolean isNewest(LeaseRef lease) {
        return leaseIndex == lease.leaseIndex() && leaseOrdinal == lease.leaseOrdinal();
    }

    boolean isHeldBy(LeaseRef lease, long clockMillis) {
        return isNewest(lease) && isHeld(clockMillis);
    }

    boolean isHeld(long clockMillis) {
        return leased && clockMillis < deadlineMillis;
    }
}
