package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.node.api.ApiDocument.Operation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One example of the OpenAPI document: a request and the response that has its name.
 *
 * @param content its type and what is said of it; empty if the answer has none
 */
record Example(
        Operation operation, String name, int status, JsonNode answer, Optional<Map.Entry<String, JsonNode>> content) {

    /** The types of responses that do not end. */
    static final Set<String> LIVE = Set.of("text/event-stream", "application/x-ndjson");

    static List<Example> of(ApiDocument document, Operation operation) {
        Map<String, JsonNode> responses = document.responses(operation);
        Set<String> names = new LinkedHashSet<>();
        operation.parameters().stream()
                .filter(parameter -> !parameter.get("in").asText().equals("path"))
                .forEach(parameter ->
                        names.addAll(ApiDocument.examples(parameter).keySet()));
        names.addAll(bodies(document, operation).keySet());
        Set<String> answered = new LinkedHashSet<>();
        List<Example> examples = new ArrayList<>();
        Optional<Map.Entry<String, JsonNode>> bare = Optional.empty();
        for (Map.Entry<String, JsonNode> response : responses.entrySet()) {
            if (!response.getValue().has("content")) {
                bare = Optional.of(response);
                names.add("usual");
                continue;
            }
            for (Map.Entry<String, JsonNode> content :
                    response.getValue().get("content").properties()) {
                for (String name : ApiDocument.examples(content.getValue()).keySet()) {
                    assertThat(answered.add(name))
                            .as(operation + ": one answer has the example " + name)
                            .isTrue();
                    int status = Integer.parseInt(response.getKey());
                    examples.add(new Example(operation, name, status, response.getValue(), Optional.of(content)));
                }
            }
        }
        names.removeAll(answered);
        for (String name : names) {
            assertThat(bare)
                    .as(operation + ": an answer has the example " + name)
                    .isPresent();
            examples.add(new Example(
                    operation,
                    name,
                    Integer.parseInt(bare.get().getKey()),
                    bare.get().getValue(),
                    Optional.empty()));
        }
        return examples;
    }

    private static Map<String, JsonNode> bodies(ApiDocument document, Operation operation) {
        return ApiDocument.content(document.resolve(operation.node().path("requestBody")))
                .map(content -> ApiDocument.examples(content.getValue()))
                .orElse(Map.of());
    }

    Optional<JsonNode> body(ApiDocument document) {
        Map<String, JsonNode> bodies = bodies(document, operation);
        return Optional.ofNullable(bodies.get(name))
                .or(() -> bodies.values().stream().findFirst());
    }

    boolean isLive() {
        return content.filter(one -> LIVE.contains(one.getKey())).isPresent();
    }

    @Override
    public String toString() {
        return operation + " " + name + " -> " + status;
    }
}
