package dev.penstock.storage.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares every reader and writer with Jackson on random JSON. A failure prints the text. */
class AgainstJacksonTest {

    private static final int ROUNDS = 2_000;
    private static final ObjectMapper JACKSON =
            new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    private final Random random = new Random(1);

    @Test
    void shouldReadWhatJacksonReads() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            String json = value(4);
            assertThat(tree(JsonSlice.of(json).trimmed())).as(json).isEqualTo(JACKSON.readTree(json));
        }
    }

    @Test
    void shouldRefuseWhatJacksonRefuses() {
        for (int round = 0; round < 5 * ROUNDS; round++) {
            // Jackson refuses half of a surrogate pair in a name, which the grammar and the type json allow.
            StringBuilder json =
                    new StringBuilder(value(3).replace("\\uD83D\\ude00", "").replace("😀", ""));
            int at = random.nextInt(json.length());
            json.replace(
                    at, at + random.nextInt(3), any("", "\"", "\\", ",", ":", "{", "}", "[", "]", "0", "e", ".", "\n"));
            byte[] bytes = json.toString().getBytes(UTF_8);
            assertThat(JsonSyntax.isValue(bytes, 0, bytes.length))
                    .as("%s", json)
                    .isEqualTo(isJson(json.toString()));
        }
    }

    @Test
    void shouldEscapeAndUnescapeAsJacksonDoes() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            JsonSlice json = JsonSlice.of(string());
            String text = JACKSON.readValue(json.bytes(), String.class);
            byte[] utf8 = text.getBytes(UTF_8);
            JsonBytes buffer = new JsonBytes(1 << 20);
            buffer.string(utf8, 0, utf8.length);

            assertThat(SizedOutput.bytesOf(out -> json.writeText(out::write))).isEqualTo(utf8);
            assertThat(new StrictJsonReader(json.bytes(), 0, json.length())
                            .string()
                            .text())
                    .isEqualTo(text);
            assertThat(JACKSON.readValue(buffer.copy(0, buffer.length()), String.class))
                    .isEqualTo(text);
            assertThat(JACKSON.readValue(JsonOutput.quoted(text).bytes(), String.class))
                    .isEqualTo(text);
        }
    }

    @Test
    void shouldBuildAndEditAsJacksonDoes() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            String object = object(3);
            String name = JACKSON.readValue(string(), String.class);
            String value = value(2);
            JsonNode expected = ((ObjectNode) JACKSON.readTree(object)).set(name, JACKSON.readTree(value));
            Map<String, JsonSlice> members = JsonSlice.of(object).members();
            members.put(name, JsonSlice.of(value));

            assertThat(JACKSON.readTree(JsonOutput.object(members).bytes())).isEqualTo(expected);
            assertThat(JACKSON.readTree(JsonDocument.of(object)
                            .with(name, JsonDocument.of(value))
                            .bytes()))
                    .isEqualTo(expected);
        }
    }

    @Test
    void shouldReadAcrossTheEndOfAChunk() {
        for (int round = 0; round < ROUNDS; round++) {
            String second = value(3);
            byte[] json = ("[" + value(3) + "," + second + "]").getBytes(UTF_8);
            int cut = random.nextInt(json.length);
            ChunkedJsonCursor cursor = new ChunkedJsonCursor(
                    List.of(Arrays.copyOf(json, cut), Arrays.copyOfRange(json, cut, json.length)));

            cursor.take('[');
            cursor.skip();

            assertThat(cursor.read()).asString(UTF_8).isEqualTo(second.strip());
        }
    }

    private static boolean isJson(String json) {
        try {
            return !JACKSON.readTree(json).isMissingNode();
        } catch (IOException e) {
            return false;
        }
    }

    private static JsonNode tree(JsonSlice json) throws IOException {
        if (json.isObject()) {
            ObjectNode object = JACKSON.createObjectNode();
            for (Map.Entry<String, JsonSlice> member : json.members().entrySet()) {
                object.set(member.getKey(), tree(member.getValue()));
            }
            return object;
        }
        if (json.isArray()) {
            ArrayNode array = JACKSON.createArrayNode();
            for (JsonSlice element : json.elements().toList()) {
                array.add(tree(element));
            }
            return array;
        }
        return json.isString() ? JACKSON.getNodeFactory().textNode(json.text()) : JACKSON.readTree(json.copy());
    }

    private String value(int depth) {
        String value = switch (random.nextInt(depth == 0 ? 2 : 5)) {
            case 0 -> any("null", "true", "false", "0", "-0.50", "1E+3", "12345678901234567890123");
            case 1 -> string();
            case 2 -> "[" + some(",", () -> value(depth - 1)) + space() + "]";
            default -> object(depth);
        };
        return space() + value + space();
    }

    private String object(int depth) {
        return "{" + some(",", () -> space() + string() + space() + ":" + value(depth - 1)) + space() + "}";
    }

    private String string() {
        return '"'
                + some(
                        "",
                        () -> any(
                                "a",
                                "more than eight",
                                "}],:[{",
                                "\\\"",
                                "\\\\",
                                "\\/\\b\\f\\n\\r\\t",
                                "\\u0000",
                                "é€😀",
                                "\\u20ac\\uD83D\\ude00"))
                + '"';
    }

    private String space() {
        return any("", "", " ", "\r\n\t");
    }

    private String some(String separator, Supplier<String> part) {
        return Stream.generate(part).limit(random.nextInt(5)).collect(Collectors.joining(separator));
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
