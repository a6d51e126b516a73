package dev.penstock.storage.model;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The parts of a group that have rows of their own. One command can create or change a group with any of them.
 *
 * @param attributes attributes of the queue; an empty value removes one
 * @param webhook empty for a group without an endpoint, or to leave the endpoint as it is
 */
public record GroupParts(SortedMap<String, String> attributes, Optional<WebhookPart> webhook) {

    public static final GroupParts NONE = new GroupParts(new TreeMap<>(), Optional.empty());

    public GroupParts {
        attributes = Collections.unmodifiableSortedMap(new TreeMap<>(attributes));
    }

    public static GroupParts ofAttributes(Map<String, String> attributes) {
        return new GroupParts(new TreeMap<>(attributes), Optional.empty());
    }

    public static GroupParts ofWebhook(long revision, Webhook webhook, Optional<WebhookTransport> transport) {
        return NONE.with(new WebhookPart(revision, webhook, transport));
    }

    public GroupParts with(WebhookPart endpoint) {
        return new GroupParts(attributes, Optional.of(endpoint));
    }
}
