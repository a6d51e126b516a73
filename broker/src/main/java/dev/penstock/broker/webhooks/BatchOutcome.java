package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What becomes of the messages of a request.
 *
 * @param accepted receipts of the messages to acknowledge
 * @param failed messages whose delivery has failed
 * @param uncounted messages that are sent again without a failed delivery
 */
record BatchOutcome(List<String> accepted, List<DeliveredMessage> failed, List<DeliveredMessage> uncounted) {

    static BatchOutcome uncounted(Batch batch) {
        return new BatchOutcome(List.of(), List.of(), batch.deliveries());
    }

    /** @param failedIds ids of the events that the endpoint did not accept */
    static BatchOutcome of(Batch batch, Set<String> failedIds, boolean ordered) {
        List<String> accepted = new ArrayList<>();
        List<DeliveredMessage> failed = new ArrayList<>();
        List<DeliveredMessage> uncounted = new ArrayList<>();
        for (DeliveredMessage delivery : batch.deliveries()) {
            if (failedIds.contains(delivery.event().ulid())) {
                failed.add(delivery);
            } else if (ordered && !failed.isEmpty()) {
                // A later change of a row that is accepted before an earlier one would be undone by it.
                uncounted.add(delivery);
            } else {
                accepted.add(delivery.receipt());
            }
        }
        return new BatchOutcome(accepted, failed, uncounted);
    }
}
