package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.settings.Setting;
import java.io.IOException;
import java.util.Map;

/** Makes the JSON Schema of a resource file from the definitions of its members. One use, one thread. */
public final class ResourceSchema {

    private static final String COMPONENTS = "#/components/schemas/";
    private static final String REFERENCE = "{ $ref: '#/definitions/Reference' }";

    /** Draft 7 is the newest that all editors know. */
    private static final String ROOT = """
            $schema: 'http://json-schema.org/draft-07/schema#'
            title: Resources of a Penstock cluster
            type: object
            additionalProperties: false
            properties: {}
            definitions:
              Reference:
                type: object
                additionalProperties: false
                oneOf: [{ required: [env] }, { required: [file] }]
                properties:
                  env: { type: string, description: The environment variable with the value. }
                  file: { type: string, description: 'The file with the value, relative to this file.' }
                  optional: { type: boolean, description: 'If the variable or the file is missing, the stored secret is kept.' }
            """;

    private final ObjectMapper yaml = new YAMLMapper();
    private final Definitions definitions;

    public ResourceSchema(Definitions definitions) {
        this.definitions = definitions;
    }

    /** @param components the schemas of the OpenAPI document */
    public ObjectNode json(JsonNode components) throws IOException {
        ObjectNode root = parse(ROOT);
        for (Kind kind : Kind.values()) {
            root.withObjectProperty("properties")
                    .set(
                            kind.section(),
                            parse("type: [array, 'null']")
                                    .set(
                                            "items",
                                            definitions.of(kind).types().isEmpty()
                                                    ? resource(kind, Member.object())
                                                    : oneOfTypes(kind)));
        }
        copyComponents(root.path("properties"), components, root.withObjectProperty("definitions"));
        return root;
    }

    private ObjectNode oneOfTypes(Kind kind) throws IOException {
        ObjectNode any = Member.object();
        for (Map.Entry<String, String> type : definitions.of(kind).types().entrySet()) {
            ObjectNode ofType = resource(kind, Member.object().put("type", type.getKey()));
            ofType.withObjectProperty("properties")
                    .putObject("type")
                    .put("const", type.getKey())
                    .put("description", type.getValue());
            any.withArrayProperty("oneOf").add(ofType);
        }
        return any;
    }

    private ObjectNode resource(Kind kind, JsonNode type) throws IOException {
        ObjectNode schema = parse("{ type: object, additionalProperties: false }");
        for (Setting<?> setting : definitions.of(kind, type)) {
            ObjectNode member = parse(member(setting)).put("description", setting.description());
            setting.defaultJson().ifPresent(value -> member.set("default", value));
            schema.withObjectProperty("properties").set(setting.name(), member);
            if (setting.isRequired()) {
                schema.withArrayProperty("required").add(setting.name());
            }
        }
        return schema;
    }

    private static String member(Setting<?> setting) {
        String value = "{ " + setting.type().requestSchema() + " }";
        return switch (ValueSource.of(setting)) {
            case LITERAL -> value;
            case REFERENCE -> "anyOf: [{ type: string, pattern: '[$][{]' }, " + REFERENCE + "]";
            case EITHER -> "anyOf: [" + value + ", " + REFERENCE + "]";
            case EITHER_FOR_EACH ->
                "{ type: object, additionalProperties: { anyOf: [{ type: [string, number, boolean] }, " + REFERENCE
                        + "] } }";
        };
    }

    /** Copies the schemas of the OpenAPI document to which the settings refer. */
    private static void copyComponents(JsonNode schema, JsonNode components, ObjectNode copies) {
        String target = schema.path("$ref").asText();
        if (target.startsWith(COMPONENTS)) {
            String name = target.substring(COMPONENTS.length());
            ((ObjectNode) schema).put("$ref", "#/definitions/" + name);
            if (!copies.has(name)) {
                copies.set(name, components.required(name));
                copyComponents(copies.path(name), components, copies);
            }
        }
        schema.forEach(inner -> copyComponents(inner, components, copies));
    }

    private ObjectNode parse(String text) throws IOException {
        return (ObjectNode) yaml.readTree(text);
    }
}
