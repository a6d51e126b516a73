package dev.penstock.broker.plan.filter;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One JSON value within an array of UTF-8 bytes, which nobody changes. Values are copied as they are written, so numbers
 * keep all their digits. The methods that parse throw {@link ExpressionFailed} if the bytes are not JSON.
 */
public record JsonSlice(byte[] bytes, int from, int length) {

    public static final JsonSlice NULL = of("null".getBytes(StandardCharsets.US_ASCII));

    public static JsonSlice of(byte[] json) {
        return new JsonSlice(json, 0, json.length);
    }

    public boolean isNull() {
        return bytes[from] == 'n';
    }

    boolean isObject() {
        return bytes[from] == '{';
    }

    /** Returns the members of an object in their order, and none for any other value. */
    public Map<String, JsonSlice> members() {
        return membersUpTo(null);
    }

    /** Returns a member of an object without reading those after it, or {@link #NULL} if there is none. */
    public JsonSlice member(String name) {
        return membersUpTo(name).getOrDefault(name, NULL);
    }

    private Map<String, JsonSlice> membersUpTo(@Nullable String last) {
        Map<String, JsonSlice> members = new LinkedHashMap<>();
        try (JsonParser parser = FragmentReader.parser(this)) {
            if (parser.nextToken() == JsonToken.START_OBJECT) {
                parser.nextToken();
            }
            while (parser.currentToken() == JsonToken.FIELD_NAME && !members.containsKey(last)) {
                String name = parser.currentName();
                parser.nextToken();
                int start = startOfToken(parser);
                parser.skipChildren();
                parser.nextToken();
                members.put(name, before(start, startOfToken(parser)));
            }
        } catch (IOException notJson) {
            throw unreadable();
        }
        return members;
    }

    /** Returns the strings of an array, or the string itself. */
    public List<String> texts() {
        try {
            return FragmentReader.texts(this);
        } catch (IOException notJson) {
            throw unreadable();
        }
    }

    /** Returns the content of a string, or else the value as it is written. */
    public String text() {
        return bytes[from] == '"' ? texts().get(0) : written();
    }

    String written() {
        return new String(bytes, from, length, StandardCharsets.UTF_8);
    }

    public byte[] copy() {
        return Arrays.copyOfRange(bytes, from, from + length);
    }

    /** Counts the elements of an array. */
    int elementCount() {
        try (JsonParser parser = FragmentReader.parser(this)) {
            parser.nextToken();
            int count = 0;
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                parser.skipChildren();
                count++;
            }
            return count;
        } catch (IOException notJson) {
            throw unreadable();
        }
    }

    /** Returns the index in {@link #bytes} of the current token of a parser that reads this slice. */
    int startOfToken(JsonParser parser) {
        return from + (int) parser.currentTokenLocation().getByteOffset();
    }

    /** Finding the end from the next token spares the parser the decoding of strings. */
    private JsonSlice before(int start, int nextToken) {
        int end = nextToken;
        while (bytes[end - 1] == ',' || (bytes[end - 1] & 0xff) <= ' ') {
            end--;
        }
        return new JsonSlice(bytes, start, end - start);
    }

    /** Jackson's message would quote the event. */
    private static ExpressionFailed unreadable() {
        return new ExpressionFailed(Evaluation.UNREADABLE);
    }
}
