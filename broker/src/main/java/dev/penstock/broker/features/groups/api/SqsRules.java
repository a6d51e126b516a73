package dev.penstock.broker.features.groups.api;

import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * The rules of SQS for the members that a group has because it is also a queue. The functions throw {@link IllegalArgumentException}.
 *
 * @param attributes takes them and whether the queue is a FIFO queue, and returns those that do not have their default
 */
public record SqsRules(
        long maxWaitMillis,
        UnaryOperator<Map<String, String>> tags,
        BiFunction<Map<String, String>, Boolean, Map<String, String>> attributes) {

    public static final String KMS_KEY = "KmsMasterKeyId";

    public static final String NO_KMS = "Penstock cannot encrypt a queue with a key of KMS. Leave " + KMS_KEY
            + " out, and encrypt the disks of the nodes and of Postgres";
}
