package dev.penstock.broker.protocols.pulse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.HttpFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A model of a client's Prisma schema, as its subscription describes it. The client sends neither native types nor the
 * values of enums, and from Prisma 7 on not which fields are lists. Immutable.
 *
 * @param schema empty if neither the model nor the stream's arguments name one
 * @param fields those with a column
 */
record PrismaModel(String name, String schema, String table, List<Field> fields) {

    private static final Set<String> ARGUMENTS =
            Set.of("name", "create", "update", "delete", "schema", "enums", "omit");

    /**
     * @param type Prisma's, such as {@code BigInt}; the name of an enum
     * @param isList false also where the client left it out
     * @param labels of an enum in Postgres by the names of its values, if the argument {@code enums} has the enum
     * @param isOmitted by the argument {@code omit}
     */
    record Field(
            String name,
            String column,
            String type,
            boolean isEnum,
            boolean isList,
            Optional<Map<String, String>> labels,
            boolean isOmitted) {}

    static PrismaModel of(JsonNode subscription) {
        JsonNode model = subscription.path("model");
        JsonNode arguments = subscription.path("where");
        String name = subscription.path("modelName").asText();
        if (name.isEmpty() || !model.path("fields").isArray()) {
            throw HttpFailure.invalid("expected 'modelName' and 'model.fields' in the header 'subscription'");
        }
        arguments.fieldNames().forEachRemaining(PrismaModel::checkArgument);
        List<Field> fields = new ArrayList<>();
        for (JsonNode field : model.path("fields")) {
            if (!field.path("kind").asText().equals("object")) {
                fields.add(field(field, arguments));
            }
        }
        String schema = text(model, "schema", text(arguments, "schema", ""));
        return new PrismaModel(name, checked(schema), checked(text(model, "dbName", name)), List.copyOf(fields));
    }

    /** A misspelt kind of event would select all events. */
    private static void checkArgument(String name) {
        if (!ARGUMENTS.contains(name)) {
            throw HttpFailure.invalid("expected name, create, update, delete, schema, enums or omit as an argument of"
                    + " the stream, but got '" + HttpFailure.shown(name) + "'");
        }
    }

    /** Postgres allows no name that is longer, nor one with a zero byte. */
    private static String checked(String name) {
        if (name.length() > 63 || name.indexOf(0) >= 0) {
            throw HttpFailure.invalid("expected a name of at most 63 characters for the model's schema and table, but"
                    + " got '" + HttpFailure.shown(name) + "'");
        }
        return name;
    }

    private static Field field(JsonNode field, JsonNode arguments) {
        String name = field.path("name").asText();
        String type = field.path("type").asText();
        boolean isEnum = field.path("kind").asText().equals("enum");
        JsonNode values = arguments.path("enums").path(type);
        return new Field(
                name,
                text(field, "dbName", name),
                type,
                isEnum,
                field.path("isList").asBoolean(),
                isEnum && !values.isMissingNode() ? Optional.of(labels(type, values)) : Optional.empty(),
                arguments.path("omit").path(name).asBoolean());
    }

    private static Map<String, String> labels(String type, JsonNode values) {
        Map<String, String> labels = new HashMap<>();
        values.properties()
                .forEach(value -> labels.put(value.getKey(), value.getValue().asText()));
        if (!values.isObject() || Set.copyOf(labels.values()).size() < labels.size()) {
            throw HttpFailure.invalid("expected an object with a different label for each value in 'enums."
                    + HttpFailure.shown(type) + "', such as { IN_PROGRESS: 'in-progress' }");
        }
        return Map.copyOf(labels);
    }

    private static String text(JsonNode node, String member, String otherwise) {
        String text = node.path(member).asText("");
        return text.isEmpty() || node.path(member).isNull() ? otherwise : text;
    }
}
