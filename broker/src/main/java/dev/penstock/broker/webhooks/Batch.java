package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.deliver.ReceiveResult;
import dev.penstock.broker.events.RenderedEvent;
import java.util.List;

/**
 * Leased messages of one receive, in order, with the memory that is claimed for them.
 *
 * @param lease the receive, with these messages only
 */
record Batch(ReceiveResult lease, PushMemory.Claim memory) {

    List<DeliveredMessage> deliveries() {
        return lease.deliveries();
    }

    List<RenderedEvent> events() {
        return deliveries().stream().map(DeliveredMessage::event).toList();
    }

    /** For the release of some of its messages. */
    ReceiveResult leaseOf(List<DeliveredMessage> some) {
        return new ReceiveResult(lease.logIndex(), lease.plannedNanos(), lease.deadlineMillis(), List.copyOf(some));
    }

    /** Returns the batch without the JSON of its events, so that a request in flight holds them once, in its body. */
    Batch withoutJson() {
        return new Batch(
                leaseOf(deliveries().stream().map(DeliveredMessage::withoutJson).toList()), memory);
    }
}
