package dev.penstock.broker.protocols.sqs.attributes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.storage.model.GroupChange;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/**
 * The attribute RedrivePolicy: after so many receives a message goes to another queue.
 *
 * @param targetArn of that queue
 */
public record RedrivePolicy(String targetArn, int maxReceiveCount) {

    public static final String NAME = "RedrivePolicy";

    private static final String TARGET = "deadLetterTargetArn";
    private static final String MAX = "maxReceiveCount";
    private static final int LARGEST_MAX = 1_000;

    /** Empty if the value is: then there is to be none. */
    public static Optional<RedrivePolicy> of(String value) {
        if (value.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode map;
        try {
            map = Json.object(value.getBytes(StandardCharsets.UTF_8));
        } catch (HttpFailure notAMap) {
            throw SqsFailure.invalidValue(value, NAME, "Redrive policy is not a valid JSON map.");
        }
        for (String name : new String[] {TARGET, MAX}) {
            if (!map.hasNonNull(name)) {
                throw SqsFailure.invalidValue(
                        value, NAME, "Redrive policy does not contain mandatory attribute: " + name + ".");
            }
        }
        if (!map.get(TARGET).isTextual()) {
            throw noSuchTarget(value);
        }
        return Optional.of(new RedrivePolicy(map.get(TARGET).textValue(), maxOf(value, map.get(MAX))));
    }

    /** A number, or its digits: clients send both. */
    private static int maxOf(String value, JsonNode node) {
        String text = node.isTextual() || node.isIntegralNumber() ? node.asText() : "";
        int max = text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0;
        if (max < 1 || max > LARGEST_MAX) {
            throw SqsFailure.invalidValue(
                    value,
                    NAME,
                    "Invalid value for maxReceiveCount: " + node.asText()
                            + ", valid values are from 1 to 1000 both inclusive.");
        }
        return max;
    }

    public static SqsFailure noSuchTarget(String value) {
        return SqsFailure.invalidValue(value, NAME, "Dead letter target does not exist.");
    }

    public static SqsFailure otherType(String value) {
        return SqsFailure.invalidValue(
                value, NAME, "Dead-letter queue must be same type of queue as the source, over the same stream.");
    }

    public static SqsFailure notAllowed(String value) {
        return SqsFailure.invalidValue(
                value,
                NAME,
                "The value for the dead-letter queue's RedriveAllowPolicy attribute prevents you from completing this"
                        + " request.");
    }

    /** The name of the queue that the ARN ends with. */
    public static String queueOf(String arn) {
        return arn.substring(arn.lastIndexOf(':') + 1);
    }

    static void none(GroupChange.Builder change) {
        change.maxDeliveries(0).deadLetterGroup("");
    }

    /**
     * Moves the redrive policy from the requested attributes into the change.
     *
     * @param present current attributes of the queue
     * @param targetGroup of the requested policy, if there is one
     */
    static void takeFrom(
            Map<String, String> wanted,
            GroupChange.Builder change,
            Map<String, String> present,
            Optional<String> targetGroup) {
        String value = wanted.remove(NAME);
        if (value != null) {
            Optional<RedrivePolicy> policy = of(value);
            if (policy.isPresent()) {
                policy.get().putInto(change, targetGroup.orElseThrow(() -> noSuchTarget(value)));
            } else if (present.containsKey(NAME)) {
                none(change);
            }
        }
    }

    void putInto(GroupChange.Builder change, String targetGroup) {
        change.maxDeliveries(maxReceiveCount).deadLetterGroup(targetGroup);
    }

    /** The policy in AWS' form, whatever form it was set in. */
    public String text() {
        return new String(
                Json.bytes(out -> {
                    out.writeStartObject();
                    out.writeStringField(TARGET, targetArn);
                    out.writeNumberField(MAX, maxReceiveCount);
                    out.writeEndObject();
                }),
                StandardCharsets.UTF_8);
    }

    /** Whether both texts have the same meaning. Region and account of the queue do not count. */
    static boolean isSame(String one, String other) {
        return of(one).map(RedrivePolicy::byName).equals(of(other).map(RedrivePolicy::byName));
    }

    private RedrivePolicy byName() {
        return new RedrivePolicy(queueOf(targetArn), maxReceiveCount);
    }

    public static SqsFailure notADeadLetterQueue() {
        return new SqsFailure(
                SqsError.INVALID_PARAMETER_VALUE, "Source queue must be configured as a Dead Letter Queue.");
    }
}
