package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.storage.command.CommandType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges the messages of one group, and reports their failed deliveries. Acknowledgements that come while others are
 * in flight go together. Owned by the loop of the webhooks.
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
    private int releasing;

    Acknowledger(DeliveryParts parts, String group) {
        this.parts = parts;
        this.group = group;
    }

    boolean isIdle() {
        return !acknowledging && releasing == 0;
    }

    void ack(List<String> receipts) {
        waiting.addAll(receipts);
        if (!acknowledging && !waiting.isEmpty()) {
            List<String> next = waiting;
            waiting = new ArrayList<>();
            acknowledging = true;
            repeat(() -> parts.groups().ack(group, next), next.size(), 0, () -> {
                acknowledging = false;
                ack(List.of());
            });
        }
    }

    /** Counts a failed delivery of each message. Those of an ordered group come again together: the first one decides when. */
    void releaseLater(Endpoint failedAt, List<DeliveredMessage> failed, OptionalLong retryAfterMillis, String error) {
        if (failed.isEmpty()) {
            return;
        }
        double random = parts.random().getAsDouble();
        Map<Long, List<DeliveredMessage>> byDelay = new TreeMap<>();
        for (DeliveredMessage delivery : failed) {
            int deliveries = (failedAt.ordered() ? failed.get(0) : delivery).deliveryCount();
            byDelay.computeIfAbsent(RetryDelay.millis(deliveries, retryAfterMillis, random), delay -> new ArrayList<>())
                    .add(delivery);
        }
        byDelay.forEach((delayMillis, deliveries) -> release(deliveries, delayMillis, error));
    }

    /** Counts a failed delivery of each message, which comes again after the delay. */
    void release(List<DeliveredMessage> failed, long delayMillis, String error) {
        if (failed.isEmpty()) {
            return;
        }
        List<String> receipts = failed.stream().map(DeliveredMessage::receipt).toList();
        String stored = parts.state().hasFeatureLevel(CommandType.NACK_WITH_ERROR.level()) ? error : "";
        releasing++;
        repeat(() -> parts.groups().nack(group, receipts, delayMillis, stored), receipts.size(), 0, () -> {
            releasing--;
        });
    }

    /** @param ended runs on the loop after the command has succeeded, or has failed too often */
    private void repeat(Supplier<CompletableFuture<?>> command, int messages, int repeats, Runnable ended) {
        CompletableFuture<?> unused = CompletableFuture.completedFuture(command)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> parts.execute(group, () -> {
                    if (failure != null && repeats < MAX_REPEATS) {
                        parts.schedule(group, () -> repeat(command, messages, repeats + 1, ended), REPEAT_MILLIS);
                        return;
                    }
                    if (failure != null) {
                        LOG.warn(
                                "The outcome of {} messages of webhook {} could not be stored, so they are sent again: {}",
                                messages,
                                group,
                                failure.getMessage());
                    }
                    ended.run();
                }));
    }
}
