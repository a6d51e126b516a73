package dev.penstock.broker.node.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.openapi.OpenApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The OpenAPI document, read and resolved as far as its tests need it. Immutable. */
public final class ApiDocument {

    private static final Set<String> METHODS = Set.of("get", "post", "put", "patch", "delete", "head", "options");
    private static final ObjectMapper JSON = new ObjectMapper();

    /** One method of one path. */
    public record Operation(String method, String path, JsonNode node, List<JsonNode> parameters) {
        String id() {
            return node.get("operationId").asText();
        }

        public String name() {
            return method + " " + path;
        }

        @Override
        public String toString() {
            return name();
        }
    }

    private final JsonNode root;
    private final JsonNode closedComponents;
    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);

    private ApiDocument(JsonNode root) {
        this.root = root;
        this.closedComponents = closed(root.get("components"));
    }

    public static ApiDocument read() throws IOException {
        try (TestNode node = TestNode.start()) {
            return new ApiDocument(
                    JSON.readTree(OpenApi.of(node.router.routes()).toString()));
        }
    }

    JsonNode root() {
        return root;
    }

    public List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        root.get("paths")
                .properties()
                .forEach(path -> path.getValue().properties().forEach(method -> {
                    if (METHODS.contains(method.getKey())) {
                        List<JsonNode> parameters = new ArrayList<>();
                        path.getValue().path("parameters").forEach(one -> parameters.add(resolve(one)));
                        method.getValue().path("parameters").forEach(one -> parameters.add(resolve(one)));
                        operations.add(new Operation(
                                method.getKey().toUpperCase(Locale.ROOT),
                                path.getKey(),
                                method.getValue(),
                                parameters));
                    }
                }));
        return operations;
    }

    /** @param path such as {@code schemas/Event} */
    public JsonNode component(String path) {
        return root.at("/components/" + path);
    }

    /** The node itself, or what it refers to. */
    public JsonNode resolve(JsonNode node) {
        JsonNode reference = node.get("$ref");
        if (reference == null) {
            return node;
        }
        JsonNode found = root.at(reference.asText().substring(1));
        if (found.isMissingNode()) {
            throw new IllegalStateException("nothing is at " + reference);
        }
        return found;
    }

    /** Responses by status. */
    public Map<String, JsonNode> responses(Operation operation) {
        Map<String, JsonNode> responses = new LinkedHashMap<>();
        operation
                .node()
                .get("responses")
                .properties()
                .forEach(one -> responses.put(one.getKey(), resolve(one.getValue())));
        return responses;
    }

    /** The one content type of a body and its description; empty if there is no body. */
    public static Optional<Map.Entry<String, JsonNode>> content(JsonNode body) {
        return body.path("content").properties().stream().findFirst();
    }

    /**
     * Differences between a value and its schema. Members that the schema does not name count too, though clients have
     * to accept them.
     */
    public List<String> faults(JsonNode schema, JsonNode value) {
        ObjectNode whole = JSON.createObjectNode();
        whole.putArray("allOf").add(closed(schema));
        whole.set("components", closedComponents);
        return registry.getSchema(whole).validate(value).stream()
                .map(Error::toString)
                .toList();
    }

    private static JsonNode closed(JsonNode node) {
        JsonNode copy = node.deepCopy();
        close(copy);
        return copy;
    }

    private static void close(JsonNode node) {
        if (node instanceof ObjectNode object
                && object.path("properties").isObject()
                && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
        node.forEach(ApiDocument::close);
    }
}
