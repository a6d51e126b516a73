package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.http.JsonMembers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Defines the members of resources that the HTTP API reads by hand, in the form of settings. Stateless. */
final class Member {

    private Member() {}

    static <T> Setting<T> of(String name, ValueType<T> type, String description) {
        return Setting.tagged(0, 1, name, type, description);
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static ObjectNode object(Map<String, String> texts) {
        ObjectNode object = object();
        texts.forEach(object::put);
        return object;
    }

    static ArrayNode array(Collection<String> texts) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        texts.forEach(array::add);
        return array;
    }

    static SortedMap<String, String> texts(JsonNode object) {
        SortedMap<String, String> texts = new TreeMap<>();
        object.forEachEntry((name, value) -> texts.put(name, value.asText()));
        return texts;
    }

    static JsonMembers body(ObjectNode members) {
        return new JsonMembers(members, "");
    }

    /** Returns a request with this member alone, for a parser of the HTTP API. */
    static JsonMembers body(String name, JsonNode value) {
        return body(object().set(name, value));
    }

    /** @param canonical checks a value, and returns it in the form in which it is compared */
    static ValueType<JsonNode> json(String schema, BiFunction<JsonNode, String, JsonNode> canonical) {
        return ValueType.json(schema, canonical, value -> value);
    }

    static ValueType<String> matching(String pattern, String inWords) {
        Pattern compiled = Pattern.compile(pattern);
        return ValueType.text(
                "TEXT", (text, name) -> ValueType.require(compiled.matcher(text).matches(), inWords, name));
    }

    /** @param canonical checks a text, and returns it in the form in which it is compared */
    static ValueType<String> text(UnaryOperator<String> canonical) {
        ValueType<String> any = ValueType.text("TEXT", (text, name) -> {});
        return new ValueType<>(
                any.reader().andThen(canonical),
                any.writer(),
                any.requestSchema(),
                any.responseSchema(),
                any.argument(),
                any.label());
    }

    /** Returns the type of a list whose order means nothing. */
    static ValueType<JsonNode> set(int min, int max, UnaryOperator<String> canonical) {
        return json("type: array, items: { type: string }, minItems: " + min + ", maxItems: " + max, (value, name) -> {
            List<String> texts = body(name, value).texts(name, max);
            ValueType.require(texts.size() >= min, "a list of at least " + min, name);
            return array(texts.stream().map(canonical).distinct().sorted().toList());
        });
    }

    /** Returns the type of an object of texts, which YAML may have taken for numbers or booleans. */
    static ValueType<JsonNode> map(UnaryOperator<Map<String, String>> canonical) {
        return json("type: object, additionalProperties: { type: [string, number, boolean] }", (value, name) -> {
            ValueType.require(
                    value.isObject() && value.valueStream().allMatch(one -> one.isValueNode() && !one.isNull()),
                    "names with a text for each",
                    name);
            return object(canonical.apply(texts(value)));
        });
    }
}
