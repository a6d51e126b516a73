package dev.penstock.storage.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StrictJsonReaderTest {

    private record Part(String json, String text) {}

    private static final List<Part> PARTS = List.of(
            new Part("u", "u"),
            new Part(" !#[]/\u007f", " !#[]/\u007f"),
            new Part("longer than eight", "longer than eight"),
            new Part("\\\"", "\""),
            new Part("\\\\", "\\"),
            new Part("\\/\\b\\f\\n\\r\\t", "/\b\f\n\r\t"),
            new Part("\\u0000", "\0"),
            new Part("\\u005C", "\\"),
            new Part("\\u20ac\\uD83D\\ude00", "€😀"),
            new Part("¢ܐ", "¢ܐ"),
            new Part("€😀", "€😀"));

    private static Part any(Random random) {
        List<Part> parts = random.ints(random.nextInt(12), 0, PARTS.size())
                .mapToObj(PARTS::get)
                .toList();
        return new Part(
                parts.stream().map(Part::json).collect(joining()),
                parts.stream().map(Part::text).collect(joining()));
    }

    @Test
    void shouldKeepEveryStringOfAText() {
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            List<Part> strings = List.of(any(random), any(random), any(random));
            byte[] json = strings.stream()
                    .map(Part::json)
                    .collect(joining("\"\"", "\"", "\""))
                    .getBytes(UTF_8);
            StrictJsonReader scanner = new StrictJsonReader(json, 0, json.length);

            List<JsonString> read = List.of(scanner.string(), scanner.string(), scanner.string());

            scanner.expectEnd();
            List<Part> parts = new ArrayList<>();
            for (JsonString string : read) {
                JsonString.Range escaped = string.escaped();
                parts.add(new Part(new String(json, escaped.from(), escaped.length(), UTF_8), string.text()));
            }
            assertThat(parts).isEqualTo(strings);
        }
    }

    @Test
    void shouldRefuseAStringThatIsCutAnywhere() {
        byte[] json =
                PARTS.stream().map(Part::json).collect(joining("", "\"", "\"")).getBytes(UTF_8);
        for (int end = 0; end < json.length; end++) {
            assertThatThrownBy(new StrictJsonReader(json, 0, end)::string)
                    .as("cut at %d", end)
                    .isInstanceOf(MalformedJsonException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\n",
                "\0",
                "\u001f",
                "\\x",
                "\\ä",
                "\\\n",
                "\\u12g4",
                "\\ud83d",
                "\\ude00",
                "\\ud83d\\n",
                "\\ud83d\\u0041"
            })
    void shouldRefuseWhatJsonDoesNotAllowInEveryPlace(String wrong) {
        for (int before = 0; before < 20; before++) {
            for (int behind = 0; behind < 10; behind++) {
                byte[] json = ("\"\\n" + "n".repeat(before) + wrong + "n".repeat(behind) + "\"").getBytes(UTF_8);

                assertThatThrownBy(new StrictJsonReader(json, 0, json.length)::string)
                        .as("%d before, %d behind", before, behind)
                        .isInstanceOf(MalformedJsonException.class);
            }
        }
    }
}
