package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.GroupState;
import java.util.HashSet;
import java.util.Set;

/**
 * The part of a {@link Dispatcher} that keeps one bad message from making dead letters of its batch. A message that has
 * been in a failed batch has its last delivery alone.
 */
final class LastDeliveries {

    /** The offsets of spared messages. Their count of deliveries does not show that they were in a failed batch. */
    private final Set<Long> spared = new HashSet<>();

    private int maxDeliveries;
    private long generation;

    void follow(GroupState group) {
        maxDeliveries = group.config().maxDeliveries();
        if (generation != group.generation()) {
            generation = group.generation();
            spared.clear();
        }
    }

    boolean goesAlone(DeliveredMessage message) {
        return isLast(message) && (message.deliveryCount() > 1 || spared.contains(offset(message)));
    }

    /** Notes an outcome. Returns true if it must not count, because it would make a dead letter for the fault of a batch. */
    boolean spares(DeliveredMessage message, Outcome outcome, int batchSize) {
        boolean ofBatch = batchSize > 1 && outcome.counts() && outcome.fault().compareTo(Outcome.Fault.UNKNOWN) >= 0;
        if (ofBatch && isLast(message)) {
            spared.add(offset(message));
            return true;
        }
        if (!spared.isEmpty()) {
            spared.remove(offset(message));
        }
        return false;
    }

    private boolean isLast(DeliveredMessage message) {
        return maxDeliveries > 0 && message.deliveryCount() >= maxDeliveries;
    }

    private static long offset(DeliveredMessage message) {
        return message.lease().lease().offset();
    }
}
