package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps a part of an event to the user's record. Jackson's own mapping is not used, because it makes null or 0 of what is
 * absent, rounds numbers, and puts values into its errors. Immutable.
 */
record RowMapping(Event event, Part part) {

    enum Part {
        ROW,
        CHANGES,
        KEY,
        BODY
    }

    <T extends Record> T map(JsonNode columns, Class<T> type) {
        if (columns.isMissingNode()) {
            throw failure("the message is no native event; if the group has a format or a body, use body(Class)");
        }
        if (!columns.isObject()) {
            throw failure("the event has no such columns");
        }
        return type.cast(record(columns, type, ""));
    }

    private Object record(JsonNode object, Class<?> type, String prefix) {
        RecordType known = RecordType.of(type);
        List<@Nullable Object> values = new ArrayList<>();
        for (RecordType.Component component : known.components()) {
            Optional<String> name =
                    component.columns().stream().filter(object::has).findFirst();
            if (name.isPresent()) {
                values.add(value(object.path(name.get()), component.type(), prefix + name.get()));
            } else if (raw(component.type()) == Column.class) {
                values.add(new Column<>(false, null));
            } else {
                throw failure(type.getSimpleName() + " needs '" + prefix
                        + String.join("' or '" + prefix, component.columns())
                        + "', but " + (prefix.isEmpty() ? whyAbsent(object, component.columns()) : "the value lacks it")
                        + "; a component that may be absent needs the type Column<T>");
            }
        }
        return known.create(values);
    }

    private String whyAbsent(JsonNode columns, List<String> names) {
        if (part == Part.ROW && names.stream().anyMatch(event.omitted()::containsKey)) {
            return "its value is too large for an event";
        }
        if (part == Part.CHANGES) {
            return "only changed columns have an old value, and those outside the key only with REPLICA IDENTITY FULL";
        }
        for (JsonNode unchanged : event.json().path("unchanged")) {
            if (names.contains(unchanged.asText())) {
                return "Postgres does not send a large value that an update has left unchanged";
            }
        }
        List<String> present = new ArrayList<>();
        columns.fieldNames().forEachRemaining(present::add);
        return part == Part.ROW && event.action().equals("delete")
                ? "a delete has only the columns of the replica identity, " + present
                : "the columns are " + present;
    }

    private @Nullable Object value(JsonNode json, Type type, String path) {
        Class<?> raw = raw(type);
        if (raw == Column.class) {
            return new Column<>(true, value(json, argument(type, 0), path));
        }
        if (raw == Optional.class) {
            return json.isNull() ? Optional.empty() : Optional.ofNullable(value(json, argument(type, 0), path));
        }
        if (raw == JsonNode.class) {
            return json;
        }
        if (Jackson3.isTree(raw)) {
            return Jackson3.tree(json, raw);
        }
        if (type == Object.class || isUnbounded(type)) {
            return PlainValues.of(json);
        }
        if (json.isNull()) {
            if (raw.isPrimitive()) {
                throw failure(
                        "'" + path + "' is NULL, which the type " + raw + " cannot hold; use its wrapper or Optional");
            }
            return null;
        }
        Scalars.Conversion scalar = Scalars.to(raw).orElse(null);
        if (scalar == null) {
            return composite(json, type, path);
        }
        try {
            return scalar.read().apply(json);
        } catch (IllegalArgumentException | ArithmeticException | DateTimeException quotesTheValue) {
            throw failure("'" + path + "' does not fit " + raw.getSimpleName() + ", which takes " + scalar.expected());
        }
    }

    private Object composite(JsonNode json, Type type, String path) {
        Class<?> raw = raw(type);
        if (raw == List.class) {
            return list(json, argument(type, 0), path);
        }
        if (raw.isArray()) {
            List<@Nullable Object> elements = list(json, raw.getComponentType(), path);
            Object array = Array.newInstance(raw.getComponentType(), elements.size());
            for (int i = 0; i < elements.size(); i++) {
                Array.set(array, i, elements.get(i));
            }
            return array;
        }
        if (!raw.isRecord() && !(raw == Map.class && raw(argument(type, 0)) == String.class)) {
            throw failure("'" + path + "' cannot become " + type.getTypeName()
                    + "; use a record, String, Map<String, Object> or Object");
        }
        if (!json.isObject()) {
            throw failure("'" + path + "' does not fit " + raw.getSimpleName() + ", which takes an object");
        }
        if (raw.isRecord()) {
            return record(json, raw, path + ".");
        }
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        json.fieldNames()
                .forEachRemaining(name -> members.put(name, value(json.path(name), argument(type, 1), path + ".*")));
        return Collections.unmodifiableMap(members);
    }

    private List<@Nullable Object> list(JsonNode json, Type element, String path) {
        if (!json.isArray()) {
            throw failure("'" + path + "' is no array");
        }
        List<@Nullable Object> elements = new ArrayList<>();
        json.forEach(one -> elements.add(value(one, element, path + "[" + elements.size() + "]")));
        return Collections.unmodifiableList(elements);
    }

    private static boolean isUnbounded(Type type) {
        return type instanceof WildcardType wildcard && wildcard.getUpperBounds()[0] == Object.class;
    }

    private static Class<?> raw(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> known ? known : Object.class;
    }

    private static Type argument(Type type, int index) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }

    private RowMappingException failure(String reason) {
        String table = event.table().isEmpty() ? "" : " of " + event.schema() + "." + event.table();
        String subject = event.isNative() ? event.action() + table + " at offset " + event.offset() : "message";
        return new RowMappingException(
                "cannot map the " + part.name().toLowerCase(Locale.ROOT) + " of the " + subject + ": " + reason);
    }
}
