package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.sinks.Outcome;
import dev.penstock.storage.model.GroupState;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The part of a {@link WebhookDispatcher} that finds the bad message of a failed batch. The messages come again in ever smaller
 * batches, and use up a delivery only when they fail alone. What it forgets is found again in the same way.
 */
final class Suspects {

    /** Quarters need as many requests as halves to find one message, but only half as many of them fail. */
    private static final int PARTS = 4;

    private static final int MAX_REMEMBERED = 20_000;

    /** Only messages of the same kind share a batch. */
    record Kind(boolean isRetry, boolean isReplay, int maxEvents) {}

    private final Map<Long, Integer> maxEventsByOffset = new LinkedHashMap<>();

    /** While retries succeed their batches grow again, because an outage makes a suspect of every message. */
    private int retriesPerBatch = 1;

    private int maxDeliveries;
    private long generation;

    static boolean isRetry(DeliveredMessage message) {
        return message.deliveryCount() > 1;
    }

    void follow(GroupState group) {
        maxDeliveries = group.config().maxDeliveries();
        if (generation != group.generation()) {
            generation = group.generation();
            maxEventsByOffset.clear();
        }
    }

    Kind kind(DeliveredMessage message) {
        boolean alone = isRetry(message) && isLast(message);
        int maxEvents = alone ? 1 : maxEventsByOffset.getOrDefault(offset(message), Integer.MAX_VALUE);
        return new Kind(
                isRetry(message),
                message.isReplay(),
                isRetry(message) ? Math.max(retriesPerBatch, maxEvents) : maxEvents);
    }

    /** Notes an outcome. Returns true if it must not count, because it may be the fault of another message of the batch. */
    boolean spares(DeliveredMessage message, Outcome outcome, int batchSize) {
        if (isRetry(message)) {
            retriesPerBatch = outcome.isAccepted() ? Math.max(retriesPerBatch, 2 * batchSize) : 1;
        }
        if (outcome.isAccepted() || (batchSize == 1 && isLast(message))) {
            maxEventsByOffset.remove(offset(message));
            return false;
        }
        boolean ofBatch = batchSize > 1 && outcome.counts() && outcome.fault().compareTo(Outcome.Fault.UNKNOWN) >= 0;
        // An endpoint that asks for fewer requests must not get more of them.
        if (!ofBatch || (SendWindow.asksToWait(outcome) && !isLast(message))) {
            return false;
        }
        maxEventsByOffset.put(offset(message), SendWindow.asksToWait(outcome) ? 1 : (batchSize + PARTS - 1) / PARTS);
        if (maxEventsByOffset.size() > MAX_REMEMBERED) {
            maxEventsByOffset.remove(maxEventsByOffset.keySet().iterator().next());
        }
        return true;
    }

    private boolean isLast(DeliveredMessage message) {
        return maxDeliveries > 0 && message.deliveryCount() >= maxDeliveries;
    }

    private static long offset(DeliveredMessage message) {
        return message.lease().lease().offset();
    }
}
