package dev.penstock.expressions.transforms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.MergePatch;
import dev.penstock.base.text.DidYouMean;
import dev.penstock.base.text.Excerpt;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.ColumnRules.Kind;
import dev.penstock.expressions.transforms.ColumnRules.Rule;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes a transform as JSON, in requests, in the setting of a group and in a token. Equal transforms are written
 * alike. The reader must accept for ever what was once written, so its limits may only rise. Stateless.
 */
public final class TransformJson {

    /** It is half of what all further settings of a group may take. */
    static final int MAX_BYTES = 65_536;

    static final int MAX_TABLES = 1_000;

    /** Postgres cuts a longer name, so a rule for it would never apply. */
    private static final int MAX_NAME_CHARACTERS = 63;

    /** Two such names, even if all their characters are double quotes. */
    private static final int MAX_TABLE_CHARACTERS = 260;

    private static final String FORMAT = "format";
    private static final String BODY = "body";
    private static final String CONTEXT = "context";
    private static final String ALLOW_UNKNOWN = "allow_unknown";
    private static final List<String> MEMBERS =
            List.of("include", "exclude", "mask", "rename", FORMAT, BODY, ALLOW_UNKNOWN, CONTEXT);

    private TransformJson() {}

    /**
     * Throws {@link IllegalArgumentException} with a message for the user.
     *
     * @param name what the messages call the value
     */
    public static Transform read(JsonNode json, String name) {
        require(json.isObject(), "an object such as {\"exclude\":{\"public.users\":[\"password_hash\"]}}", name);
        int bytes = json.toString().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException("expected at most " + MAX_BYTES + " bytes for '" + name + "', but got "
                    + bytes + "; one pattern, such as tenant_*.users, can stand for many tables");
        }
        json.fieldNames().forEachRemaining(member -> requireKnown(member, name));
        List<Rule> rules = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (json.hasNonNull(kind.word())) {
                rules.addAll(rules(kind, json.path(kind.word()), name + "." + kind.word()));
            }
        }
        ColumnRules columns = new ColumnRules(rules);
        Contradictions.first(columns).ifPresent(found -> {
            throw new IllegalArgumentException("in '" + name + "': " + found);
        });
        JsonNode allows = json.path(ALLOW_UNKNOWN);
        require(allows.isBoolean() || !json.hasNonNull(ALLOW_UNKNOWN), "true or false", name + "." + ALLOW_UNKNOWN);
        ContextRule context = ContextRule.read(json.path(CONTEXT), name + "." + CONTEXT);
        Transform transform = new Transform(columns, shape(json, name), allows.asBoolean(), context);
        return transform.isNone() ? Transform.NONE : transform;
    }

    public static JsonNode write(Transform transform) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        for (Rule rule : transform.columns().rules()) {
            ObjectNode tables = json.withObjectProperty(rule.kind().word());
            if (rule.kind() == Kind.RENAME) {
                rule.columns().forEach(tables.putObject(rule.tables().text())::put);
            } else {
                rule.columns().keySet().forEach(tables.putArray(rule.tables().text())::add);
            }
        }
        if (transform.shape() instanceof MessageShape.Body body) {
            json.put(BODY, body.expression().source());
        } else if (transform.shape() instanceof Format format && !format.isNative()) {
            json.put(FORMAT, format.word());
        }
        if (transform.context().isStated()) {
            json.set(CONTEXT, transform.context().written());
        }
        return transform.allowsUnknown() ? json.put(ALLOW_UNKNOWN, true) : json;
    }

    /** Returns the transform after a {@link MergePatch}. A new format takes the place of a body, and a new body that of a format. */
    public static JsonNode changed(JsonNode present, JsonNode change) {
        JsonNode rest = present.deepCopy();
        if (rest instanceof ObjectNode object && (change.hasNonNull(FORMAT) || change.hasNonNull(BODY))) {
            object.remove(List.of(FORMAT, BODY));
        }
        return MergePatch.applied(rest, change);
    }

    private static void requireKnown(String member, String name) {
        if (!MEMBERS.contains(member)) {
            throw new IllegalArgumentException("unknown member '" + name + "." + Excerpt.of(member) + "'; "
                    + suggestion(member, MEMBERS) + "known here: " + String.join(", ", MEMBERS));
        }
    }

    private static String suggestion(String word, List<String> known) {
        return DidYouMean.nearest(Excerpt.of(word), known, one -> one)
                .map(found -> "did you mean " + found + "? ")
                .orElse("");
    }

    private static List<Rule> rules(Kind kind, JsonNode tables, String name) {
        String example = kind == Kind.RENAME ? "{\"email\":\"mail\"}" : "[\"email\"]";
        String expected = "columns by table, such as {\"public.users\":" + example + "},";
        require(tables.isObject(), expected, name);
        require(tables.size() <= MAX_TABLES, "at most " + MAX_TABLES + " tables or patterns", name);
        SortedMap<String, Rule> rules = new TreeMap<>();
        for (Map.Entry<String, JsonNode> table : tables.properties()) {
            TablePattern pattern = pattern(table.getKey(), name);
            JsonNode given = table.getValue();
            require(kind == Kind.RENAME ? given.isObject() : given.isArray(), expected, name);
            SortedMap<String, String> columns = new TreeMap<>();
            if (kind == Kind.RENAME) {
                given.properties()
                        .forEach(one -> columns.put(column(one.getKey(), name), column(one.getValue(), name)));
            } else {
                given.forEach(one -> columns.put(column(one, name), column(one, name)));
            }
            // An include without columns shows none of them, whereas the other rules then do nothing.
            if (kind == Kind.INCLUDE || !columns.isEmpty()) {
                rules.put(pattern.text(), new Rule(kind, pattern, Collections.unmodifiableMap(columns)));
            }
        }
        return List.copyOf(rules.values());
    }

    private static TablePattern pattern(String text, String name) {
        try {
            if (text.length() <= MAX_TABLE_CHARACTERS) {
                return TablePattern.parse(text);
            }
        } catch (IllegalArgumentException e) {
            // The message is the same as for a text that is too long.
        }
        throw new IllegalArgumentException("expected " + TableName.RULE + "; or a pattern, such as tenant_*.users or"
                + " *.*; in '" + name + "', but got '" + Excerpt.of(text) + "'");
    }

    private static String column(JsonNode value, String name) {
        require(value.isTextual(), "names of columns as strings", name);
        return column(value.textValue(), name);
    }

    private static String column(String text, String name) {
        boolean isText =
                text.indexOf(0) < 0 && StandardCharsets.UTF_8.newEncoder().canEncode(text);
        if (!isText || text.isEmpty() || text.codePointCount(0, text.length()) > MAX_NAME_CHARACTERS) {
            throw new IllegalArgumentException("expected 1 to " + MAX_NAME_CHARACTERS
                    + " characters as the name of a column in '" + name + "', but got '" + Excerpt.of(text) + "'");
        }
        return text;
    }

    private static MessageShape shape(JsonNode json, String name) {
        Format format = json.hasNonNull(FORMAT) ? format(json.path(FORMAT), name + "." + FORMAT) : Format.NATIVE;
        if (!json.hasNonNull(BODY)) {
            return format;
        }
        require(format.isNative(), "either 'format' or 'body', because each makes the whole message,", name);
        require(json.path(BODY).isTextual(), "an expression as a string", name + "." + BODY);
        try {
            return MessageShape.ofBody(json.path(BODY).textValue());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("in '" + name + "." + BODY + "': " + e.getMessage(), e);
        }
    }

    private static Format format(JsonNode word, String name) {
        return Format.named(word.asText())
                .orElseThrow(() -> new IllegalArgumentException("unknown format '" + Excerpt.of(word.asText())
                        + "' in '" + name + "'; " + suggestion(word.asText(), Format.words()) + "known here: "
                        + String.join(", ", Format.words())));
    }

    private static void require(boolean valid, String expected, String name) {
        if (!valid) {
            throw new IllegalArgumentException("expected " + expected + " for '" + name + "'");
        }
    }
}
