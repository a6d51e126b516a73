package dev.penstock.sinks.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {"a":1,"a":2} | {"a":2}
        {"a" : {"b":1,"b":[2]} , "c":"a", "a":3, "a":4} | {"c":"a","a":4}
        {"a":{"a":1},"b":[{"a":1},{"a":"}:,"}]} | {"a":{"a":1},"b":[{"a":1},{"a":"}:,"}]}
        """)
    void shouldKeepTheLastMemberOfEachName(String given, String expected) {
        byte[] array = JsonList.array(List.of(RawJson.of(given), RawJson.of("1")));

        assertThat(new String(array, UTF_8)).isEqualToIgnoringWhitespace("[" + expected + ",1]");
    }

    @Test
    void shouldWriteEachValueOnOneLine() {
        byte[] lines = JsonList.lines(List.of(RawJson.of("[1,\r\n\"\\n\"]"), RawJson.of("2")));

        assertThat(lines).asString(UTF_8).isEqualTo("[1,  \"\\n\"]\n2\n");
    }

    @Test
    void shouldReplaceAndAddMembersAndKeepTheBytesOfTheOthers() {
        Json edited = RawJson.of("{\"a\":1,\"b\": 1.0e3,\"\\u0061\":2}")
                .with("a", RawJson.of("3"))
                .with("c\"", RawJson.of("{ }").with("d", RawJson.string("\n")));

        assertThat(edited.bytes()).asString(UTF_8).isEqualTo("{\"a\":3,\"b\": 1.0e3,\"c\\\"\":{\"d\":\"\\n\"}}");
    }

    @Test
    void shouldResolveEveryEscape() {
        RawJson text = RawJson.of("\"a\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00eb\\ud83d\\ude00\u20ac\\ud83d\"");

        assertThat(text.name()).isEqualTo("a\"\\/\b\f\n\r\t\u00eb\ud83d\ude00\u20ac?");
    }
}
