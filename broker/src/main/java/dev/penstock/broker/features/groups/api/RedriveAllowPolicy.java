package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.storage.model.GroupName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The attribute of a queue that limits which queues may use it as their dead-letter queue.
 *
 * @param sourceArns of those queues; empty where the policy has no such member
 */
public record RedriveAllowPolicy(Permission permission, Optional<List<String>> sourceArns) {

    public static final String NAME = "RedriveAllowPolicy";

    private static final String PERMISSION = "redrivePermission";
    private static final String SOURCES = "sourceQueueArns";

    /** Values of SQS. */
    public enum Permission {
        ALLOW_ALL("allowAll"),
        DENY_ALL("denyAll"),
        BY_QUEUE("byQueue");

        private final String word;

        Permission(String word) {
            this.word = word;
        }
    }

    /** Empty if the text is no such policy. Whether its members fit together is not looked at. */
    public static Optional<RedriveAllowPolicy> read(String text) {
        ObjectNode map;
        try {
            map = Json.object(text.getBytes(StandardCharsets.UTF_8));
        } catch (HttpFailure notAMap) {
            return Optional.empty();
        }
        JsonNode word = map.remove(PERMISSION);
        JsonNode sources = map.remove(SOURCES);
        // Terraform's jsonencode writes null for a variable without a value.
        boolean hasSources = sources != null && !sources.isNull();
        if (word == null || !map.isEmpty() || (hasSources && !sources.isArray())) {
            return Optional.empty();
        }
        List<String> arns = new ArrayList<>();
        if (hasSources) {
            for (JsonNode source : sources) {
                if (!source.isTextual()) {
                    return Optional.empty();
                }
                arns.add(source.textValue());
            }
        }
        for (Permission permission : Permission.values()) {
            if (permission.word.equals(word.textValue())) {
                return Optional.of(
                        new RedriveAllowPolicy(permission, hasSources ? Optional.of(arns) : Optional.empty()));
            }
        }
        return Optional.empty();
    }

    /**
     * Whether the source queue may use the queue with these attributes as its dead-letter queue. Region and account of
     * ARNs do not count.
     *
     * @param source name of the queue
     */
    public static boolean allows(Map<String, String> attributes, String source) {
        return read(attributes.getOrDefault(NAME, ""))
                .map(policy -> switch (policy.permission) {
                    case ALLOW_ALL -> true;
                    case DENY_ALL -> false;
                    case BY_QUEUE ->
                        policy.sourceArns.orElse(List.of()).stream().anyMatch(arn -> arn.endsWith(":" + source));
                })
                .orElse(true);
    }

    /** Decides for a group, of whichever type its queue is: dead letters never go to a queue of the other type. */
    public static boolean allowsGroup(Map<String, String> attributes, String source) {
        return allows(attributes, GroupName.queueOf(source, false))
                || allows(attributes, GroupName.queueOf(source, true));
    }
}
