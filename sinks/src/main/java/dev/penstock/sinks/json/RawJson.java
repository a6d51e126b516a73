package dev.penstock.sinks.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One JSON value, with the white space around it. The value of a json column keeps its bytes, and only a space before it tells
 * its JSON null from SQL's NULL. This class does not validate, but only looks for the ends of values, without recursion.
 */
public final class RawJson implements Json {

    /** Stands for a member that does not exist. */
    public static final RawJson ABSENT = of("");

    /** No column and no expression has a longer name. */
    private static final int MAX_NAME_BYTES = 128 << 10;

    /** Takes a range of bytes, which it must not change. */
    public interface Ranges {
        void accept(byte[] bytes, int from, int to);
    }

    private final byte[] bytes;
    private final int from;
    private final int to;

    public RawJson(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    public RawJson(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.from = from;
        this.to = to;
    }

    public static RawJson of(String json) {
        return new RawJson(json.getBytes(UTF_8));
    }

    /** Returns the JSON string with this content. */
    public static RawJson string(String text) {
        return of('"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"');
    }

    public int length() {
        return to - from;
    }

    private int start() {
        int at = from;
        while (at < to && bytes[at] <= ' ' && bytes[at] > 0) {
            at++;
        }
        return at;
    }

    private boolean startsWith(char c) {
        int at = start();
        return at < to && bytes[at] == c;
    }

    /** Returns whether the JSON, as it is written, has these characters of ASCII. */
    public boolean contains(String ascii) {
        byte[] part = ascii.getBytes(UTF_8);
        for (int at = from; at <= to - part.length; at++) {
            if (bytes[at] == part[0] && Arrays.equals(bytes, at, at + part.length, part, 0, part.length)) {
                return true;
            }
        }
        return false;
    }

    public boolean isNull() {
        return startsWith('n');
    }

    /** Returns true for the null of a json column, as opposed to SQL's. */
    public boolean isJsonNull() {
        return isNull() && start() > from;
    }

    @Override
    public boolean isObject() {
        return startsWith('{');
    }

    public boolean isArray() {
        return startsWith('[');
    }

    /** Returns whether it consists of digits alone. */
    public boolean isDigits() {
        int at = from;
        while (at < to && bytes[at] >= '0' && bytes[at] <= '9') {
            at++;
        }
        return at == to && to > from;
    }

    /** Returns how many objects and arrays are nested, or {@link Integer#MAX_VALUE} if one of them does not end. */
    public int depth() {
        int depth = 0;
        int deepest = 0;
        for (int at = from; at < to; at = after(bytes, at, to)) {
            depth += nesting(bytes[at]);
            deepest = Math.max(deepest, depth);
        }
        return depth == 0 ? deepest : Integer.MAX_VALUE;
    }

    @Override
    public void writeTo(Output out) {
        out.write(bytes, from, to);
    }

    /** Passes on the JSON as the source has it, so without the space that marks a JSON null. */
    public void writeJson(Ranges out) {
        out.accept(bytes, isJsonNull() ? from + 1 : from, to);
    }

    /** Passes on the content of a string in UTF-8, and the JSON of any other value. */
    public void writeText(Ranges out) {
        if (!startsWith('"')) {
            writeJson(out);
            return;
        }
        int at = start() + 1;
        while (at < to && bytes[at] != '"') {
            int end = endOfPlain(at);
            out.accept(bytes, at, end);
            at = end < to && bytes[end] == '\\' ? unescape(end, out) : end;
        }
    }

    private int endOfPlain(int first) {
        int at = first;
        while (at < to && bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
        return at;
    }

    /** Returns the index after the escape, or after both escapes of a surrogate pair. */
    private int unescape(int backslash, Ranges out) {
        if (bytes[backslash + 1] != 'u') {
            int letter = "bfnrt".indexOf(bytes[backslash + 1]);
            out.accept(new byte[] {letter < 0 ? bytes[backslash + 1] : (byte) "\b\f\n\r\t".charAt(letter)}, 0, 1);
            return backslash + 2;
        }
        char first = codeUnit(backslash);
        int next = backslash + 6;
        boolean isPair =
                bytes[next] == '\\' && bytes[next + 1] == 'u' && Character.isSurrogatePair(first, codeUnit(next));
        byte[] utf8 = Character.toString(isPair ? Character.toCodePoint(first, codeUnit(next)) : first)
                .getBytes(UTF_8);
        out.accept(utf8, 0, utf8.length);
        return isPair ? next + 6 : next;
    }

    private char codeUnit(int backslash) {
        return (char) HexFormat.fromHexDigits(new String(bytes, backslash + 2, 4, UTF_8));
    }

    /** Returns the content of a string that is a name. One that is too long to be looked for is not copied, and is a zero. */
    public String name() {
        if (length() > MAX_NAME_BYTES) {
            return "\0";
        }
        int first = start() + 1;
        int end = endOfPlain(first);
        return end < to && bytes[end] == '"'
                ? new String(bytes, first, end - first, UTF_8)
                : new String(Output.bytesOf(out -> writeText(out::write)), UTF_8);
    }

    /** Returns the contents of an array of names, and none for any other value. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        forEachElement(element -> names.add(element.name()));
        return names;
    }

    /** Returns all members in their order. It is for an event, a row or a key, because a column's value can have millions. */
    public Map<String, RawJson> members() {
        Map<String, RawJson> members = new LinkedHashMap<>();
        forEachPair((name, value) -> members.put(name.name(), value));
        return members;
    }

    @Override
    public Json with(Map<String, ? extends Json> members) {
        return new EditedObject(this, new LinkedHashMap<>(members));
    }

    @Override
    public void forEachMember(BiConsumer<String, Json> visitor) {
        forEachPair((name, value) -> visitor.accept(name.name(), value));
    }

    /** Visits the name and the value of each member. */
    public void forEachPair(BiConsumer<RawJson, RawJson> visitor) {
        int at = isObject() ? start() : to;
        while (at < to && bytes[at] != '}') {
            RawJson name = partAfter(at);
            if (name.to == to || bytes[name.to] != ':') {
                return;
            }
            RawJson value = partAfter(name.to);
            visitor.accept(name, value);
            at = value.to;
        }
    }

    /** Visits the elements of an array, and none for any other value. */
    public void forEachElement(Consumer<RawJson> visitor) {
        int at = isArray() ? start() : to;
        while (at < to && bytes[at] != ']') {
            RawJson element = partAfter(at);
            if (element.start() < element.to) {
                visitor.accept(element);
            }
            at = element.to;
        }
    }

    private RawJson partAfter(int separator) {
        return new RawJson(bytes, separator + 1, endOfPart(bytes, separator + 1, to));
    }

    /** Returns the index of the comma, colon or bracket after the name or value that begins here. */
    static int endOfPart(byte[] bytes, int from, int to) {
        int depth = 0;
        for (int at = from; at < to; at = after(bytes, at, to)) {
            byte b = bytes[at];
            depth += nesting(b);
            if (depth < 0 || (depth == 0 && (b == ',' || b == ':'))) {
                return at;
            }
        }
        return to;
    }

    /** Returns the index after the string that begins here, or else the next index. */
    static int after(byte[] bytes, int index, int to) {
        int at = index + 1;
        if (bytes[index] != '"') {
            return at;
        }
        while (at < to && bytes[at] != '"') {
            at += bytes[at] == '\\' ? 2 : 1;
        }
        return Math.min(to, at + 1);
    }

    private static int nesting(byte b) {
        return switch (b) {
            case '{', '[' -> 1;
            case '}', ']' -> -1;
            default -> 0;
        };
    }
}
