package dev.penstock.broker.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.Released;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Programs written against a release keep working: routes, their access, parameters, members of bodies and of
 * responses. Compares OpenAPI documents, which other tests compare with nodes.
 */
class ReleasedApiTest {

    private static final List<String> ALTERNATIVES = List.of("oneOf", "anyOf");

    private final ApiDocument document;
    private final TreeSet<String> lines = new TreeSet<>();

    /** References on the current path: a schema may contain itself. */
    private final Deque<String> within = new ArrayDeque<>();

    ReleasedApiTest() throws IOException {
        document = ApiDocument.read();
    }

    List<String> lines() {
        document.operations().forEach(this::gather);
        document.root()
                .at("/components/schemas/Problem/properties/code/enum")
                .forEach(code -> lines.add("problem " + code.asText()));
        return List.copyOf(lines);
    }

    private void gather(ApiDocument.Operation operation) {
        String name = operation.name();
        lines.add(name);
        operation
                .node()
                .path("security")
                .forEach(one -> lines.add(name + " for " + one.at("/bearer/0").asText()));
        for (JsonNode parameter : operation.parameters()) {
            String spelled =
                    parameter.get("in").asText() + " " + parameter.get("name").asText();
            lines.add(name + " " + spelled);
            if (parameter.path("required").asBoolean()) {
                lines.add("needs " + name + ": " + spelled);
            }
        }
        for (Map.Entry<String, JsonNode> body : document.resolve(
                        operation.node().path("requestBody"))
                .path("content")
                .properties()) {
            gather(name + " body", body.getValue().get("schema"), true);
        }
        document.responses(operation).forEach((status, response) -> {
            // A route may stop refusing for a conflict, such as an unfinished upgrade. The codes of problems have lines
            // of their own.
            if (!status.equals("409")) {
                lines.add(name + " " + status);
            }
            if (status.startsWith("2")) {
                response.path("content").properties().forEach(content -> {
                    lines.add(name + " " + status + " " + content.getKey());
                    gather(name + " " + status, content.getValue().get("schema"), false);
                });
            }
        });
    }

    /** @param given sent by the client; else by the server */
    private void gather(String at, JsonNode schema, boolean given) {
        String reference = schema.path("$ref").asText();
        if (within.contains(reference)) {
            return;
        }
        if (!reference.isEmpty()) {
            within.push(reference);
            gather(at, document.resolve(schema), given);
            within.pop();
            return;
        }
        JsonNode type = schema.path("type");
        if (type.isTextual()) {
            lines.add(at + " " + type.asText());
        }
        type.forEach(one -> lines.add(at + " " + one.asText()));
        schema.path("enum").forEach(value -> lines.add(at + " = " + value.asText()));
        for (Map.Entry<String, JsonNode> member : schema.path("properties").properties()) {
            gather(at + "." + member.getKey(), member.getValue(), given);
        }
        for (JsonNode member : schema.path("required")) {
            lines.add(given ? "needs " + at + ": " + member.asText() : at + "." + member.asText() + " always");
        }
        schema.path("allOf").forEach(part -> gather(at, part, given));
        // A member that one of several forms requires is not required of all.
        ALTERNATIVES.forEach(word -> schema.path(word).forEach(part -> gather(at, part, given)));
        if (schema.has("items")) {
            gather(at + "[]", schema.get("items"), given);
        }
        if (schema.path("additionalProperties").isObject()) {
            gather(at + ".*", schema.get("additionalProperties"), given);
        }
    }

    @Test
    void shouldKeepWhatClientsUse() throws IOException {
        Released.assertKept("api.txt", lines());
    }
}
