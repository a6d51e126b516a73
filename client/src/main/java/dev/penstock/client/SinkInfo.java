package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Description of a sink. {@link #json} also has members that this version does not know.
 *
 * @param json whole description; callers must not change it
 */
public record SinkInfo(@JsonValue ObjectNode json) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public SinkInfo {}

    public String name() {
        return json.path("name").asText();
    }

    public String type() {
        return json.path("type").asText();
    }

    /** Address of the destination, without secrets. */
    public String destination() {
        return json.path("destination").asText();
    }

    /** The settings by name. A secret that is set has the value {@code true}. */
    public JsonNode settings() {
        return json.path("settings");
    }

    /** {@code active}, {@code paused} or {@code disabled}. */
    public String state() {
        return json.path("state").asText();
    }

    /** Reason why it is disabled, or why the leader cannot use its settings; else empty. */
    public String reason() {
        return json.path("reason").asText("");
    }

    /** Reason why its messages wait now; empty while the destination works. */
    public String failure() {
        return json.path("failure").asText("");
    }

    /** The offset, id, action, table and key of the event that the destination refuses; a missing node unless the sink is held. */
    public JsonNode held() {
        return json.path("held");
    }

    /** Time since which the destination has failed, ISO 8601; empty unless that is more than a minute. */
    public String failingSince() {
        return json.path("failing_since").asText("");
    }

    /** Offset of a gap in the source that has reached the sink and is not accepted; else empty. */
    public String gapOffset() {
        return json.path("gap").path("offset").asText("");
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

    /** What the cluster has noticed about the settings, such as a filter that can never match. */
    public List<String> warnings() {
        return json.path("warnings").valueStream().map(JsonNode::asText).toList();
    }

    /** The signing secret of a webhook, in the response that creates it; else empty. */
    public String secret() {
        return json.path("secret").asText("");
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
