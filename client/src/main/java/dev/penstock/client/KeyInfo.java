package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Description of a key. {@link #json} also has members that this version does not know.
 *
 * @param json whole description; callers must not change it
 */
public record KeyInfo(@JsonValue ObjectNode json) {

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public KeyInfo {}

    public String id() {
        return json.path("id").asText();
    }

    /** {@code cluster}, or {@code configuration} for a key in the nodes' configuration. */
    public String origin() {
        return json.path("origin").asText();
    }

    /** {@code active}, {@code rotating} (two secrets are valid) or {@code revoked}. */
    public String state() {
        return json.path("state").asText();
    }

    public List<String> scopes() {
        List<String> scopes = new ArrayList<>();
        for (JsonNode scope : json.path("scopes")) {
            scopes.add(scope.asText());
        }
        return scopes;
    }

    /** ISO 8601; empty for a key of the configuration. */
    public String createdAt() {
        return json.path("created_at").asText("");
    }

    /** ISO 8601; empty if no node that answered has seen the key since its start, or if the node does not say it. */
    public String lastUsedAt() {
        return json.path("last_used_at").asText("");
    }

    /** Time for which the old secret stays valid after a rotation, such as {@code 43200s}; empty if there is none. */
    public String previousValidFor() {
        return json.path("previous_valid_for").asText("");
    }

    /** The cluster's one address for clients, which only {@link PenstockClient#me} returns; empty if it has none. */
    public String clientUrl() {
        return json.path("client_url").asText("");
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
