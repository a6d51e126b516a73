package dev.penstock.sinks.postgres;

import dev.penstock.sinks.InvalidEventException;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns the JSON of a value back into Postgres' text, for one type of the destination. Pure. */
sealed interface ValueForm {

    /** Returns null for SQL's NULL. */
    default @Nullable String of(RawJson value) {
        return value.isNull() ? null : text(value);
    }

    String text(RawJson value);

    /** Returns a text that is equal for two values of a key that Postgres takes to be equal. */
    default String comparable(String text) {
        return text;
    }

    enum Scalar implements ValueForm {
        PLAIN,
        JSON {
            @Override
            public @Nullable String of(RawJson value) {
                return value.isNull() && !value.isJsonNull() ? null : text(value);
            }

            @Override
            public String text(RawJson value) {
                return value.json();
            }
        },
        NUMBER {
            @Override
            public String comparable(String text) {
                String plain = text.contains(".") && !text.contains("e") ? text.replaceFirst("\\.?0*$", "") : text;
                return plain.equals("-0") ? "0" : plain;
            }
        },
        CITEXT {
            @Override
            public String comparable(String text) {
                return text.toLowerCase(Locale.ROOT);
            }
        },
        HSTORE {
            @Override
            public String text(RawJson value) {
                StringJoiner pairs = new StringJoiner(",");
                value.members().forEach((key, one) -> pairs.add(quoted(key) + "=>" + quotedOr(PLAIN.of(one), "NULL")));
                return value.isObject() ? pairs.toString() : value.text();
            }
        },
        /** The types int2vector and oidvector. */
        VECTOR {
            @Override
            public String text(RawJson value) {
                return value.elements().stream().map(RawJson::text).collect(Collectors.joining(" "));
            }
        };

        @Override
        public String text(RawJson value) {
            return value.text();
        }
    }

    /**
     * @param elementsAreLists whether the JSON of an element can be an array, which then is no further dimension
     */
    record Array(ValueForm element, String delimiter, boolean elementsAreLists) implements ValueForm {
        @Override
        public String text(RawJson value) {
            if (!value.isArray()) {
                return value.text();
            }
            StringJoiner all = new StringJoiner(delimiter, "{", "}");
            for (RawJson one : value.elements()) {
                all.add(one.isArray() && !elementsAreLists ? text(one) : quotedOr(element.of(one), "NULL"));
            }
            return all.toString();
        }
    }

    /** @param attributes in their order */
    record Composite(String type, Map<String, ValueForm> attributes) implements ValueForm {
        @Override
        public String text(RawJson value) {
            if (!value.isObject()) {
                return value.text();
            }
            Map<String, RawJson> members = value.members();
            if (!attributes.keySet().containsAll(members.keySet())) {
                throw new InvalidEventException("a value has an attribute that the type " + type + " lacks");
            }
            StringJoiner all = new StringJoiner(",", "(", ")");
            attributes.forEach((name, form) -> {
                RawJson one = members.get(name);
                all.add(quotedOr(one == null ? null : form.of(one), ""));
            });
            return all.toString();
        }
    }

    private static String quotedOr(@Nullable String text, String ifNull) {
        return text == null ? ifNull : quoted(text);
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
