package dev.penstock.broker.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.DurationText;
import dev.penstock.broker.Excerpt;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The values that a setting can have, and their form in JSON, in OpenAPI and on the command line.
 *
 * @param reader takes a value and the name of its setting, and throws {@link IllegalArgumentException} with a message
 *     for the user. It also reads stored values, so it must accept for ever what the writer has once written
 * @param requestSchema members of a JSON Schema, in the flow style of YAML and without braces
 * @param label name of the value in the help of the command line, such as {@code DURATION}
 */
public record ValueType<T>(
        BiFunction<JsonNode, String, T> reader,
        Function<T, JsonNode> writer,
        String requestSchema,
        String responseSchema,
        Argument argument,
        String label) {

    /** How the command line reads a value. The label of a {@code WORD} lists the words with bars between them. */
    public enum Argument {
        TEXT,
        WORD,
        INTEGER,
        DURATION,
        JSON
    }

    public static ValueType<Boolean> flag() {
        return new ValueType<>(
                (value, name) -> {
                    require(value.isBoolean(), "true or false", name);
                    return value.booleanValue();
                },
                BooleanNode::valueOf,
                "type: boolean",
                "type: boolean",
                Argument.JSON,
                "true|false");
    }

    public static ValueType<Integer> integer(int min, int max) {
        String schema = "type: integer, minimum: " + min + ", maximum: " + max;
        return new ValueType<>(
                (value, name) -> {
                    boolean whole = value.isIntegralNumber() && value.canConvertToInt();
                    require(
                            whole && value.intValue() >= min && value.intValue() <= max,
                            "a whole number from " + min + " to " + max,
                            name);
                    return value.intValue();
                },
                IntNode::valueOf,
                schema,
                schema,
                Argument.INTEGER,
                "N");
    }

    /** A duration in milliseconds. */
    public static ValueType<Long> duration(long maxMillis) {
        return new ValueType<>(
                (value, name) -> {
                    require(
                            value.isTextual() || value.isNumber(),
                            "a duration such as \"30s\", or a number of seconds",
                            name);
                    long millis = millis(value.asText(), name);
                    require(millis <= maxMillis, "a duration of at most " + DurationText.ofMillis(maxMillis), name);
                    return millis;
                },
                millis -> TextNode.valueOf(DurationText.ofMillis(millis)),
                "$ref: '#/components/schemas/DurationInput'",
                "$ref: '#/components/schemas/Duration'",
                Argument.DURATION,
                "DURATION");
    }

    public static ValueType<String> words(String... words) {
        List<String> known = List.of(words);
        String schema = "enum: [" + String.join(", ", known) + "]";
        return new ValueType<>(
                (value, name) -> {
                    require(value.isTextual(), "a string", name);
                    require(known.contains(value.textValue()), "\"" + String.join("\" or \"", known) + "\"", name);
                    return value.textValue();
                },
                TextNode::valueOf,
                schema,
                schema,
                Argument.WORD,
                String.join("|", known));
    }

    /** @param check takes the text and the name of its setting, and throws like a {@link #reader} */
    public static ValueType<String> text(String label, BiConsumer<String, String> check) {
        return new ValueType<>(
                (value, name) -> {
                    require(value.isTextual(), "a string", name);
                    check.accept(value.textValue(), name);
                    return value.textValue();
                },
                TextNode::valueOf,
                "type: string",
                "type: string",
                Argument.TEXT,
                label);
    }

    /** A nested value, which the command line takes as JSON. */
    public static <T> ValueType<T> json(
            String schema, BiFunction<JsonNode, String, T> reader, Function<T, JsonNode> writer) {
        return new ValueType<>(reader, writer, schema, schema, Argument.JSON, "JSON");
    }

    public ValueType<T> withSchemas(String ofRequests, String ofResponses) {
        return new ValueType<>(reader, writer, ofRequests, ofResponses, argument, label);
    }

    /** Throws the usual message of a reader unless the value is valid. */
    public static void require(boolean valid, String expected, String name) {
        if (!valid) {
            throw new IllegalArgumentException("expected " + expected + " for '" + name + "'");
        }
    }

    private static long millis(String text, String name) {
        try {
            long millis = DurationText.parse(text).toMillis();
            if (millis >= 0) {
                return millis;
            }
        } catch (IllegalArgumentException | ArithmeticException e) {
            // The message is the same as for a negative duration.
        }
        throw new IllegalArgumentException(
                "expected a duration such as 30s, 5m or PT1H for '" + name + "', but got '" + Excerpt.of(text) + "'");
    }
}
