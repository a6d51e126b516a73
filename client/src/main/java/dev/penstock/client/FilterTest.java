package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Result of a filter on the newest events of a stream.
 *
 * @param json whole response; callers must not change it
 */
public record FilterTest(@JsonValue ObjectNode json) {

    /**
     * Event that would be delivered.
     *
     * @param filterError reason why the filter failed on it; empty if it matches
     */
    public record Match(Event event, String filterError) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public FilterTest {}

    public int matched() {
        return json.path("matched").asInt();
    }

    public int notMatched() {
        return json.path("not_matched").asInt();
    }

    /** Number of events on which the filter failed. They would become dead letters. */
    public int failed() {
        return json.path("failed").asInt();
    }

    /** False if the time limit was reached before all events were tested. */
    public boolean complete() {
        return json.path("complete").asBoolean();
    }

    /** Parts of the filter that can never match, each with what helps; empty if there are none. */
    public List<String> warnings() {
        return json.path("warnings").valueStream().map(JsonNode::asText).toList();
    }

    /** First events that would be delivered. */
    public List<Match> matches() {
        List<Match> matches = new ArrayList<>();
        for (JsonNode match : json.path("matches")) {
            if (match.path("event") instanceof ObjectNode event) {
                matches.add(
                        new Match(new Event(event), match.path("filter_error").asText("")));
            }
        }
        return matches;
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
