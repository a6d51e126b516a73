package dev.penstock.broker.expressions;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * One JSON value within an array of UTF-8 bytes, which nobody changes. Its members and elements are slices of the same array, so
 * reading an event builds no tree, and numbers keep all their digits. The JSON must be valid; the methods throw {@link
 * ExpressionFailed} where they notice that it is not.
 */
public record JsonSlice(byte[] bytes, int from, int length) {

    public static final JsonSlice NULL = of("null".getBytes(StandardCharsets.US_ASCII));

    public static JsonSlice of(byte[] json) {
        return new JsonSlice(json, 0, json.length);
    }

    public boolean isNull() {
        return bytes[from] == 'n';
    }

    public boolean isObject() {
        return length > 0 && bytes[from] == '{';
    }

    public boolean isArray() {
        return length > 0 && bytes[from] == '[';
    }

    public boolean isString() {
        return length > 0 && bytes[from] == '"';
    }

    public boolean isNumber() {
        return bytes[from] == '-' || (bytes[from] >= '0' && bytes[from] <= '9');
    }

    /** Returns the members in their order. It is for events and rows: the value of a column may have millions. */
    public Map<String, JsonSlice> members() {
        Map<String, JsonSlice> members = new LinkedHashMap<>();
        forEachMember(members::put);
        return members;
    }

    /** Visits the members of an object in their order. Any other value has none. */
    public void forEachMember(BiConsumer<String, JsonSlice> visitor) {
        if (isObject()) {
            for (JsonCursor cursor = new JsonCursor(this).enter(); cursor.advance(); ) {
                visitor.accept(cursor.name(), cursor.value());
            }
        }
    }

    /** Returns a member of an object without reading those after it, or {@link #NULL} if there is none. */
    public JsonSlice member(String name) {
        for (JsonCursor cursor = new JsonCursor(this).enter(); isObject() && cursor.advance(); ) {
            boolean isWanted = cursor.name().equals(name);
            JsonSlice value = cursor.value();
            if (isWanted) {
                return value;
            }
        }
        return NULL;
    }

    /** Finds the elements of an array as they are asked for. Any other value has none. */
    public Stream<JsonSlice> elements() {
        if (!isArray()) {
            return Stream.empty();
        }
        JsonCursor cursor = new JsonCursor(this).enter();
        return Stream.iterate(cursor, JsonCursor::advance, same -> same).map(JsonCursor::value);
    }

    /** Returns the strings of an array. */
    public List<String> texts() {
        return elements().map(JsonSlice::text).toList();
    }

    /** Returns the content of a string, or else the value as it is written. */
    public String text() {
        return beginning(Integer.MAX_VALUE);
    }

    /** Returns the {@link #text}, of which it may leave out what follows after this many characters. */
    public String beginning(int characters) {
        return isString()
                ? decoded(from + 1, from + length - 1, true, characters)
                : decoded(from, from + length, false, characters);
    }

    public String written() {
        return decoded(from, from + length, false, Integer.MAX_VALUE);
    }

    private String decoded(int start, int end, boolean unescapes, int characters) {
        if (endOfPart(start, end, unescapes) == end) {
            return new String(bytes, start, end - start, StandardCharsets.UTF_8);
        }
        TextBuilder text = new TextBuilder();
        int at = start;
        while (at < end && text.length() <= characters) {
            int stop = endOfPart(at, end, unescapes);
            if (stop > at) {
                text.append(new String(bytes, at, stop - at, StandardCharsets.UTF_8));
                at = stop;
            } else {
                text.append(escapedAt(at, end));
                at += bytes[at + 1] == 'u' ? 6 : 2;
            }
        }
        return text.build();
    }

    /** A part ends before an escape, and never within a character. */
    private int endOfPart(int start, int end, boolean unescapes) {
        int at = start;
        while (at < end
                && !(unescapes && bytes[at] == '\\')
                && (at - start < TextBuilder.PART_LENGTH || (bytes[at] & 0xc0) == 0x80)) {
            at++;
        }
        return at;
    }

    private int escapedAt(int backslash, int end) {
        int simple = "\"\\/bfnrt".indexOf(bytes[backslash + 1]);
        if (simple >= 0) {
            return "\"\\/\b\f\n\r\t".charAt(simple);
        }
        int character = 0;
        for (int at = backslash + 2; at < backslash + 6; at++) {
            if (at >= end || !HexFormat.isHexDigit(bytes[at])) {
                throw JsonScan.unreadable();
            }
            character = character << 4 | HexFormat.fromHexDigit(bytes[at]);
        }
        return character;
    }

    public boolean isWrittenLike(JsonSlice other) {
        return Arrays.equals(bytes, from, from + length, other.bytes, other.from, other.from + other.length);
    }

    public byte[] copy() {
        return Arrays.copyOfRange(bytes, from, from + length);
    }
}
