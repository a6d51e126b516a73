package dev.penstock.broker.engine.delivery;

/**
 * What the consumers of a group have done since this node became the leader.
 *
 * @param receiveSize the number of messages that the last receive asked for, or 0
 * @param failed deliveries that a consumer has reported as failed
 * @param postponed deliveries after which a consumer has asked for a later retry
 * @param extensions requests to extend leases
 */
public record ConsumerWork(
        long receives,
        int waitingReceives,
        int receiveSize,
        long delivered,
        long redelivered,
        long acknowledged,
        long failed,
        long postponed,
        long extensions) {

    public long firstDeliveries() {
        return delivered - redelivered;
    }

    /** Returns whether a receive waits, or one has come in between. */
    public boolean hasAskedSince(ConsumerWork earlier) {
        return waitingReceives > 0 || receives != earlier.receives;
    }
}
