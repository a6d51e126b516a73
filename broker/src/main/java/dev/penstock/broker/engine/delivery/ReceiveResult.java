package dev.penstock.broker.engine.delivery;

import dev.penstock.storage.model.KeyOrder;
import java.util.List;

/**
 * @param logIndex Raft index of the grant; for an empty response the applied index
 * @param plannedNanos lease clock of this node before the leases were granted: if the response could only be sent after
 *     half their length, the messages are released instead
 * @param deadlineMillis log time at which the leases end; {@link #KEPT} if the messages must not be released
 * @param ackResults of the acknowledgements that came with the receive, by the place of their receipts
 * @param withheld number of further messages that were granted, and released uncounted instead of being delivered
 */
public record ReceiveResult(
        long logIndex,
        long plannedNanos,
        long deadlineMillis,
        List<DeliveredMessage> deliveries,
        List<ItemOutcome> ackResults,
        int withheld) {

    /** An earlier response with the same messages may have arrived. */
    static final long KEPT = 0;

    public ReceiveResult(long logIndex, long plannedNanos, long deadlineMillis, List<DeliveredMessage> deliveries) {
        this(logIndex, plannedNanos, deadlineMillis, deliveries, List.of(), 0);
    }

    ReceiveResult withAcks(ReceiptResults acks) {
        return new ReceiveResult(
                Math.max(logIndex, acks.logIndex()),
                plannedNanos,
                deadlineMillis,
                deliveries,
                acks.results(),
                withheld);
    }

    /** Returns the {@linkplain Lanes lane} of each message. */
    public int[] lanes() {
        return Lanes.of(deliveries.stream().map(DeliveredMessage::order).toList());
    }

    /** Returns whether it has messages of an ordered group. */
    public boolean isOrdered() {
        return !deliveries.isEmpty() && !deliveries.get(0).order().equals(KeyOrder.NONE);
    }

    /** Returns the result without its last messages. */
    public ReceiveResult withholding(int count) {
        List<DeliveredMessage> first = List.copyOf(deliveries.subList(0, deliveries.size() - count));
        return new ReceiveResult(logIndex, plannedNanos, deadlineMillis, first, ackResults, count);
    }

    public static ReceiveResult nothing(long logIndex, long plannedNanos) {
        return new ReceiveResult(logIndex, plannedNanos, KEPT, List.of());
    }
}
