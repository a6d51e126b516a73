package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Description of a webhook. {@link #json} also has members that this version does not know.
 *
 * @param json whole description; callers must not change it
 */
public record WebhookInfo(@JsonValue ObjectNode json) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public WebhookInfo {}

    public String name() {
        return json.path("name").asText();
    }

    public String url() {
        return json.path("url").asText();
    }

    /** URL of its proxy without the credentials, or {@code none}; empty if the default of the nodes applies. */
    public String proxy() {
        return json.path("proxy").asText("");
    }

    /** Subject of its client certificate; empty if it has none. */
    public String clientCertificateSubject() {
        return json.path("client_certificate").path("subject").asText("");
    }

    /** What the cluster has noticed about the settings, such as a filter that can never match. */
    public List<String> warnings() {
        return json.path("warnings").valueStream().map(JsonNode::asText).toList();
    }

    /** {@code active}, {@code paused} or {@code disabled}; {@code finished} if it has an end, and nothing is left before it. */
    public String state() {
        return json.path("state").asText();
    }

    /** Reason why it is disabled, or why nothing can be sent; else empty. */
    public String reason() {
        return json.path("reason").asText("");
    }

    /** Time since which the endpoint has failed, ISO 8601; empty while it works. */
    public String failingSince() {
        return json.path("failing_since").asText("");
    }

    /** End of a pause after {@code Retry-After} or repeated failures, ISO 8601; empty if there is none. */
    public String pausedUntil() {
        return json.path("paused_until").asText("");
    }

    public long backlog() {
        return json.path("backlog").asLong();
    }

    /** False while the leader has counted too little of the stream. {@link #backlog} is then a guess of at least 1. */
    public boolean isBacklogKnown() {
        return !json.path("backlog_unknown").asBoolean();
    }

    public long inFlight() {
        return json.path("in_flight").asLong();
    }

    public long delayed() {
        return json.path("delayed").asLong();
    }

    public long deadLetters() {
        return json.path("dead_letters").asLong();
    }

    /** Signing secret; only in the response that creates or rotates it, else empty. */
    public String secret() {
        return json.path("secret").asText("");
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
