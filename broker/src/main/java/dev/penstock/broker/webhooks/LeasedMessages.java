package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.deliver.ReceiveResult;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The messages of one receive that are not sent yet. Owned by the loop of the webhooks. */
final class LeasedMessages {

    /** Without its messages, which must not stay in memory after their requests. */
    private final Batch receive;

    private final long generation;
    private final ArrayDeque<DeliveredMessage> left;
    private long leftJsonBytes;

    /** @param received at least one message */
    LeasedMessages(ReceiveResult received, PushMemory.Claim memory) {
        this.receive = new Batch(new Batch(received, memory).leaseOf(List.of()), memory);
        this.generation = received.deliveries().get(0).lease().generation();
        this.left = new ArrayDeque<>(received.deliveries());
        this.leftJsonBytes = jsonBytes(received.deliveries());
    }

    int size() {
        return left.size();
    }

    long ageMillis(long nowMillis) {
        return nowMillis - receive.lease().plannedNanos() / 1_000_000;
    }

    /** False if the group was paused, sought or deleted since the receive. */
    boolean isWantedBy(Optional<GroupState> group) {
        return group.filter(found -> !found.paused() && found.generation() == generation)
                .isPresent();
    }

    /** Takes the messages of the next request: the first one, and as many more as fit into its body. */
    Batch take(Endpoint to, BatchLimit limit) {
        List<DeliveredMessage> taken = new ArrayList<>(List.of(left.remove()));
        int batchSize = to.webhook().batchSize();
        long bodyBytes = batchSize == 1
                ? 0
                : 1 + WebhookBody.bytesInBatch(to, taken.get(0).event());
        while (taken.size() < batchSize && !left.isEmpty()) {
            bodyBytes += WebhookBody.bytesInBatch(to, left.element().event());
            if (bodyBytes > limit.bytes()) {
                break;
            }
            taken.add(left.remove());
        }
        return batchOf(taken);
    }

    Batch takeAll() {
        List<DeliveredMessage> taken = List.copyOf(left);
        left.clear();
        return batchOf(taken);
    }

    /** Each event takes its JSON and an even part of the rest of the claim with it. */
    private Batch batchOf(List<DeliveredMessage> taken) {
        PushMemory.Claim memory = receive.memory();
        long json = jsonBytes(taken);
        long overhead = Math.max(0, memory.bytes() - leftJsonBytes) * taken.size() / (taken.size() + left.size());
        leftJsonBytes -= json;
        return new Batch(receive.leaseOf(taken), memory.split(json + overhead));
    }

    private static long jsonBytes(List<DeliveredMessage> deliveries) {
        return deliveries.stream()
                .mapToLong(delivery -> delivery.event().json().length)
                .sum();
    }
}
