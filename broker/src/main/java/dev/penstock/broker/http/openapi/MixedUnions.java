package dev.penstock.broker.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.bind.Schemas;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Rewrites unions of different JSON types, such as a word or an object, into a form that admits the same values. OpenAPI Generator
 * wraps such a union in a class, and that class does not compile in Java if one alternative is an array. It takes plain values
 * only if the union has one alternative for each type of JSON, so each missing type gets one that no value matches. Stateless.
 */
final class MixedUnions {

    private static final List<String> TYPES = List.of("object", "array", "string", "number", "integer", "boolean");

    private MixedUnions() {}

    static void complete(ObjectNode document) {
        for (JsonNode union : document.findParents("anyOf")) {
            Map<String, List<ObjectNode>> byType = union.get("anyOf")
                    .valueStream()
                    .map(ObjectNode.class::cast)
                    .collect(Collectors.groupingBy(alternative -> typeOf(alternative, document)));
            if (byType.size() > 1 && TYPES.containsAll(byType.keySet())) {
                ArrayNode alternatives = ((ObjectNode) union).putArray("anyOf");
                TYPES.forEach(type -> alternatives.add(joined(type, byType.getOrDefault(type, List.of()))));
            }
        }
    }

    private static String typeOf(JsonNode schema, ObjectNode document) {
        JsonNode resolved =
                schema.has("$ref") ? document.at(schema.get("$ref").asText().substring(1)) : schema;
        return resolved.path("type").asText();
    }

    private static ObjectNode joined(String type, List<ObjectNode> alternatives) {
        if (alternatives.isEmpty()) {
            return Schemas.parse("type: " + type + ", enum: []" + (type.equals("array") ? ", items: {}" : ""));
        }
        return alternatives.size() == 1
                ? alternatives.get(0)
                : Schemas.anyOf(alternatives).put("type", type);
    }
}
