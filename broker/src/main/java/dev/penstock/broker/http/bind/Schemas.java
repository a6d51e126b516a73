package dev.penstock.broker.http.bind;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Makes the JSON Schemas (2020-12) of records, and collects those that have a name. One thread. */
public final class Schemas {

    /** The keyword that marks a safe member. Only schemas for {@link Use#VIEW} have it. */
    public static final String SAFE = "x-safe";

    /** The keyword with the editors of {@link Redact}, as Java objects. Only schemas for {@link Use#VIEW} have it. */
    public static final String REDACT = "x-redact";

    private static final ObjectMapper YAML = new YAMLMapper();

    /** What the schemas describe. */
    public enum Use {
        REQUEST,
        /** The parameters of a path and a query, whose values are all text. */
        PARAMETERS,
        RESPONSE,
        /** Responses, with what the scopes {@code view} and {@code monitor} get of them. */
        VIEW
    }

    private final Use use;
    private final String prefix;
    private final Map<String, ObjectNode> definitions = new TreeMap<>();
    private final Map<String, Class<?>> records = new HashMap<>();

    /** @param prefix what a reference has before the name, such as {@code #/$defs/} */
    public Schemas(Use use, String prefix) {
        this.use = use;
        this.prefix = prefix;
    }

    public static ObjectNode type(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    public static ObjectNode words(List<String> words) {
        ObjectNode schema = type("string");
        words.forEach(schema.putArray("enum")::add);
        return schema;
    }

    public static ObjectNode arrayOf(ObjectNode items) {
        return type("array").set("items", items);
    }

    public static ObjectNode anyOf(List<ObjectNode> alternatives) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        schema.putArray("anyOf").addAll(alternatives);
        return schema;
    }

    /** Parses keywords in the flow style of YAML without the braces, such as {@code type: integer, minimum: 1}. */
    public static ObjectNode parse(String keywords) {
        try {
            return (ObjectNode) YAML.readTree("{" + keywords + "}");
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("expected a schema, but got " + keywords, e);
        }
    }

    public static ObjectNode nullable(ObjectNode schema) {
        if (!schema.path("type").isTextual()) {
            return schema.isEmpty() ? schema : anyOf(List.of(schema, type("null")));
        }
        ObjectNode wider = schema.deepCopy();
        wider.putArray("type").add(schema.get("type")).add("null");
        if (wider.get("enum") instanceof ArrayNode words) {
            words.addNull();
        }
        return wider;
    }

    public boolean isRequest() {
        return use == Use.REQUEST || use == Use.PARAMETERS;
    }

    /** Returns the named schemas that have been referred to. */
    public Map<String, ObjectNode> definitions() {
        return definitions;
    }

    /** Returns the schema of a type, which for a record is a reference. */
    public ObjectNode of(Class<?> type) {
        return RecordMember.codecOf(type)
                .map(codec -> codec.schema(this))
                .orElseGet(() -> of(ValueForm.of(type), Optional.empty()));
    }

    /** Returns a reference to a schema, which is made when its name is first used. */
    public ObjectNode named(String name, Supplier<ObjectNode> schema) {
        // The empty entry ends the recursion of a schema that contains itself.
        if (definitions.putIfAbsent(name, JsonNodeFactory.instance.objectNode()) == null) {
            definitions.put(name, schema.get());
        }
        return JsonNodeFactory.instance.objectNode().put("$ref", prefix + name);
    }

    /** Does for a member in the schema of a codec what {@link Safe} does for a component. */
    public ObjectNode safe(ObjectNode member) {
        return use == Use.VIEW ? member.put(SAFE, true) : member;
    }

    /** Does for the schema of a codec what {@link Redact} does for a record. */
    ObjectNode redacted(ObjectNode object, Consumer<ObjectNode> editor) {
        if (use == Use.VIEW) {
            object.withArrayProperty(REDACT).addPOJO(editor);
        }
        return object;
    }

    /**
     * Returns the schema of a value that a body gives as a string or as a number. OpenAPI Generator ignores an alternative without
     * a type, so its clients take a plain string, where they would otherwise need a wrapper class.
     */
    public ObjectNode textOr(String numberType, String name, String description) {
        String keywords = "type: [string, " + numberType + "], anyOf: [{ type: string }, { minimum: 0 }]";
        return use == Use.PARAMETERS
                ? type("string")
                : named(name, () -> parse(keywords).put("description", description));
    }

    /**
     * Returns the schema of a record in whose place a transform may put any JSON value. It lists all types of JSON, because only
     * then do the clients of OpenAPI Generator accept any value.
     */
    public ObjectNode orTransformed(String name, Class<?> record) {
        return named(name, () -> {
            ObjectNode object = anyOf(List.of(of(record), of(ObjectNode.class))).put("type", "object");
            List<ObjectNode> all =
                    new ArrayList<>(List.of(object, arrayOf(of(JsonNode.class)), nullable(type("string"))));
            Stream.of("number", "integer", "boolean").map(Schemas::type).forEach(all::add);
            return anyOf(all).put("description", "Any JSON value if a transform has a `format` or a `body`.");
        });
    }

