package dev.penstock.storage.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One JSON value within an array of UTF-8 bytes, which nobody changes. Its members and elements are slices of the same array, so
 * reading an event builds no tree, and numbers keep all their digits. The JSON must be valid; the methods throw {@link
 * MalformedJsonException} where they notice that it is not.
 */
public record JsonSlice(byte[] bytes, int from, int length) {

    public static final JsonSlice NULL = of("null".getBytes(StandardCharsets.US_ASCII));

    /** Stands for a member that does not exist. It has no bytes. */
    public static final JsonSlice ABSENT = of(new byte[0]);

    /** No column and no expression has a longer name. */
    private static final int MAX_NAME_CHARACTERS = 128 << 10;

    /** Takes a range of bytes, which it must not change. */
    public interface Ranges {
        void accept(byte[] bytes, int from, int to);
    }

    public static JsonSlice of(String json) {
        return of(json.getBytes(StandardCharsets.UTF_8));
    }

    public static JsonSlice of(byte[] json) {
        return new JsonSlice(json, 0, json.length);
    }

    public boolean isNull() {
        return length > 0 && bytes[from] == 'n';
    }

    /** Returns true for the null of a json column, which only a space before it tells from SQL's NULL. */
    public boolean isJsonNull() {
        return isNull() && from > 0 && JsonScan.isSpace(bytes[from - 1]);
    }

    /** Returns whether it consists of digits alone. */
    public boolean isDigits() {
        return length > 0 && JsonSyntax.digitsEnd(bytes, from, from + length) == from + length;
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
        return length > 0 && (bytes[from] == '-' || (bytes[from] >= '0' && bytes[from] <= '9'));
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

    /** Visits the members with their names as JSON strings. It is for the value of a column, in which a name may have megabytes. */
    public void forEachPair(BiConsumer<JsonSlice, JsonSlice> visitor) {
        if (isObject()) {
            for (JsonCursor cursor = new JsonCursor(this).enter(); cursor.advance(); ) {
                visitor.accept(cursor.writtenName(), cursor.value());
            }
        }
    }

    /** Returns a member of an object without reading those after it, or {@link #NULL} if there is none. */
    public JsonSlice member(String name) {
        if (!isObject()) {
            return NULL;
        }
        for (JsonCursor cursor = new JsonCursor(this).enter(); cursor.advance(); ) {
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

    /** Visits the elements of an array. Any other value has none. */
    public void forEachElement(Consumer<JsonSlice> visitor) {
        if (isArray()) {
            for (JsonCursor cursor = new JsonCursor(this).enter(); cursor.advance(); ) {
                visitor.accept(cursor.value());
            }
        }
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

    /** Returns the text of a name that is to be looked up. One that is too long to be found is cut. */
    public String name() {
        return beginning(MAX_NAME_CHARACTERS);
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
                throw new MalformedJsonException();
            }
            character = character << 4 | HexFormat.fromHexDigit(bytes[at]);
        }
        return character;
    }

    /** Passes on the content of a string in UTF-8, and of any other value what {@link #writeJson} does, but no {@link ArrayBounds} before it. */
    public void writeText(Ranges out) {
        if (ArrayBounds.of(this).length > 0) {
            out.accept(bytes, from, from + length);
            return;
        }
        if (!isString()) {
            writeJson(out);
            return;
        }
        int end = from + length - 1;
        int at = from + 1;
        while (at < end) {
            int stop = JsonScan.quoteOrBackslash(bytes, at, end + 1);
            out.accept(bytes, at, stop);
            at = stop < end ? writeEscaped(stop, end, out) : end;
        }
    }

    /** Returns the index after the escape, or after both escapes of a surrogate pair. */
    private int writeEscaped(int backslash, int end, Ranges out) {
        int character = escapedAt(backslash, end);
        int next = backslash + (bytes[backslash + 1] == 'u' ? 6 : 2);
        if (character < 0x80) {
            out.accept(new byte[] {(byte) character}, 0, 1);
            return next;
        }
        if (bytes[next] == '\\' && Character.isSurrogatePair((char) character, (char) escapedAt(next, end))) {
            character = Character.toCodePoint((char) character, (char) escapedAt(next, end));
            next += 6;
        }
        byte[] utf8 = Character.toString(character).getBytes(StandardCharsets.UTF_8);
        out.accept(utf8, 0, utf8.length);
        return next;
    }

    /** Passes on the value as its json column has it: with the white space around it, but without the space that marks a null. */
    public void writeJson(Ranges out) {
        JsonSlice padded = padded();
        out.accept(bytes, padded.from + (isJsonNull() ? 1 : 0), padded.from + padded.length);
    }

    /** Returns the slice with the white space around it. The result is only for copying. */
    public JsonSlice padded() {
        int start = from;
        int end = from + length;
        while (start > 0 && JsonScan.isSpace(bytes[start - 1])) {
            start--;
        }
        while (end < bytes.length && JsonScan.isSpace(bytes[end])) {
            end++;
        }
        return new JsonSlice(bytes, start, end - start);
    }

    /** Returns the slice without white space at its ends, as the other methods expect it. */
    public JsonSlice trimmed() {
        int start = from;
        int end = from + length;
        while (start < end && JsonScan.isSpace(bytes[start])) {
            start++;
        }
        while (start < end && JsonScan.isSpace(bytes[end - 1])) {
            end--;
        }
        return new JsonSlice(bytes, start, end - start);
    }

    /** Returns how many objects and arrays are nested. */
    public int depth() {
        int depth = 0;
        int deepest = 0;
        for (int at = from; at < from + length; at = JsonScan.after(bytes, at, from + length)) {
            switch (bytes[at]) {
                case '{', '[' -> deepest = Math.max(deepest, ++depth);
                case '}', ']' -> depth--;
                default -> {}
            }
        }
        return deepest;
    }

    /** Returns whether the JSON, as it is written, has these characters. */
    public boolean contains(String text) {
        byte[] part = text.getBytes(StandardCharsets.UTF_8);
        for (int at = from; at <= from + length - part.length; at++) {
            if (bytes[at] == part[0] && Arrays.equals(bytes, at, at + part.length, part, 0, part.length)) {
                return true;
            }
        }
        return false;
    }

    public boolean isWrittenLike(JsonSlice other) {
        return Arrays.equals(bytes, from, from + length, other.bytes, other.from, other.from + other.length);
    }

    public byte[] copy() {
        return Arrays.copyOfRange(bytes, from, from + length);
    }
}
