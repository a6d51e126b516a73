package dev.penstock.storage.json;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * A JSON value with some members replaced or added. It refers to the bytes that it was read from, and copies nothing until it is
 * written. All other members keep their bytes. A value that is no object has no members. It is immutable.
 */
public final class JsonDocument {

    /** Stands for a member that does not exist. */
    public static final JsonDocument ABSENT = of(JsonSlice.ABSENT);

    public static final JsonDocument NULL = of(JsonSlice.NULL);
    public static final JsonDocument EMPTY = of("{}");

    private final JsonSlice base;
    private final Map<String, JsonDocument> edits;

    private JsonDocument(JsonSlice base, Map<String, JsonDocument> edits) {
        this.base = base;
        this.edits = edits;
    }

    public static JsonDocument of(JsonSlice value) {
        return new JsonDocument(value, Map.of());
    }

    public static JsonDocument of(byte[] json) {
        return of(JsonSlice.of(json).trimmed());
    }

    public static JsonDocument of(String json) {
        return of(JsonSlice.of(json).trimmed());
    }

    public static JsonDocument object(Map<String, JsonSlice> members) {
        Map<String, JsonDocument> edits = new LinkedHashMap<>();
        members.forEach((name, value) -> edits.put(name, of(value)));
        return new JsonDocument(EMPTY.base, edits);
    }

    /** Returns the JSON string with this content. */
    public static JsonDocument string(String text) {
        return of(JsonOutput.quoted(text));
    }

    public boolean isObject() {
        return base.isObject() || !edits.isEmpty();
    }

    /** Returns an object in which these members replace those with their names, or else come last. */
    public JsonDocument with(Map<String, JsonDocument> members) {
        Map<String, JsonDocument> all = new LinkedHashMap<>(edits);
        all.putAll(members);
        return new JsonDocument(base, all);
    }

    public JsonDocument with(String name, JsonDocument value) {
        return with(Map.of(name, value));
    }

    /** Returns those of these members that exist. Of two with the same name the last one counts. */
    public Map<String, JsonDocument> members(Set<String> names) {
        Map<String, JsonDocument> found = new HashMap<>();
        forEachMember((name, value) -> {
            if (names.contains(name)) {
                found.put(name, value);
            }
        });
        return found;
    }

    /** Returns {@link #ABSENT} if there is no such member. */
    public JsonDocument member(String name) {
        return members(Set.of(name)).getOrDefault(name, ABSENT);
    }

    /** Visits the members in their order. */
    public void forEachMember(BiConsumer<String, JsonDocument> visitor) {
        forEachPair((name, value) -> visitor.accept(name.name(), value));
    }

    /** An edit is visited once, even if a json column repeats its name. */
    private void forEachPair(BiConsumer<JsonSlice, JsonDocument> visitor) {
        Map<String, JsonDocument> left = new LinkedHashMap<>(edits);
        base.forEachPair((name, value) -> {
            JsonDocument shown =
                    !edits.isEmpty() && edits.containsKey(name.name()) ? left.remove(name.name()) : of(value);
            if (shown != null) {
                visitor.accept(name, shown);
            }
        });
        left.forEach((name, value) -> visitor.accept(JsonOutput.quoted(name), value));
    }

    /** Returns the value for reading. Only one with edits is copied. */
    public JsonSlice slice() {
        return edits.isEmpty() ? base : JsonSlice.of(bytes());
    }

    public byte[] bytes() {
        return SizedOutput.bytesOf(this::writeTo);
    }

    public void writeTo(SizedOutput out) {
        if (edits.isEmpty()) {
            out.write(base.padded());
            return;
        }
        out.write('{');
        long first = out.position();
        forEachPair((name, value) -> {
            if (out.position() > first) {
                out.write(',');
            }
            out.write(name.padded());
            out.write(':');
            value.writeTo(out);
        });
        out.write('}');
    }
}
