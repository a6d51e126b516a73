package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.deliver.ReceiveResult;
import java.util.List;

/** Messages of one request, in order. */
record Batch(ReceiveResult lease, List<DeliveredMessage> deliveries, long bytes) {

    /** For the release of some of its messages. */
    ReceiveResult leaseOf(List<DeliveredMessage> some) {
        return new ReceiveResult(lease.logIndex(), lease.plannedNanos(), lease.deadlineMillis(), some);
    }
}
