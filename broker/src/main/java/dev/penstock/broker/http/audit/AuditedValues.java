package dev.penstock.broker.http.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides what the audit trail keeps of the members that a change sets. It keeps every name, but only the values that are
 * known to hold no secret, so that a new setting is safe until it is listed here. Stateless.
 */
public final class AuditedValues {

    private static final String WITHHELD = "(not recorded)";
    private static final int MAX_MEMBERS = 32;
    private static final int MAX_CHARACTERS = 200;

    /** An expression is not among them, because it can quote a row or contain a token. */
    private static final Set<String> SAFE = Set.of("""
            name stream type start to since until offset visibility_timeout delay max_deliveries dead_letter_group mode
            ordering key_columns retention numeric bigint large_values accept_decoding_bugs slot publication table
            tables add remove scopes overlap method timeout batch_size concurrency write_mode target_schema topic_prefix node
            filter.tables filter.actions transform.include transform.exclude transform.mask transform.rename transform.format
            root with columns rate QueueName
            Attributes.VisibilityTimeout Attributes.DelaySeconds Attributes.MessageRetentionPeriod
            Attributes.MaximumMessageSize Attributes.ReceiveMessageWaitTimeSeconds Attributes.RedrivePolicy
            Attributes.FifoQueue Attributes.ContentBasedDeduplication""".split("\\s+", -1));

    private static final Set<String> NESTED = Set.of("filter", "transform", "Attributes");

    private AuditedValues() {}

    /** Returns the text of each member's new value, by its name, such as {@code filter.tables}. */
    public static Map<String, String> of(ObjectNode members) {
        Map<String, String> values = new LinkedHashMap<>();
        add("", members, values);
        return values;
    }

    private static void add(String prefix, JsonNode members, Map<String, String> values) {
        for (Map.Entry<String, JsonNode> member : members.properties()) {
            String name = prefix + member.getKey();
            JsonNode value = member.getValue();
            if (NESTED.contains(name) && value.isObject() && !value.isEmpty()) {
                add(name + ".", value, values);
            } else if (values.size() < MAX_MEMBERS) {
                boolean safe = SAFE.contains(name)
                        || value.isBoolean()
                        || value.isNull()
                        || (value.isContainerNode() && value.isEmpty());
                values.put(cut(name), safe ? cut(value.isTextual() ? value.asText() : value.toString()) : WITHHELD);
            }
        }
    }

    private static String cut(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...";
    }
}
