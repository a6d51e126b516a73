package dev.penstock.broker.protocols.sqs.attributes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.features.groups.api.RedriveAllowPolicy;
import dev.penstock.broker.features.groups.api.RedriveAllowPolicy.Permission;
import dev.penstock.broker.features.groups.api.SqsRules;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.protocols.sqs.SqsFailure;
import dev.penstock.broker.protocols.sqs.SqsFailure.SqsError;
import dev.penstock.storage.model.SqsAttributes;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Attributes of a queue that are stored and returned as they were set, such as Policy. Two have an
 * effect: RedriveAllowPolicy, and DeduplicationScope. A default is not stored. Stateless.
 */
public final class VerbatimAttributes {

    private static final String SSE = "SqsManagedSseEnabled";
    private static final String KMS_KEY = SqsRules.KMS_KEY;
    private static final String KMS_PERIOD = "KmsDataKeyReusePeriodSeconds";
    private static final String POLICY = "Policy";
    private static final String SCOPE = SqsAttributes.DEDUPLICATION_SCOPE;
    private static final String LIMIT = "FifoThroughputLimit";
    private static final String PER_GROUP = "perMessageGroupId";

    private static final Set<String> NAMES =
            Set.of(SSE, KMS_KEY, KMS_PERIOD, POLICY, RedriveAllowPolicy.NAME, SCOPE, LIMIT);
    private static final Map<String, String> DEFAULTS =
            Map.of(SSE, "false", KMS_PERIOD, "300", SCOPE, "queue", LIMIT, "perQueue");

    private static final int MAX_SOURCES = 10;
    private static final String NO_ALLOW_POLICY = "Amazon SQS can't create the redrive allow policy";

    private VerbatimAttributes() {}

    /**
     * Takes them out of the attributes that are wanted. Returns what changes of those that are stored: an empty value takes one
     * away. Throws {@link SqsFailure}.
     */
    public static SortedMap<String, String> takeFrom(
            Map<String, String> wanted, boolean fifo, Map<String, String> stored) {
        TreeMap<String, String> change = new TreeMap<>();
        for (String name : NAMES) {
            String value = wanted.remove(name);
            if (value != null) {
                check(name, value, fifo);
                change.put(name, value.equals(DEFAULTS.get(name)) ? "" : value);
            }
        }
        checkEncryption(change);
        checkThroughput(SqsAttributes.changed(stored, change));
        change.entrySet().removeIf(one -> isSame(one.getValue(), stored.getOrDefault(one.getKey(), "")));
        return change;
    }

    /** Throws {@link SqsFailure} if a change from {@link #takeFrom} sets a key. A queue that has one keeps it. */
    public static void refuseNewKey(Map<String, String> change) {
        if (!change.getOrDefault(KMS_KEY, "").isEmpty()) {
            throw SqsFailure.invalidAttribute(KMS_KEY, SqsRules.NO_KMS + ".");
        }
    }

    /** Adds them to the other attributes of a queue. */
    static void show(Map<String, String> attributes, boolean fifo, Map<String, String> stored) {
        attributes.put(SSE, DEFAULTS.get(SSE));
        if (stored.containsKey(KMS_KEY)) {
            attributes.put(KMS_PERIOD, DEFAULTS.get(KMS_PERIOD));
        }
        if (fifo) {
            attributes.put(SCOPE, DEFAULTS.get(SCOPE));
            attributes.put(LIMIT, DEFAULTS.get(LIMIT));
        }
        attributes.putAll(stored);
    }

    private static void check(String name, String value, boolean fifo) {
        if (value.length() > SqsAttributes.MAX_VALUE_CHARACTERS) {
            throw SqsFailure.invalidAttribute(
                    name, "Must be at most " + SqsAttributes.MAX_VALUE_CHARACTERS + " characters long.");
        }
        switch (name) {
            case SSE -> checkWord(name, value, "true", "false");
            case KMS_PERIOD -> RequestedAttributes.number(name, value, 60, 86_400);
            case SCOPE -> {
                checkFifo(name, fifo);
                checkWord(name, value, SqsAttributes.MESSAGE_GROUP, "queue");
            }
            case LIMIT -> {
                checkFifo(name, fifo);
                checkWord(name, value, PER_GROUP, "perQueue");
            }
            case POLICY -> checkPolicy(value);
            case RedriveAllowPolicy.NAME -> checkAllowPolicy(value);
            default -> {}
        }
    }

