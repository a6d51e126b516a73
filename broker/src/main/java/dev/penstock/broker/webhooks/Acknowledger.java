package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges and releases the messages of one group. Acknowledgements that come while others are on their way go together.
 * Owned by the loop of the webhooks.
 */
final class Acknowledger {

    private static final Logger LOG = LoggerFactory.getLogger(Acknowledger.class);

    private static final long REPEAT_MILLIS = 200;

    /** Then the leases are over: the messages are sent again. */
    private static final int MAX_REPEATS = 20;

    private final DeliveryParts parts;
    private final String group;
    private List<String> waiting = new ArrayList<>();
    private boolean acknowledging;

    Acknowledger(DeliveryParts parts, String group) {
        this.parts = parts;
        this.group = group;
    }

    boolean isIdle() {
        return !acknowledging;
    }

    void ack(List<String> receipts) {
        waiting.addAll(receipts);
        if (!acknowledging && !waiting.isEmpty()) {
            List<String> next = waiting;
            waiting = new ArrayList<>();
            acknowledging = true;
            ack(next, 0);
        }
    }

    private void ack(List<String> receipts, int repeats) {
        CompletableFuture<?> unused = CompletableFuture.completedFuture(receipts)
                .thenCompose(all -> parts.groups().ack(group, all))
                .whenComplete((acknowledged, failure) -> parts.execute(group, () -> {
                    if (failure != null && repeats < MAX_REPEATS) {
                        parts.schedule(group, () -> ack(receipts, repeats + 1), REPEAT_MILLIS);
                        return;
                    }
                    if (failure != null) {
                        LOG.warn(
                                "{} messages of webhook {} were delivered but not acknowledged, and come again: {}",
                                receipts.size(),
                                group,
                                failure.getMessage());
                    }
                    acknowledging = false;
                    ack(List.of());
                }));
    }

    /** Messages of an ordered group come again together: the first one decides. */
    void releaseLater(List<DeliveredMessage> failed, boolean ordered, OptionalLong retryAfterMillis) {
        double random = parts.random().getAsDouble();
        if (ordered) {
            long delay = RetryDelay.millis(failed.get(0).deliveryCount(), retryAfterMillis, random);
            nack(failed.stream().map(DeliveredMessage::receipt).toList(), delay);
            return;
        }
        for (DeliveredMessage delivery : failed) {
            nack(List.of(delivery.receipt()), RetryDelay.millis(delivery.deliveryCount(), retryAfterMillis, random));
        }
    }

    /** If that fails, the messages come again when their leases end. */
    private void nack(List<String> receipts, long delayMillis) {
        CompletableFuture<?> unused = parts.groups()
                .nack(group, receipts, delayMillis)
                .exceptionally(failure -> {
                    LOG.debug("{} messages of webhook {} were not released", receipts.size(), group, failure);
                    return null;
                });
    }
}
