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
        BiFunction<Map<String, String>, Boolean, Map<String, String>> attributes) {}
