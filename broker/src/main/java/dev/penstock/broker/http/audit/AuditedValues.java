package dev.penstock.broker.http.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what the audit trail keeps of the members that a change sets. It keeps every name, but only the values that are
 * known to hold no secret, and no value of a row. Stateless.
 */
public final class AuditedValues {

    private static final String WITHHELD = "(not recorded)";
    private static final int MAX_MEMBERS = 32;
    private static final int MAX_CHARACTERS = 200;

    /** The members that are no settings. An expression is not among them, because it can quote a row or contain a token. */
    private static final Set<String> SAFE = Set.of("""
            name stream type start to since until offset ordering key_columns retention slot publication table tables
            add remove scopes overlap node columns rate changed_rows message_retention filter.tables filter.actions
            transform.include transform.exclude transform.mask transform.rename transform.format
            QueueName
            Attributes.VisibilityTimeout Attributes.DelaySeconds Attributes.MessageRetentionPeriod
            Attributes.MaximumMessageSize Attributes.ReceiveMessageWaitTimeSeconds Attributes.RedrivePolicy
            Attributes.FifoQueue Attributes.ContentBasedDeduplication""".split("\\s+", -1));

    private static final Set<String> NESTED = Set.of("filter", "transform", "Attributes");

    private AuditedValues() {}

    /** Returns the text of each member's new value, by its name, such as {@code filter.tables}. */
    public static Map<String, String> of(ObjectNode members, List<Setting<?>> settings) {
        Map<String, String> values = new LinkedHashMap<>();
        add("", members, settings, values);
        return values;
    }

    private static void add(String prefix, JsonNode members, List<Setting<?>> settings, Map<String, String> values) {
        for (Map.Entry<String, JsonNode> member : members.properties()) {
            String name = prefix + member.getKey();
            JsonNode value = member.getValue();
            if (NESTED.contains(name) && value.isObject() && !value.isEmpty()) {
                add(name + ".", value, settings, values);
            } else if (values.size() < MAX_MEMBERS) {
                values.put(
                        cut(name),
                        safePart(name, value, settings)
                                .map(part -> cut(part.isTextual() ? part.asText() : part.toString()))
                                .orElse(WITHHELD));
            }
        }
    }

    private static Optional<JsonNode> safePart(String name, JsonNode value, List<Setting<?>> settings) {
        Optional<JsonNode> part = Optional.of(value);
        if (value.isBoolean() || value.isNull() || (value.isContainerNode() && value.isEmpty())) {
            return part;
        }
        // A resource file has its other members in the form of settings too, but without tags.
        List<Setting<?>> deciding = settings.stream()
                .filter(setting -> setting.name().equals(name) && (setting.isTagged() || !SAFE.contains(name)))
                .distinct()
                .toList();
        for (Setting<?> setting : deciding) {
            part = part.flatMap(rest -> setting.safePart().map(safe -> safe.apply(rest)));
        }
        return deciding.isEmpty() && !SAFE.contains(name) ? Optional.empty() : part;
    }

    private static String cut(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...";
    }
}