    /** Returns the schema of a record itself, to which the caller may add members. */
    public ObjectNode object(Class<?> type) {
        ObjectNode schema = type("object");
        Optional.ofNullable(type.getAnnotation(Doc.class)).ifPresent(doc -> schema.put("description", doc.value()));
        ObjectNode properties = schema.putObject("properties");
        List<RecordMember> members = RecordMember.allOf(type);
        members.forEach(member -> add(member, schema));
        Redact redact = type.getAnnotation(Redact.class);
        if (use == Use.VIEW && redact != null) {
            Stream.of(redact.value())
                    .forEach(editor -> schema.withArrayProperty(REDACT).addPOJO(RecordMember.create(editor)));
        }
        if (isRequest()) {
            schema.put("additionalProperties", false);
        } else if (redact != null || safety(type).distinct().count() > 1) {
            properties.set(
                    "withheld",
                    arrayOf(type("string"))
                            .put(
                                    "description",
                                    "The members that the API key may not see. Missing if there are none."));
        }
        return schema;
    }

    private static Stream<Boolean> safety(Class<?> type) {
        return RecordMember.allOf(type).stream()
                .flatMap(member -> member.isUnwrapped() && member.codec().isEmpty()
                        ? safety(member.form().type())
                        : Stream.of(member.annotation(Safe.class).isPresent()));
    }

    private void add(RecordMember member, ObjectNode object) {
        Optional<ObjectNode> own = member.annotation(Like.class)
                .map(like -> of(like.value()))
                .or(() -> member.codec().map(codec -> codec.schema(this)));
        boolean isRequired = isRequest() ? member.isRequired() : member.isAlwaysWritten();
        if (member.isUnwrapped()) {
            ObjectNode inner = own.orElseGet(() -> object(member.form().type()));
            object.withObjectProperty("properties").setAll(inner.withObjectProperty("properties"));
            inner.path(REDACT)
                    .forEach(editor -> object.withArrayProperty(REDACT).add(editor));
            if (member.isRequired()) {
                inner.path("required")
                        .forEach(name -> object.withArrayProperty("required").add(name));
            }
            return;
        }
        ObjectNode schema = of(member.form(), own);
        String description = description(member);
        if (!description.isEmpty()) {
            schema.put("description", description);
        }
        if (use == Use.VIEW) {
            member.annotation(Safe.class).ifPresent(safe -> schema.put(SAFE, true));
        }
        object.withObjectProperty("properties").set(member.name(), schema);
        if (isRequired) {
            object.withArrayProperty("required").add(member.name());
        }
    }

    /** A default is given in words, because generators make a member with the keyword {@code default} required, or always send it. */
    private String description(RecordMember member) {
        String fallback = member.annotation(Default.class).map(Default::value).orElse("");
        String text = member.annotation(Doc.class).map(Doc::value).orElse("");
        return isRequest() && !fallback.isEmpty() ? (text + " The default is `" + fallback + "`.").strip() : text;
    }

    /** @param own the schema of the value, or of a list's items, if the member has its own */
    private ObjectNode of(ValueForm form, Optional<ObjectNode> own) {
        ObjectNode schema;
        if (form.isList()) {
            schema = limited(arrayOf(of(form.item().orElseThrow(), own)), form, "minItems", "maxItems");
        } else if (own.isPresent()) {
            schema = own.get();
        } else if (form.item().isPresent()) {
            schema = limited(type("object"), form, "minProperties", "maxProperties")
                    .set("additionalProperties", of(form.item().get(), own));
        } else {
            schema = isObject(form.type()) ? reference(form.type()) : Scalars.schema(form, this);
        }
        return form.isNullable() ? nullable(schema) : schema;
    }

    private ObjectNode reference(Class<?> type) {
        JsonTypeName named = type.getAnnotation(JsonTypeName.class);
        String name = named == null ? type.getSimpleName() : named.value();
        Class<?> other = records.put(name, type);
        if (other != null && other != type) {
            throw new IllegalStateException(
                    type + " and " + other + " have the same name; rename one, or give it a @JsonTypeName");
        }
        return named(name, () -> object(type));
    }

    static boolean isObject(Class<?> type) {
        return type.isRecord() && type != Lsn.class && type != Failure.class && type != JsonSlice.class;
    }

    static ObjectNode limited(ObjectNode schema, ValueForm form, String minKeyword, String maxKeyword) {
        if (form.range().isPresent() && (form.min() != 0 || form.isWholeNumber())) {
            schema.put(minKeyword, form.min());
        }
        form.range()
                .filter(range -> range.max() != Long.MAX_VALUE)
                .ifPresent(range -> schema.put(maxKeyword, range.max()));
        return schema;
    }
}
