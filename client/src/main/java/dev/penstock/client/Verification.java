package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.Optional;

/**
 * What is known about whether the copy of a sink equals its source.
 *
 * @param json the whole response; callers must not change it
 */
public record Verification(@JsonValue ObjectNode json) {

    /** One comparison. Its {@link #json} also has the counts, and names the rows that differ. */
    public record Run(JsonNode json) {
        /** Counts the verifications of the sink from 1. */
        public long number() {
            return json.path("number").asLong();
        }

        /** {@code running}, {@code equal}, {@code different}, {@code failed} or {@code canceled}. */
        public String state() {
            return json.path("state").asText();
        }

        /** Returns true if it has compared all tables of the sink, and has left no difference. */
        public boolean isEqual() {
            return state().equals("equal") && !json.path("partial").asBoolean();
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public Verification {}

    public Optional<Run> running() {
        return run("running");
    }

    /** Returns the verification that has ended last. */
    public Optional<Run> last() {
        return run("last");
    }

    /** Returns when the copy was last found equal. */
    public Optional<Instant> equalAt() {
        return Optional.ofNullable(json.path("equal_at").textValue()).map(Instant::parse);
    }

    private Optional<Run> run(String member) {
        return Optional.of(json.path(member)).filter(JsonNode::isObject).map(Run::new);
    }

    @Override
    public String toString() {
        return Json.text(json);
    }
}
