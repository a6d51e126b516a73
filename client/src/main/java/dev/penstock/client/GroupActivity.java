package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.OptionalDouble;

/**
 * What the present leader has seen of a group. Its counters begin at 0 with each leader.
 *
 * @param json whole member {@code activity}; callers must not change it
 */
public record GroupActivity(ObjectNode json) {

    /** Time from which on the leader has counted, ISO 8601. */
    public String since() {
        return json.path("since").asText();
    }

    public long delivered() {
        return json.path("delivered").asLong();
    }

    public long acknowledged() {
        return json.path("acknowledged").asLong();
    }

    public long redelivered() {
        return json.path("redelivered").asLong();
    }

    /** Messages that have become dead letters. */
    public long dead() {
        return json.path("dead").asLong();
    }

    /** Rate of the last five seconds; empty until the leader has taken a sample. */
    public OptionalDouble acknowledgedPerSecond() {
        JsonNode rate = json.path("acknowledged_per_second");
        return rate.isNumber() ? OptionalDouble.of(rate.asDouble()) : OptionalDouble.empty();
    }

    /** ISO 8601; empty if no consumer has asked this leader. */
    public String lastReceiveAt() {
        return json.path("last_receive_at").asText("");
    }

    /** Receives that are waiting for a message now. */
    public int waitingReceives() {
        return json.path("waiting_receives").asInt();
    }
}
