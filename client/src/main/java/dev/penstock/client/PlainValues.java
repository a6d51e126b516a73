package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Turns JSON into values of the JDK, which every JSON library can write. It does not recurse, because a document can have any depth. */
final class PlainValues {

    private final Queue<Runnable> unfilled = new ArrayDeque<>();

    private PlainValues() {}

    /** Returns an unmodifiable map or list, a String, a Boolean, a Long, a BigInteger, a BigDecimal, or null. */
    static @Nullable Object of(JsonNode json) {
        PlainValues values = new PlainValues();
        Object value = values.value(json);
        values.fill();
        return value;
    }

    /** Returns the members of an object, and an empty map for any other node. */
    static Map<String, @Nullable Object> members(JsonNode json) {
        PlainValues values = new PlainValues();
        Map<String, @Nullable Object> members = values.map(json);
        values.fill();
        return members;
    }

    private void fill() {
        while (!unfilled.isEmpty()) {
            unfilled.remove().run();
        }
    }

    private @Nullable Object value(JsonNode json) {
        return switch (json.getNodeType()) {
            case OBJECT -> map(json);
            case ARRAY -> list(json);
            case NUMBER -> number(json);
            case BOOLEAN -> json.booleanValue();
            case NULL, MISSING -> null;
            default -> json.asText();
        };
    }

    private static Number number(JsonNode json) {
        if (!json.isIntegralNumber()) {
            return json.decimalValue();
        }
        return json.canConvertToLong() ? Long.valueOf(json.longValue()) : json.bigIntegerValue();
    }

    private Map<String, @Nullable Object> map(JsonNode json) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        unfilled.add(() -> json.properties().forEach(member -> members.put(member.getKey(), value(member.getValue()))));
        return Collections.unmodifiableMap(members);
    }

    private List<@Nullable Object> list(JsonNode json) {
        List<@Nullable Object> elements = new ArrayList<>();
        unfilled.add(() -> json.forEach(element -> elements.add(value(element))));
        return Collections.unmodifiableList(elements);
    }
}
