package dev.penstock.broker.plan.filter;

import dev.penstock.storage.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Writes one JSON object or array from values that are JSON already, and from text. One use. */
public final class JsonOutput {

    private final ByteWriter out = new ByteWriter(256);
    private final char closing;

    private JsonOutput(char opening, char closing) {
        this.closing = closing;
        out.u8(opening);
    }

    public static JsonOutput object() {
        return new JsonOutput('{', '}');
    }

    static JsonOutput array() {
        return new JsonOutput('[', ']');
    }

    public JsonOutput put(String name, JsonSlice value) {
        add(quoted(name));
        out.u8(':').raw(value.bytes(), value.from(), value.length());
        return this;
    }

    public JsonOutput put(String name, String text) {
        return put(name, quoted(text));
    }

    public JsonOutput put(String name, long number) {
        return put(name, unquoted(Long.toString(number)));
    }

    public JsonOutput put(String name, boolean value) {
        return put(name, unquoted(Boolean.toString(value)));
    }

    void add(JsonSlice element) {
        if (out.size() > 1) {
            out.u8(',');
        }
        out.raw(element.bytes(), element.from(), element.length());
    }

    int size() {
        return out.size();
    }

    /** Ends the object or array. The slice has all of its bytes. */
    public JsonSlice finish() {
        return JsonSlice.of(out.u8(closing).take());
    }

    static JsonSlice unquoted(String json) {
        return JsonSlice.of(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Half of a surrogate pair, which a column of the type json can hold, has no UTF-8 form and is escaped. */
    public static JsonSlice quoted(String text) {
        StringBuilder json = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); ) {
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
        return unquoted(json.append('"').toString());
    }
}
