package dev.penstock.broker.protocols.sqs.attributes;

import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The attributes in a response to GetQueueAttributes: all values are strings, as AWS sends them. Stateless. */
public final class QueueAttributes {

    /** The longest retention that AWS has: retention of a queue over changes is the stream's. */
    private static final String RETENTION_SECONDS = "1209600";

    private static final String MAX_MESSAGE_BYTES = "1048576";

    /** Attributes of AWS that a queue has only when they are set, or only if it is FIFO: no error, just absent. */
    public static final Set<String> OPTIONAL = Set.of(
            "Policy",
            "RedrivePolicy",
            "RedriveAllowPolicy",
            "KmsMasterKeyId",
            "KmsDataKeyReusePeriodSeconds",
            "FifoQueue",
            "ContentBasedDeduplication",
            "DeduplicationScope",
            "FifoThroughputLimit");

    private QueueAttributes() {}

    public static Map<String, String> of(boolean fifo, GroupDescription described, String arn) {
        GroupState group = described.group();
        GroupConfig config = group.config();
        Map<String, String> attributes = new LinkedHashMap<>();
        long delayed = described.delayedBacklog();
        attributes.put("ApproximateNumberOfMessages", Long.toString(described.backlog() - delayed + group.ready()));
        attributes.put("ApproximateNumberOfMessagesNotVisible", Long.toString(group.leased() + group.exhausted()));
        attributes.put("ApproximateNumberOfMessagesDelayed", Long.toString(delayed + group.delayed()));
        attributes.put("CreatedTimestamp", seconds(group.createdWallMillis()));
        attributes.put("LastModifiedTimestamp", seconds(group.changedWallMillis()));
        attributes.put("DelaySeconds", seconds(config.delayMillis()));
        attributes.put(
                "MaximumMessageSize",
                config.queue()
                        .map(settings -> Integer.toString(settings.maxMessageBytes()))
                        .orElse(MAX_MESSAGE_BYTES));
        attributes.put(
                "MessageRetentionPeriod",
                config.queue().map(settings -> seconds(settings.periodMillis())).orElse(RETENTION_SECONDS));
        attributes.put("QueueArn", arn);
        attributes.put("ReceiveMessageWaitTimeSeconds", seconds(config.receiveWaitMillis()));
        attributes.put("VisibilityTimeout", seconds(config.visibilityMillis()));
        if (fifo) {
            attributes.put("FifoQueue", "true");
            attributes.put(
                    "ContentBasedDeduplication",
                    Boolean.toString(config.queue()
                            .filter(settings -> settings.contentBasedDeduplication())
                            .isPresent()));
        }
        VerbatimAttributes.show(attributes, fifo, described.attributes());
        return attributes;
    }

    private static String seconds(long millis) {
        return Long.toString(millis / 1_000);
    }
}