    private static void checkFifo(String name, boolean fifo) {
        if (!fifo) {
            throw new SqsFailure(
                    SqsError.INVALID_ATTRIBUTE_NAME,
                    "You can specify the " + name + " only when FifoQueue is set to true.");
        }
    }

    private static void checkWord(String name, String value, String one, String other) {
        if (!value.equals(one) && !value.equals(other)) {
            throw SqsFailure.invalidAttribute(name, "");
        }
    }

    /** Its form only: nothing here goes by it. */
    private static void checkPolicy(String value) {
        if (value.isEmpty()) {
            return;
        }
        JsonNode statements;
        try {
            statements = object(value).path("Statement");
        } catch (HttpFailure notAMap) {
            throw SqsFailure.invalidAttribute(POLICY, "");
        }
        boolean right = !statements.isEmpty();
        for (JsonNode statement : statements.isObject() ? List.of(statements) : statements) {
            String effect = statement.path("Effect").asText("");
            right &= effect.equals("Allow") || effect.equals("Deny");
        }
        if (!right) {
            throw SqsFailure.invalidAttribute(POLICY, "");
        }
    }

    private static void checkAllowPolicy(String value) {
        if (value.isEmpty()) {
            return;
        }
        RedriveAllowPolicy policy = RedriveAllowPolicy.read(value)
                .orElseThrow(() -> SqsFailure.invalidAttribute(
                        RedriveAllowPolicy.NAME, NO_ALLOW_POLICY + ", as it\u2019s in an unsupported format."));
        int sources = policy.sourceArns().map(List::size).orElse(0);
        String fault = "";
        if (policy.permission() != Permission.BY_QUEUE) {
            fault = policy.sourceArns().isEmpty()
                    ? ""
                    : "To specify one or more source queue ARNs, you must set redrivePermission to byQueue.";
        } else if (sources == 0) {
            fault = "When you specify the byQueue permission type, you must also specify one or more sourceQueueArns"
                    + " values.";
        } else if (sources > MAX_SOURCES) {
            fault = "The maximum number of source queue ARNs you can specify is " + MAX_SOURCES + ".";
        }
        if (!fault.isEmpty()) {
            throw SqsFailure.invalidValue(value, RedriveAllowPolicy.NAME, NO_ALLOW_POLICY + ". " + fault);
        }
    }

    /** The key that is set last replaces the other one. */
    private static void checkEncryption(Map<String, String> change) {
        boolean managed = !change.getOrDefault(SSE, "").isEmpty();
        boolean ownKey = !change.getOrDefault(KMS_KEY, "").isEmpty();
        if (managed && ownKey) {
            throw new SqsFailure(
                    SqsError.INVALID_ATTRIBUTE_NAME,
                    "You can use one type of server-side encryption (SSE) at one time. You can either enable KMS SSE or"
                            + " SQS SSE.");
        } else if (managed) {
            change.put(KMS_KEY, "");
        } else if (ownKey) {
            change.put(SSE, "");
        }
    }

    private static void checkThroughput(Map<String, String> all) {
        if (all.containsKey(LIMIT) && !all.containsKey(SCOPE)) {
            throw SqsFailure.invalidAttribute(
                    LIMIT,
                    "To set " + LIMIT + " to " + PER_GROUP + ", the " + SCOPE + " must be "
                            + SqsAttributes.MESSAGE_GROUP + ".");
        }
    }

    private static boolean isSame(String one, String other) {
        boolean maps = one.startsWith("{") && other.startsWith("{");
        return one.equals(other) || (maps && object(one).equals(object(other)));
    }

    private static ObjectNode object(String value) {
        return Json.object(value.getBytes(StandardCharsets.UTF_8));
    }
}
