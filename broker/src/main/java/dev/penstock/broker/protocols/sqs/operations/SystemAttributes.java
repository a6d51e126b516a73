package dev.penstock.broker.protocols.sqs.operations;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.storage.model.DeadLetter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The system attributes of a message, as in SQS. Stateless. */
final class SystemAttributes {

    private static final String SENDER = "penstock";

    private SystemAttributes() {}

    /** Selects attributes by name. Unknown names are ignored, as in AWS. */
    static Map<String, String> selected(
            DeliveredMessage delivery, ReceivedMessage message, Queues queues, boolean fifo, List<String> names) {
        Map<String, String> all = new TreeMap<>();
        if (names.isEmpty()) {
            return all;
        }
        all.put("SenderId", SENDER);
        all.put("SentTimestamp", Long.toString(delivery.event().commitMicros() / 1_000));
        all.put("ApproximateReceiveCount", Integer.toString(delivery.deliveryCount()));
        all.put("ApproximateFirstReceiveTimestamp", Long.toString(delivery.firstDeliveredWallMillis()));
        message.groupId().ifPresent(id -> all.put("MessageGroupId", id));
        message.dedupId().ifPresent(id -> all.put("MessageDeduplicationId", id));
        message.traceHeader().ifPresent(header -> all.put("AWSTraceHeader", header));
        if (fifo) {
            all.put(
                    "SequenceNumber",
                    SendResponse.sequenceNumber(delivery.event().offset()));
        }
        delivery.deadLetterOrigin().ifPresent(origin -> {
            all.putAll(ofDeadLetter(delivery, origin.deadLetter(), message, fifo));
            origin.group()
                    .ifPresent(group ->
                            all.put("DeadLetterQueueSourceArn", queues.arn(Queues.nameOf(group.name(), fifo))));
        });
        if (!names.contains("All")) {
            all.keySet().retainAll(names);
        }
        return all;
    }

    /**
     * The attributes that differ in a dead-letter queue. AWS counts receives across queues. A FIFO queue takes the message
     * as one that is sent at its move, with its id as the deduplication id; a standard queue keeps its times.
     */
    private static Map<String, String> ofDeadLetter(
            DeliveredMessage delivery, DeadLetter deadLetter, ReceivedMessage message, boolean fifo) {
        Map<String, String> changed = new TreeMap<>();
        changed.put(
                "ApproximateReceiveCount", Long.toString((long) deadLetter.deliveries() + delivery.deliveryCount()));
        if (fifo) {
            changed.put("SentTimestamp", Long.toString(deadLetter.deadLetteredWallMillis()));
            changed.put("MessageDeduplicationId", message.id());
        }
        return changed;
    }
}
