package dev.penstock.broker.http.bind;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.text.TimeText;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;

/**
 * Reads and describes the values that need no codec: strings, words, numbers, flags, {@link Duration}, {@link Instant}, {@link
 * Lsn}, and JSON of any form as a {@link JsonNode} or, in responses, a {@link JsonSlice}. Stateless.
 */
public final class Scalars {

    private Scalars() {}

    public static HttpFailure expected(String what, String name) {
        return HttpFailure.invalid("expected " + what + " for '" + name + "'");
    }

    public static void require(boolean isValid, String what, String name) {
        if (!isValid) {
            throw expected(what, name);
        }
    }

    public static String text(JsonNode json, String name) {
        require(json.isTextual(), "a string", name);
        return json.textValue();
    }

    static Object read(ValueForm form, JsonNode json, String name) {
        Class<?> type = form.type();
        if (!form.words().isEmpty()) {
            int index = form.words().indexOf(text(json, name));
            require(index >= 0, "\"" + String.join("\" or \"", form.words()) + "\"", name);
            return type.isEnum() ? type.getEnumConstants()[index] : json.textValue();
        } else if (type == String.class) {
            require(form.admits(text(json, name).length()), "a string of " + form.lengthInWords() + "characters", name);
            return json.textValue();
        } else if (form.isWholeNumber()) {
            boolean isValid = json.isIntegralNumber() && json.canConvertToLong() && form.admits(json.longValue());
            require(isValid, "a whole number from " + form.min() + " to " + form.max(), name);
            return form.isInt() ? (Object) json.intValue() : (Object) json.longValue();
        } else if (form.isFlag()) {
            require(json.isBoolean(), "true or false", name);
            return json.booleanValue();
        } else if (type == Duration.class) {
            return duration(form, json, name);
        } else if (type == Instant.class) {
            return parsed(
                    json,
                    name,
                    "a time with its zone, such as 2026-11-21T10:00:00Z,",
                    text -> TimeText.withZone(text).orElseThrow(IllegalArgumentException::new));
        } else if (type == Lsn.class) {
            return parsed(json, name, "an LSN such as 0/16B3748", Lsn::parse);
        } else if (type == JsonNode.class || type == ObjectNode.class) {
            require(type.isInstance(json), "an object", name);
            return json;
        }
        throw new IllegalStateException("expected a codec for " + type);
    }

    private static Duration duration(ValueForm form, JsonNode json, String name) {
        require(json.isTextual() || json.isNumber(), "a duration such as \"30s\", or a number of seconds", name);
        long millis = Durations.parseMillis(json.asText(), "'" + name + "'");
        require(millis <= form.max(), "a duration of at most " + Durations.format(form.max()), name);
        require(millis >= form.min(), "a duration of at least " + Durations.format(form.min()), name);
        return Duration.ofMillis(millis);
    }

    private static Object parsed(JsonNode json, String name, String what, Function<String, Object> parser) {
        try {
            return parser.apply(text(json, name));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw HttpFailure.invalid(
                    "expected " + what + " for '" + name + "', but got '" + HttpFailure.shown(json.asText()) + "'");
        }
    }

    static ObjectNode schema(ValueForm form, Schemas schemas) {
        Class<?> type = form.type();
        if (!form.words().isEmpty()) {
            return Schemas.words(form.words());
        } else if (type == String.class || type == Failure.class) {
            return Schemas.limited(Schemas.type("string"), form, "minLength", "maxLength");
        } else if (form.isWholeNumber()) {
            return Schemas.limited(
                    Schemas.type("integer").put("format", form.isInt() ? "int32" : "int64"),
                    form,
                    "minimum",
                    "maximum");
        } else if (type == double.class || Number.class.isAssignableFrom(type)) {
            return Schemas.type("number");
        } else if (form.isFlag()) {
            return Schemas.type("boolean");
        } else if (type == Duration.class) {
            return schemas.isRequest()
                    ? schemas.textOr(
                            "number",
                            "DurationInput",
                            "A duration such as `30s`, `5m` or `PT1H`, or a number of seconds.")
                    : Schemas.type("string").put("pattern", "^[0-9]+m?s$");
        } else if (type == Instant.class) {
            return Schemas.type("string").put("format", "date-time");
        } else if (type == Lsn.class) {
            return Schemas.type("string").put("pattern", "^[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}$");
        } else if (type == ObjectNode.class) {
            return Schemas.type("object").put("additionalProperties", true);
        } else if (type == JsonNode.class || type == JsonSlice.class) {
            return JsonNodeFactory.instance.objectNode();
        }
        throw new IllegalStateException("expected a codec for " + type);
    }
}
