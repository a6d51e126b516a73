package dev.penstock.sinks.postgres;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.penstock.sinks.InvalidEventException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One value in the JSON of an event, with the white space around it. A parser would not do, because the value of a json
 * column must keep its bytes, and because only a space before it tells its JSON null from SQL's NULL. The JSON is known to
 * be valid, so this class only looks for the ends of values.
 */
final class RawJson {

    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final byte[] bytes;
    private final int from;
    private final int to;

    RawJson(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    private RawJson(byte[] bytes, int from, int to) {
        this.bytes = bytes;
        this.from = from;
        this.to = to;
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

    boolean contains(char c) {
        for (int at = from; at < to; at++) {
            if (bytes[at] == c) {
                return true;
            }
        }
        return false;
    }

    boolean isNull() {
        return startsWith('n');
    }

    /** Returns true for the null of a json column, as opposed to SQL's. */
    boolean isJsonNull() {
        return isNull() && start() > from;
    }

    boolean isObject() {
        return startsWith('{');
    }

    boolean isArray() {
        return startsWith('[');
    }

    /** Returns the JSON as the source has it, so without the space that marks a JSON null. */
    String json() {
        int first = isJsonNull() ? from + 1 : from;
        return new String(bytes, first, to - first, StandardCharsets.UTF_8);
    }

    /** Returns the content of a string, and the JSON of any other value. */
    String text() {
        if (!startsWith('"')) {
            return json();
        }
        int first = start() + 1;
        int at = first;
        while (bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
        return bytes[at] == '"' ? new String(bytes, first, at - first, StandardCharsets.UTF_8) : unescaped();
    }

    private String unescaped() {
        try (JsonParser parser = JSON.createParser(bytes, from, to - from)) {
            parser.nextToken();
            return parser.getText();
        } catch (IOException e) {
            throw new InvalidEventException("the event has a string that is not valid JSON");
        }
    }

    /** Returns the members of an object in their order, and none for any other value. */
    Map<String, RawJson> members() {
        Map<String, RawJson> members = new LinkedHashMap<>();
        List<RawJson> parts = isObject() ? parts() : List.of();
        for (int i = 0; i + 1 < parts.size(); i += 2) {
            members.put(parts.get(i).text(), parts.get(i + 1));
        }
        return members;
    }

    /** Returns the elements of an array, and none for any other value. */
    List<RawJson> elements() {
        return isArray() ? parts() : List.of();
    }

    /** Splits the content of an object or array at its own commas and colons. */
    private List<RawJson> parts() {
        List<RawJson> parts = new ArrayList<>();
        int begin = start() + 1;
        int depth = 1;
        int at = begin;
        while (depth > 0) {
            byte b = bytes[at];
            if (b == '"') {
                at = closingQuote(at);
            } else if (b == '{' || b == '[') {
                depth++;
            } else if (b == '}' || b == ']') {
                depth--;
            }
            if (depth == 0 || (depth == 1 && (b == ',' || b == ':'))) {
                RawJson part = new RawJson(bytes, begin, at);
                if (part.start() < at) {
                    parts.add(part);
                }
                begin = at + 1;
            }
            at++;
        }
        return parts;
    }

    private int closingQuote(int opening) {
        int at = opening + 1;
        while (bytes[at] != '"') {
            at += bytes[at] == '\\' ? 2 : 1;
        }
        return at;
    }
}
