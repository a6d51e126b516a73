package dev.penstock.broker.engine.delivery;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the messages that the {@link DeliveryPolicies} have handled on this node since its start.
 *
 * @param grantedWithAppend messages that were leased in the entry that stored them
 */
public record PolicyCounts(LongAdder grantedWithAppend) {

    public PolicyCounts() {
        this(new LongAdder());
    }
}
