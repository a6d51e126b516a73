package dev.penstock.storage.json;

import dev.penstock.storage.codec.ByteWriter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** Writes one JSON object or array from values that are JSON already, and from text. It copies them once, at the end. One use. */
public final class JsonOutput {

    private static final JsonSlice COMMA = JsonSlice.of(",");
    private static final JsonSlice COLON = JsonSlice.of(":");

    private final List<JsonSlice> parts = new ArrayList<>();
    private final char opening;
    private final char closing;
    private int size = 1;

    private JsonOutput(char opening, char closing) {
        this.opening = opening;
        this.closing = closing;
    }

    public static JsonSlice object(Map<String, JsonSlice> members) {
        JsonOutput object = object();
        members.forEach(object::put);
        return object.finish();
    }

    public static JsonOutput object() {
        return new JsonOutput('{', '}');
    }

    public static JsonSlice array(List<JsonSlice> elements) {
        JsonOutput array = array();
        elements.forEach(array::add);
        return array.finish();
    }

    public static JsonOutput array() {
        return new JsonOutput('[', ']');
    }

    public JsonOutput put(String name, JsonSlice value) {
        add(quoted(name));
        append(COLON);
        append(value);
        return this;
    }

    public JsonOutput put(String name, String text) {
        return put(name, quoted(text));
    }

    public JsonOutput put(String name, long number) {
        return put(name, JsonSlice.of(Long.toString(number)));
    }

    public JsonOutput put(String name, boolean value) {
        return put(name, JsonSlice.of(Boolean.toString(value)));
    }

    public void add(JsonSlice element) {
        if (!parts.isEmpty()) {
            append(COMMA);
        }
        append(element);
    }

    private void append(JsonSlice part) {
        parts.add(part);
        size += part.length();
    }

    public int size() {
        return size;
    }

    /** Ends the object or array. The slice has all of its bytes. */
    public JsonSlice finish() {
        ByteWriter out = new ByteWriter(size + 1).u8(opening);
        for (JsonSlice part : parts) {
            out.raw(part.bytes(), part.from(), part.length());
        }
        return JsonSlice.of(out.u8(closing).toBytes());
    }

    /** Half of a surrogate pair, which a column of the type json can hold, has no UTF-8 form and is escaped. */
    public static JsonSlice quoted(String text) {
        if (text.length() < TextBuilder.PART_LENGTH && isPlainAscii(text)) {
            return JsonSlice.of('"' + text + '"');
        }
        return quoted(text, bytes -> {});
    }

    /** @param grown is told the size while a long text is written, and may throw */
    public static JsonSlice quoted(String text, IntConsumer grown) {
        JsonOutput string = new JsonOutput('"', '"');
        StringBuilder json = new StringBuilder(Math.min(text.length(), TextBuilder.PART_LENGTH));
        for (int i = 0; i < text.length(); ) {
            if (json.length() >= TextBuilder.PART_LENGTH) {
                string.append(JsonSlice.of(json.toString()));
                json.setLength(0);
                grown.accept(string.size);
            }
            int c = text.codePointAt(i);
            i += Character.charCount(c);
            switch (c) {
                case '"', '\\' -> json.append('\\').append((char) c);
                case '\n' -> json.append("\\n");
                case '\r' -> json.append("\\r");
                case '\t' -> json.append("\\t");
                default -> {
                    if (c < ' ' || (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE)) {
                        json.append("\\u").append(HexFormat.of().toHexDigits((char) c));
                    } else {
                        json.appendCodePoint(c);
                    }
                }
            }
        }
        string.append(JsonSlice.of(json.toString()));
        return string.finish();
    }

    /** Nearly every name is plain, and needs no builder. */
    private static boolean isPlainAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < ' ' || c > '~' || c == '"' || c == '\\') {
                return false;
            }
        }
        return true;
    }
}
