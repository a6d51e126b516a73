package dev.penstock.broker.engine.delivery;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the messages that the {@link DeliveryPolicies} have handled on this node since its start.
 *
 * @param prefetchedDelivered prefetched messages that a receive came for
 * @param prefetchedReleased prefetched messages that no receive came for
 * @param grantedWithAppend messages that were leased in the entry that stored them
 */
public record PolicyCounts(LongAdder prefetchedDelivered, LongAdder prefetchedReleased, LongAdder grantedWithAppend) {

    public PolicyCounts() {
        this(new LongAdder(), new LongAdder(), new LongAdder());
    }
}
