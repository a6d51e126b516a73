package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tests transforms on stored events. Needs the scope {@code read}, and changes nothing. Thread-safe. */
public final class Transforms {

    /**
     * One event beside its message.
     *
     * @param output a missing node if the transform has failed
     * @param error why the transform has failed; else empty
     */
    public record Result(Event input, JsonNode output, String error) {}

    /** @param json whole response; callers must not change it */
    public record Tested(@JsonValue ObjectNode json) {

        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        public Tested {}

        /** Returns the results in the order of their offsets. */
        public List<Result> results() {
            return json.path("results")
                    .valueStream()
                    .map(one -> new Result(
                            new Event((ObjectNode) one.path("input")),
                            one.path("output"),
                            one.path("error").asText("")))
                    .toList();
        }

        public List<String> warnings() {
            return json.path("warnings").valueStream().map(JsonNode::asText).toList();
        }

        @Override
        public String toString() {
            return Json.text(json);
        }
    }

    private final Requests requests;

    Transforms(Requests requests) {
        this.requests = requests;
    }

    /**
     * Applies a transform to events that a filter selects.
     *
     * @param filter stream, tables, actions and filter expression; other settings are ignored
     * @param offset of the first event; null for the newest events
     * @param limit 1 to 100
     */
    public Tested test(Transform transform, GroupSpec filter, @Nullable String offset, int limit) {
        Map<String, Object> body = new LinkedHashMap<>();
        if (filter.stream() != null) {
            body.put("stream", filter.stream());
        }
        body.put("transform", transform);
        body.put("filter", filter.filter());
        if (offset != null) {
            body.put("offset", offset);
        }
        body.put("limit", limit);
        return requests.call("POST", "/v1/transforms/test", Json.write(body), true, Tested.class);
    }
}
